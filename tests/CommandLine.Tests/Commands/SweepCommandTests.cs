using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>Runs the commands <c>sweep</c> and <c>worker</c>.</summary>
public sealed class SweepCommandTests : IDisposable
{
    private const string Head = "schema: aurigraph.sim/sweep/1\nname: delays\nscenario: small.yaml\n";

    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall("thresholds: [ finality.p50 < 100ms ]");

    public SweepCommandTests()
    {
        File.WriteAllText(_folder["sweep.yaml"], Head + "vary: { batching.maxDelay: [5ms, 500ms] }");
        File.WriteAllText(_folder["empty.yaml"], Head + "vary: {}");
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("sweep empty.yaml", "nothing varies")]
    [InlineData("sweep sweep.yaml --cache results/delays/jobs", "would delete the cache")]
    [InlineData("sweep sweep.yaml --cache ./results/delays/", "would delete the cache")]
    [InlineData("capacity small.yaml --out study --cache study/capacity/jobs", "would delete the cache")]
    [InlineData("sweep sweep.yaml --jobs 0", "from 1 to 256")]
    [InlineData("sweep sweep.yaml --listen 127.0.0.1:7500", "add --cluster")]
    [InlineData("sweep sweep.yaml --cluster --jobs 2", "only workers simulate")]
    [InlineData("sweep sweep.yaml --cluster --listen 0.0.0.0:7500", "one address")]
    [InlineData("sweep sweep.yaml --cluster --certificate small.yaml", "--authority: it is missing")]
    [InlineData("worker --join 127.0.0.1", "and a port")]
    [InlineData("worker --join 192.0.2.1:7500", "needs certificates or a secret")]
    [InlineData("worker --join CLOSED --secret small.yaml", "all workers --secret FILE")]
    [InlineData("worker --join CLOSED --wait 1s", "No coordinator answers at CLOSED")]
    public async Task Bad_input_is_refused_and_nothing_is_written(string line, string expected)
    {
        using ClosedPort closed = new();
        line = line.Replace("CLOSED", $"{closed.Address}", StringComparison.Ordinal);
        expected = expected.Replace("CLOSED", $"{closed.Address}", StringComparison.Ordinal);

        Assert.Contains(expected, (await _folder.RunAsync(line.Split(' '))).Exits(2).Error, StringComparison.Ordinal);
        Assert.Equal(["empty.yaml", "small.yaml", "sweep.yaml"], _folder.Entries);
    }

    [Fact]
    [Trait("Category", "live")]
    public async Task A_coordinator_without_workers_gives_up_and_says_how_to_start_them()
    {
        string address = $"127.0.0.1:{FreePorts.Find(1)}";

        CommandOutcome outcome = await _folder.RunAsync("sweep", "sweep.yaml", "--cluster", "--listen", address, "--wait", "1s");

        Assert.Matches($"There was no worker.*worker --join {address}", outcome.Exits(2).Error);
    }

    [Fact]
    [Trait("Category", "live")]
    public async Task A_worker_serves_one_command_after_another_with_the_results_of_one_process()
    {
        await File.WriteAllTextAsync(_folder["table.csv"], """
            row,scenario,set,metric,measured,unit,use,source
            rate,small.yaml,,throughput.committedTps,1000,/s,held-out,here
            vote,elections,trials=20,p50,200,ms,held-out,here
            """);
        string address = $"127.0.0.1:{FreePorts.Find(1)}";
        string[] near = ["--out", _folder["near"]], far = ["--out", _folder["far"], "--cluster", "--listen", address];
        using var worker = CommandProcess.Start(_folder.Path, ["worker", "--join", address, "--wait", "5m"]);
        List<string> coverage = [];

        foreach (string[] place in (string[][])[near, far])
        {
            (await CommandCall.RunAnywhereAsync(["sweep", _folder["sweep.yaml"], .. place])).Exits(3);
            (await CommandCall.RunAnywhereAsync(["accuracy", _folder.Path, .. place])).Exits(0);
            CommandOutcome fuzz = await CommandCall.RunAnywhereAsync(["fuzz", "--seeds", "1..2", "--json", .. place]);
            coverage.Add(System.Text.Json.Nodes.JsonNode.Parse(fuzz.Exits(0).Output)!["coverage"]!.ToJsonString());
        }

        Assert.Equal(coverage[0], coverage[1]);
        Assert.All(["delays/sweep.csv", "delays/sweep.parquet", "delays/sweep.json", "delays/report.html", "accuracy/accuracy.csv"],
            file => Assert.Equal(File.ReadAllBytes(_folder[$"near/{file}"]), File.ReadAllBytes(_folder[$"far/{file}"])));
    }
}
