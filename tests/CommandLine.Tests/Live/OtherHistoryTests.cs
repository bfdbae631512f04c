using System.Net;
using System.Net.Http;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Folders;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Nodes on data folders that were restored from copies, or that belong to another network.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class OtherHistoryTests
{
    private const string Ready = "/q/health/ready";

    private static readonly NodeId Origin = NodeId.Business(1);
    private static readonly NodeId[] Majority = [NodeId.Validator(1), NodeId.Validator(2), Origin];
    private static readonly NodeId[] Others = [NodeId.Validator(3), NodeId.Business(2), NodeId.Slim(1)];
    private static readonly NodeId[] All = [.. Majority, .. Others];
    private static readonly string[] Quick = ["consensus.electionTimeout=800ms", "consensus.heartbeat=100ms", "batching.maxDelay=1ms"];

    private ulong _nonce;

    [Fact]
    public async Task Nodes_that_a_restored_majority_has_left_behind_serve_nothing_and_stop_with_their_data_whole()
    {
        await using RunningNodes nodes = await SmallNetwork.StartAsync(Quick);
        await PayAsync(nodes, 2, All);
        await StopAsync(nodes, All);
        BackUp(nodes, Majority);
        await StartAsync(nodes, All);
        await PayAsync(nodes, 5, All);
        await StopAsync(nodes, All);
        string[] before = [.. Others.Select(n => DataOf(nodes, n))];
        Restore(nodes, Majority);

        await StartAsync(nodes, Majority);
        await StartDoubtfulAsync(nodes, Others);
        foreach (NodeId node in Others)
        {
            await nodes.UntilAsync(() => Task.FromResult(nodes.MayBreak[node] is not null || HasLogged(nodes, node, "serves nothing")),
                $"{node} finds that it is ahead");
        }
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await nodes.StatusOfAsync(NodeId.Business(2), Ready));
        HttpRequestException refused =
            await Assert.ThrowsAsync<HttpRequestException>(() => nodes.FinalizeAsync(NodeId.Business(2), Next()));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);

        await PayAsync(nodes, 8, Majority);
        await AssertForeignAsync(nodes, "has another ledger at entry", Others);
        Assert.Equal(before, Others.Select(n => DataOf(nodes, n)));
        await PayAsync(nodes, 1, Majority);
    }

    [Fact]
    public async Task Nodes_of_another_network_with_the_same_name_stop_and_the_others_go_on()
    {
        await using RunningNodes nodes = await SmallNetwork.StartAsync(Quick);
        await PayAsync(nodes, 3, All);
        await StopAsync(nodes, All);
        BackUp(nodes, Others);
        foreach (NodeId node in All)
            Directory.Delete(nodes.FolderOf(node), recursive: true);
        await StartAsync(nodes, All);
        await PayAsync(nodes, 6, All);
        await StopAsync(nodes, Others);
        Restore(nodes, Others);
        string[] before = [.. Others.Select(n => DataOf(nodes, n))];

        await StartDoubtfulAsync(nodes, Others);

        await AssertForeignAsync(nodes, "belongs to another network", Others);
        Assert.Equal(before, Others.Select(n => DataOf(nodes, n)));
        await PayAsync(nodes, 1, Majority);
    }

    [Fact]
    public async Task A_business_node_on_an_older_copy_catches_up_and_its_transfers_are_applied()
    {
        await using RunningNodes nodes = await SmallNetwork.StartAsync(Quick);
        await PayAsync(nodes, 2, All);
        await StopAsync(nodes, Origin);
        BackUp(nodes, Origin);
        await StartAsync(nodes, Origin);
        await PayAsync(nodes, 3, All);
        await StopAsync(nodes, Origin);
        Restore(nodes, Origin);

        await StartAsync(nodes, Origin);
        await PayAsync(nodes, 2, All);

        Assert.Equal(7, await nodes.SumAsync("aurigraph_transactions_applied_total", NodeId.Validator(1)));
    }

    private static async Task StartAsync(RunningNodes nodes, params NodeId[] started)
    {
        foreach (NodeId node in started)
            await nodes.StartAsync(node);
        await nodes.UntilReadyAsync(started);
    }

    private static async Task StartDoubtfulAsync(RunningNodes nodes, NodeId[] started)
    {
        foreach (NodeId node in started)
        {
            nodes.MayBreak[node] = null;
            await nodes.StartAsync(node);
        }
    }

    private static async Task StopAsync(RunningNodes nodes, params NodeId[] stopped)
    {
        foreach (NodeId node in stopped)
            await nodes.StopAsync(node);
    }

    private static async Task AssertForeignAsync(RunningNodes nodes, string cause, NodeId[] foreign)
    {
        foreach (NodeId node in foreign)
        {
            await nodes.UntilAsync(() => Task.FromResult(nodes.MayBreak[node] is not null), $"{node} stops");
            DataFolderException refusal = Assert.IsType<DataFolderException>(nodes.MayBreak[node]);
            Assert.Equal(FolderError.OtherHistory, refusal.Error);
            Assert.Contains(cause, refusal.What, StringComparison.Ordinal);
        }
        await StopAsync(nodes, foreign);
    }

    private static bool HasLogged(RunningNodes nodes, NodeId node, string words) =>
        nodes.Log.Any(line => line.Contains($"{node}: {words}", StringComparison.Ordinal));

    private static void BackUp(RunningNodes nodes, params NodeId[] copied) =>
        Array.ForEach(copied, node => FolderContent.Copy(nodes.FolderOf(node), nodes.FolderOf(node) + "-copy"));

    private static void Restore(RunningNodes nodes, params NodeId[] restored) =>
        Array.ForEach(restored, node => FolderContent.Copy(nodes.FolderOf(node) + "-copy", nodes.FolderOf(node)));

    /// <summary>The entries in log and archive. A validator may write a checkpoint of its own entries meanwhile.</summary>
    private static string DataOf(RunningNodes nodes, NodeId node)
    {
        using var stopped = StoppedNode.Open(nodes.FolderOf(node), TimeProvider.System);
        IEnumerable<ulong> entries = stopped.Entries.Concat(stopped.Archived().Select(e => e.Entry)).Select(e => e.Checksum);
        return $"{string.Join(' ', entries)}; committed up to {stopped.Committed}";
    }

    private object Next() => new { fromAddress = 1, toAddress = 2, amount = 1, nonce = ++_nonce };

    /// <summary>Makes transfers of one batch each, and waits until some nodes have applied them alike.</summary>
    private async Task PayAsync(RunningNodes nodes, int count, NodeId[] applying)
    {
        for (int i = 0; i < count; i++)
            await nodes.FinalizeAsync(Origin, Next());
        await nodes.UntilAsync(
            async () => (await Task.WhenAll(applying.Select(n => nodes.GetAsync(n, "/api/v11/state/hash"))))
                .DistinctBy(state => (string?)state["stateHash"]).Count() == 1,
            "the nodes have one state hash");
    }
}
