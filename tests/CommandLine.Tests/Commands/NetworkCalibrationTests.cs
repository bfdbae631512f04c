using System.Net;
using System.Net.Sockets;
using System.Text;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

public sealed class NetworkCalibrationTests : IDisposable
{
    // No such export exists, so any other error shows that it came before the reading.
    private const string Whole = "--prometheus saved.json --scenario small.yaml --out costs.yaml";

    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("--scenario small.yaml", "--scenario: it applies only to a running network; add --prometheus")]
    [InlineData("--quick --set seed=1", "--set: it applies only to a running network")]
    [InlineData("--quick --slowdown 2", "--slowdown: it applies only to a running network")]
    [InlineData("--quick --trace load.csv", "--trace: it applies only to a running network")]
    [InlineData("--prometheus saved.json --out costs.yaml", "add --scenario FILE")]
    [InlineData("--prometheus saved.json --scenario small.yaml", "add --out costs.yaml")]
    [InlineData(Whole + " --quick", "--quick: --prometheus reads the metrics of a network and measures no machine")]
    [InlineData(Whole + " --cluster", "--cluster: --prometheus reads")]
    [InlineData(Whole + " --dir .", "--dir: --prometheus reads")]
    [InlineData(Whole + " --slowdown auto", "--slowdown auto: a number")]
    [InlineData(Whole + " --set duration=never", "duration")]
    [InlineData(Whole + " --trace missing/load.csv", "--trace missing/load.csv: ")]
    [InlineData(Whole + " --trace ./costs.html", "the file of both the page and --trace")]
    [InlineData(Whole + " --export small.yaml", "the file of both --scenario and --export")]
    [InlineData("--prometheus saved.json --scenario small.yaml --out costs.html", "the file of both --out and the page")]
    [InlineData("--prometheus saved.json --scenario small.yaml --out missing/costs.yaml", "--out missing/costs.yaml: it cannot be written")]
    [InlineData(Whole, "saved.json")]
    public Task A_wrong_option_is_named_and_nothing_is_written(string arguments, string expected) => IsRefusedAsync(arguments, expected);

    [Theory]
    [InlineData("costs.html", "")]
    [InlineData("load.csv", " --trace load.csv")]
    public async Task A_file_of_another_kind_is_not_replaced(string file, string option)
    {
        await File.WriteAllTextAsync(_folder[file], "time,tps\n0,5\n");

        await IsRefusedAsync(Whole + option, $"{file} exists, holds something else and was not changed");

        Assert.Equal("time,tps\n0,5\n", await File.ReadAllTextAsync(_folder[file]));
    }

    [Fact]
    public async Task An_address_that_does_not_answer_is_named()
    {
        using var closed = new ClosedPort();

        await IsRefusedAsync(Reading(closed.Address), $"{closed.Address}");
    }

    [Fact]
    public async Task A_server_that_is_not_Prometheus_is_named()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        using var stop = new CancellationTokenSource();
        server.Start();
        Task serving = ServeAsync(server, stop.Token);

        await IsRefusedAsync(Reading(server.LocalEndpoint), $"{server.LocalEndpoint}", "Prometheus");

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => serving);
    }

    private static string Reading(EndPoint address) =>
        $"--prometheus http://{address} --scenario small.yaml --out costs.yaml --trace load.csv --export saved.json";

    private static async Task ServeAsync(TcpListener server, CancellationToken stop)
    {
        byte[] answer = Encoding.ASCII.GetBytes(
            "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\nContent-Length: 14\r\nConnection: close\r\n\r\n<h1>Shop</h1>\n");
        while (true)
        {
            using TcpClient client = await server.AcceptTcpClientAsync(stop);
            using var request = new StreamReader(client.GetStream());
            while (await request.ReadLineAsync(stop) is { Length: > 0 })
            {
                // Closing with a request unread would reset the connection.
            }
            await client.GetStream().WriteAsync(answer, stop);
        }
    }

    private async Task IsRefusedAsync(string arguments, params string[] expected)
    {
        IReadOnlyList<string> before = _folder.Entries;
        CommandOutcome outcome = (await _folder.RunAsync(["calibrate", .. arguments.Split(' ')])).Exits(ExitCode.Usage);
        Assert.All(expected, text => Assert.Contains(text, outcome.Error, StringComparison.Ordinal));
        Assert.Empty(outcome.Output);
        Assert.Equal(before, _folder.Entries);
    }
}
