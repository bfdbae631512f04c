using System.Diagnostics;
using System.Globalization;
using System.Net.Http;
using System.Text.Json;
using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Live.Nodes;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>The driver leaves out what it would send late, so no other test may hold up this process.</summary>
[Collection(SerialCollection.Name)]
public sealed class DriveCommandTests : IDisposable
{
    private static readonly TimeSpan Timeout = Stuck.After;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone);
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("aurigraph-drive-");

    public void Dispose()
    {
        _folder.Dispose();
        _data.Delete(recursive: true);
    }

    [Fact]
    public async Task A_running_node_acknowledges_all_of_the_load()
    {
        (NodeHost node, int port) = await StartAsync();
        await using (node)
        {
            CommandOutcome outcome =
                (await _folder.RunAsync(
                    "drive", "alone.yaml", "--target", $"127.0.0.1:{port}", "--for", "2s", "--driver", "7", "--set", "drain=3m")).Exits(0);

            Assert.InRange(outcome.OutputLines.Count, 5, 15);
            JsonElement document = JsonDocument.Parse(await File.ReadAllTextAsync(_folder["results/alone-drive/drive.json"])).RootElement;
            long submitted = document.GetProperty("submitted").GetInt64();
            Assert.InRange(submitted, 300, 600);
            Assert.Equal(submitted, document.GetProperty("acknowledged").GetInt64());
            Assert.Equal(2, document.GetProperty("windowSeconds").GetDouble());
            Assert.InRange(document.GetProperty("finalityMs").GetProperty("count").GetInt64(), 200, submitted);
            Assert.True(document.GetProperty("finalityMs").GetProperty("p50").GetDouble() > 0);
        }
    }

    [Fact]
    public async Task A_node_with_another_scenario_is_rejected()
    {
        (NodeHost node, int port) = await StartAsync();
        await using (node)
        {
            CommandOutcome outcome = (await _folder.RunAsync("drive", "alone.yaml", "--target", $"127.0.0.1:{port}", "--set",
                "workload.transactionSize=300B")).Exits(ExitCode.Usage);

            Assert.Contains("which differs in the size of transactions", outcome.Error, StringComparison.Ordinal);
            Assert.Contains($"--target: validator-1 at 127.0.0.1:{port} runs another scenario", outcome.Error, StringComparison.Ordinal);
            Assert.DoesNotContain("results/alone-drive", _folder.Entries);
        }
    }

    [Fact]
    public async Task An_unreachable_node_is_reported_with_its_address_and_a_remedy()
    {
        int port = FreePorts.Find(1)!.Value;
        CommandOutcome outcome = (await _folder.RunAsync("drive", "alone.yaml", "--target", $"127.0.0.1:{port}")).Exits(ExitCode.Usage);

        Assert.Contains($"--target: validator-1 at 127.0.0.1:{port} cannot be reached", outcome.Error, StringComparison.Ordinal);
        Assert.Contains("Start a node of this scenario there with `aurigraph-sim node`, or correct the address", outcome.Error,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("'--target' is required", "drive", "alone.yaml")]
    [InlineData("--target 2 targets were given, but the scenario has only 1 admitting nodes", "drive", "alone.yaml", "--target", "a:1,b:1")]
    [InlineData("--for 1h30: ", "drive", "alone.yaml", "--target", "a:1", "--for", "1h30")]
    [InlineData("--for 1ms: a time from 100ms to 24h was expected", "drive", "alone.yaml", "--target", "a:1", "--for", "1ms")]
    [InlineData("--driver 0: a whole number from 1 to 16383 was expected", "drive", "alone.yaml", "--target", "a:1", "--driver", "0")]
    [InlineData("workload.transactionSize: 16B cannot hold a transfer", "drive", "alone.yaml", "--target", "a:1", "--set",
        "workload.transactionSize=16B")]
    public async Task Invalid_targets_exit_2_with_a_reason_and_write_nothing(string reason, params string[] arguments)
    {
        CommandOutcome outcome = (await _folder.RunAsync(arguments)).Exits(ExitCode.Usage);

        Assert.Contains(reason, outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["alone.yaml"], _folder.Entries);
    }

    /// <summary>The one node of the scenario, in this process, when it is ready; and its port for drivers.</summary>
    private async Task<(NodeHost Node, int Port)> StartAsync()
    {
        int first = FreePorts.Find(3)!.Value;
        ScenarioReading reading = ScenarioReader.Read(_folder["alone.yaml"],
            [$"live.basePort={first.ToString(CultureInfo.InvariantCulture)}"]);
        var addresses = new AddressBook(reading.Experiment!);
        NodeId id = reading.Experiment!.Deployment.AllNodes.Single();
        var node = new NodeHost(new NodeHostOptions
        {
            Experiment = reading.Experiment,
            Digest = ScenarioDigest.Of(reading.ResolvedYaml),
            Nodes = [id],
            DataFolder = _ => _data.FullName,
            Version = "0",
        });
        await node.StartAsync(id);
        using var client = new HttpClient();
        Uri ready = new UriBuilder(Uri.UriSchemeHttp, "127.0.0.1", addresses.Http(id).Port, "/q/health/ready").Uri;
        var waited = Stopwatch.StartNew();
        while (!(await client.GetAsync(ready)).IsSuccessStatusCode)
        {
            Assert.True(waited.Elapsed < Timeout, "The node was not ready in time.");
            await Task.Delay(20, CancellationToken.None);
        }
        return (node, addresses.Peers(id).Port);
    }
}
