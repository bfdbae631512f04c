using System.Net;
using System.Net.Sockets;
using System.Text;
using Aurigraph.Rollout.Compose;
using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Compose;

public sealed class HealthProbeTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("aurigraph-probe-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Requires("bash")]
    public async Task A_container_is_healthy_when_all_its_nodes_are_ready()
    {
        using TcpListener first = Answering("200 OK"), second = Answering("200 OK");

        Assert.Equal(0, await ProbeAsync(PortOf(first), PortOf(second)));
    }

    [Requires("bash")]
    public async Task A_node_that_is_not_ready_makes_its_container_unhealthy()
    {
        using TcpListener first = Answering("200 OK"), second = Answering("503 Service Unavailable");

        Assert.NotEqual(0, await ProbeAsync(PortOf(first), PortOf(second)));
    }

    [Requires("bash")]
    public async Task A_node_that_does_not_listen_makes_its_container_unhealthy()
    {
        using var closed = new ClosedPort();

        Assert.NotEqual(0, await ProbeAsync(closed.Address.Port));
    }

    [Requires("bash")]
    public async Task The_first_word_can_name_the_check()
    {
        using TcpListener live = Answering("200 OK", "live"), ready = Answering("200 OK");

        Assert.Equal(0, await ProbeAsync("live", PortOf(live)));
        Assert.Equal(0, await ProbeAsync("ready", PortOf(ready)));
    }

    private static int PortOf(TcpListener listener) => ((IPEndPoint)listener.LocalEndpoint).Port;

    private static TcpListener Answering(string status, string check = "ready")
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        // The probe waits only a few seconds, and other tests may occupy the thread pool for longer.
        _ = Task.Factory.StartNew(
            () => Answer(listener, status, check), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        return listener;
    }

    private static void Answer(TcpListener listener, string status, string check)
    {
        using TcpClient client = listener.AcceptTcpClient();
        using var reader = new StreamReader(client.GetStream(), Encoding.ASCII);
        Assert.Equal($"GET /q/health/{check} HTTP/1.1", reader.ReadLine());
        while (reader.ReadLine() is { Length: > 0 })
        {
            // Reads the remaining request headers.
        }
        client.GetStream().Write(Encoding.ASCII.GetBytes($"HTTP/1.1 {status}\r\nContent-Length: 0\r\n\r\n"));
    }

    private async Task<int> ProbeAsync(params object[] words)
    {
        string script = Path.Combine(_folder.FullName, "probe.sh");
        await File.WriteAllTextAsync(script, HealthProbe.Script());
        return (await Tool.RunAsync("bash", _folder.FullName, [script, .. words.Select(w => $"{w}")])).ExitCode;
    }
}
