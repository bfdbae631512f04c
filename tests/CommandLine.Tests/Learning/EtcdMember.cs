using System.Diagnostics;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.CommandLine.Tests.Learning;

/// <summary>A member of etcd with its default settings. Clients and Prometheus use <see cref="TestServer.At"/>.</summary>
/// <param name="group">Limits its CPU time; null for no limit.</param>
/// <param name="members">All members of its cluster, complete before the first one starts.</param>
internal sealed class EtcdMember(IControlGroup? group, IReadOnlyList<EtcdMember> members) : TestServer
{
    private readonly string _peers = $"http://127.0.0.1:{FreePorts.Find(1)!.Value}";
    private Process? _running;

    public static string? Program { get; } = ProgramOnPath.Find("etcd");

    /// <summary>CPU time of its process so far.</summary>
    public TimeSpan CpuTime => _running!.TotalProcessorTime;

    private string Name => $"member-{Address.Port}";

    /// <summary>Name and release, such as <c>etcd 3.4.23</c>.</summary>
    public static async Task<string> VersionAsync()
    {
        using Process process =
            Process.Start(new ProcessStartInfo(Program!, "--version") { RedirectStandardOutput = true, UseShellExecute = false })!;
        string text = await process.StandardOutput.ReadToEndAsync();
        return text.Split('\n')[0].Replace(" Version:", "", StringComparison.Ordinal);
    }

    protected override Process Launch()
    {
        _running = Run(null, Program!, "--name", Name, "--data-dir", "data", "--metrics", "extensive",
            "--logger", "zap", "--log-level", "error",
            "--listen-client-urls", $"http://{At}", "--advertise-client-urls", $"http://{At}",
            "--listen-peer-urls", _peers, "--initial-advertise-peer-urls", _peers,
            "--initial-cluster", string.Join(',', members.Select(m => $"{m.Name}={m._peers}")));
        group?.Enter(_running.Id);
        return _running;
    }
}
