using System.Net.Http;
using System.Text.Json.Nodes;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.CommandLine.Tests.Hosting;
using Aurigraph.CommandLine.Tests.Live.Services;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Transactions;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live.Procedures;

/// <summary>Real nodes start with the state that their application really sets up, whatever a sample of it shows.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class FirstStateTests : IDisposable
{
    private static readonly NodeId Validator = NodeId.Validator(1), First = NodeId.Business(1), Second = NodeId.Business(2);

    private readonly ScenarioFolder _folder = ScenarioFolder.With("shelves.yaml", ServedNetwork.Scenario + "application: shelves\n");
    private ulong _nonce;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_ledger_starts_without_records()
    {
        await using RunningNodes nodes = await StartAsync("workload.records.existing=0");
        using var client = new HttpClient();
        var book = new Uri($"http://127.0.0.1:{nodes.Addresses.Http(First).Port}/api/v11/records?key=book/0");
        async Task<bool> HasBookAsync() => (bool)JsonNode.Parse(await client.GetStringAsync(book))!["exists"]!;

        Assert.False(await HasBookAsync());
        await CallAsync(nodes);
        await nodes.UntilAsync(HasBookAsync, "the call has created its record");
    }

    [Theory]
    [InlineData("storage.state=disk")]
    [InlineData("storage.state=memory")]
    [InlineData("storage={ state: memory, checkpointInterval: 100ms, nonces: ordered, cache: 16MB, writeBuffer: 8MB }")]
    public async Task Accounts_that_only_a_large_set_up_changes_pass_checkpoints_snapshots_and_restarts(string storage)
    {
        await using RunningNodes nodes =
            await StartAsync(storage, $"workload.records.existing={Shelves.RecordsPerShelf}", "consensus.retainedEntries=2");
        async Task<string?> HashAsync(NodeId node) => (string?)(await nodes.GetAsync(node, "/api/v11/state/hash"))["balancesHash"];

        await nodes.UntilAsync(() => GetsSnapshotAsync(nodes), "a new node gets a snapshot");
        await nodes.StopAsync(Second);
        Assert.Empty(NodeVerification.Run(nodes.Experiment, Second, nodes.FolderOf(Second)).Damage);
        await nodes.StartAsync(Second);
        await nodes.UntilReadyAsync(Second);
        await CallAsync(nodes);

        await nodes.UntilAsync(async () => await HashAsync(Second) == await HashAsync(Validator), "the hashes are equal");
    }

    /// <summary>Adds an entry, and starts a node with an empty folder. It gets a snapshot once the log has lost its first entries.
    /// </summary>
    private async Task<bool> GetsSnapshotAsync(RunningNodes nodes)
    {
        await CallAsync(nodes);
        await nodes.StartAsync(Second);
        await nodes.UntilReadyAsync(Second);
        if (nodes.Log.Any(line => line.Contains("restores a snapshot", StringComparison.Ordinal)))
            return true;
        await nodes.StopAsync(Second);
        Directory.Delete(nodes.FolderOf(Second), recursive: true);
        return false;
    }

    private async Task<RunningNodes> StartAsync(params string[] settings)
    {
        RunningNodes nodes = HostedApplication.Of(new Shelves()).During(() => RunningNodes.Of(_folder["shelves.yaml"], 4, settings));
        await nodes.StartAsync(Validator);
        await nodes.StartAsync(First);
        await nodes.UntilReadyAsync(Validator, First);
        await nodes.UntilAgreedAsync(First);
        return nodes;
    }

    private Task CallAsync(RunningNodes nodes)
    {
        var call = new Transaction { Signer = 5, Writes = [5, 6], WriteKeys = ["book/0"] };
        byte[] raw = new byte[CallLimits.SizeOf(call)];
        Call.Write(raw, call, ++_nonce);
        return nodes.FinalizeAsync(First, new { raw });
    }
}
