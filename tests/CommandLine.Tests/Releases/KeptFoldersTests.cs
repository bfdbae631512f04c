using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Folders;
using Aurigraph.Units;
using Hashes = Aurigraph.CommandLine.Tests.Releases.KeptCluster.Hashes;
using Posted = Aurigraph.CommandLine.Tests.Releases.KeptCluster.Posted;

namespace Aurigraph.CommandLine.Tests.Releases;

/// <summary>Nodes continue on the data folders of earlier releases.</summary>
[Trait("Category", "live")]
[Trait("Suite", "promises")]
[Collection(LiveCollection.Name)]
public sealed class KeptFoldersTests
{
    private const string First = "cbf01661/cluster";
    private const string Second = "5d65203d/cluster";
    private const string Diverged = "5d65203d/upgraded";
    private const string Third = "32976a76/cluster";
    private const string Whole = "32976a76/whole";
    private const string Fourth = "83907880/cluster";
    private const string FourthWhole = "83907880/whole";
    private const string FourthUpgraded = "83907880/upgraded";
    private const string Fifth = "7cd25d2c/cluster";
    private const string FifthWhole = "7cd25d2c/whole";
    private const string FifthUpgraded = "7cd25d2c/upgraded";
    private const string Sixth = "f3485a82/cluster";
    private const string SixthWhole = "f3485a82/whole";
    private const string SixthUpgraded = "f3485a82/upgraded";
    private const string SixthRecords = "f3485a82/records";
    private const string Seventh = "19a29868/cluster";
    private const string SeventhWhole = "19a29868/whole";
    private const string SeventhUpgraded = "19a29868/upgraded";
    private const string SeventhRecords = "19a29868/records";
    private const string SeventhAmended = "19a29868/amended";
    private const string SeventhHeld = "19a29868/held";

    private static readonly NodeId Lagging = NodeId.Validator(3);
    private static readonly NodeId Origin = NodeId.Business(1);
    private static readonly NodeId Slim = NodeId.Slim(1);
    private static readonly NodeId[] All = [NodeId.Validator(1), NodeId.Validator(2), Lagging, Origin, Slim];
    private static readonly Posted Fresh = new(1, 2, 777, 1_000_001);

    [Theory]
    [InlineData(First)]
    [InlineData(Second)]
    [InlineData(Diverged)]
    [InlineData(Third)]
    [InlineData(Whole)]
    [InlineData(Fourth)]
    [InlineData(FourthWhole)]
    [InlineData(FourthUpgraded)]
    [InlineData(Fifth)]
    [InlineData(FifthWhole)]
    [InlineData(FifthUpgraded)]
    [InlineData(Sixth)]
    [InlineData(SixthWhole)]
    [InlineData(SixthUpgraded)]
    [InlineData(Seventh)]
    [InlineData(SeventhWhole)]
    [InlineData(SeventhUpgraded)]
    [InlineData(SeventhHeld)]
    public async Task Log_and_archive_hold_every_transfer_and_some_come_after_the_checkpoint(string name)
    {
        var kept = KeptCluster.Read(name);
        await using RunningNodes nodes = KeptCluster.Unpack(name);
        using var validator = StoppedNode.Open(nodes.FolderOf(All[0]), TimeProvider.System);
        using var lagging = StoppedNode.Open(nodes.FolderOf(Lagging), TimeProvider.System);
        using var slim = StoppedNode.Open(nodes.FolderOf(Slim), TimeProvider.System);
        var last = new LogIndex(kept.Nodes["validator-1"].LastApplied);

        Assert.Equal(kept.Transfers, TransfersIn(validator.CommittedLog(last)));
        Assert.Equal(kept.Transfers, TransfersIn(slim.Archived()));
        Assert.InRange(validator.State!.Applied.Value, lagging.State!.Applied.Value + 1, last.Value - 1);
    }

    /// <summary>The first release remembers no transfers, so one more of its own is executed again.</summary>
    [Theory]
    [InlineData(First, true)]
    [InlineData(Second, false)]
    [InlineData(Third, false)]
    [InlineData(Whole, false)]
    [InlineData(Fourth, false)]
    [InlineData(FourthWhole, false)]
    [InlineData(FourthUpgraded, false)]
    [InlineData(Fifth, false)]
    [InlineData(FifthWhole, false)]
    [InlineData(FifthUpgraded, false)]
    [InlineData(Sixth, false)]
    [InlineData(SixthWhole, false)]
    [InlineData(SixthUpgraded, false)]
    [InlineData(Seventh, false)]
    [InlineData(SeventhWhole, false)]
    [InlineData(SeventhUpgraded, false)]
    [InlineData(SeventhHeld, false)]
    public async Task All_nodes_reach_the_hashes_that_the_release_reported_and_go_on_alike(string name, bool executesAgain)
    {
        var kept = KeptCluster.Read(name);
        Hashes reported = kept.Nodes["validator-1"];
        await using RunningNodes nodes = KeptCluster.Unpack(name);

        await StartAsync(nodes, All);
        Hashes opened = await AgreedAsync(nodes, reported.LastApplied);
        Assert.Equal((reported.StateHash, reported.BalancesHash), (opened.StateHash, opened.BalancesHash));
        foreach (byte[] code in kept.Contracts.Select(Encoding.UTF8.GetBytes))
        {
            JsonNode contract = await nodes.GetAsync(Lagging, $"/api/v11/contracts/{ContractStore.HashOf(code)}");
            Assert.Equal(Convert.ToBase64String(code), (string?)contract["data"]);
        }
        await UntilLeaderIsKnownAsync(nodes, Slim);

        // This transfer is in the checkpoint of some nodes, and the lagging validator has only now applied it.
        Posted old = kept.Transfers[^8];
        await nodes.FinalizeAsync(Origin, old);
        await nodes.FinalizeAsync(Origin, Fresh);
        Posted[] executed = executesAgain ? [.. kept.Transfers, old, Fresh] : [.. kept.Transfers.Distinct(), Fresh];
        Assert.Equal(BalancesHashOf(executed), (await AgreedAsync(nodes, opened.LastApplied + 2)).BalancesHash);

        // Without their data, these two apply the whole log, and the business node orders a transfer again.
        await RestartEmptyAsync(nodes, Origin, Slim);
        await nodes.FinalizeAsync(Origin, Fresh);
        Assert.Equal(BalancesHashOf(executed), (await AgreedAsync(nodes, opened.LastApplied + 3)).BalancesHash);
        await UntilLeaderIsKnownAsync(nodes, Slim);
    }

    [Theory]
    [InlineData(SixthRecords)]
    [InlineData(SeventhRecords)]
    [InlineData(SeventhAmended)]
    public async Task Every_record_has_the_value_that_the_release_reported_also_on_a_node_that_executes_the_whole_log(string name)
    {
        var kept = KeptCluster.Read(name);
        Hashes reported = kept.Nodes["validator-1"];
        await using RunningNodes nodes = KeptCluster.Unpack(name);
        Directory.Delete(nodes.FolderOf(Origin), recursive: true);

        await StartAsync(nodes, All);

        Hashes opened = await AgreedAsync(nodes, reported.LastApplied);
        Assert.Equal((reported.StateHash, reported.BalancesHash), (opened.StateHash, opened.BalancesHash));
        Assert.NotEmpty(kept.Records);
        foreach ((string key, string value) in kept.Records)
        {
            foreach (NodeId node in All.Except([Slim]))
                Assert.Equal(value, (string?)(await nodes.GetAsync(node, $"/api/v11/records?key={Uri.EscapeDataString(key)}"))["value"]);
        }
    }

    [Fact]
    public async Task A_network_that_was_held_takes_no_transfer_until_its_last_node_has_started()
    {
        await using RunningNodes nodes = KeptCluster.Unpack(SeventhHeld);
        await nodes.StartAsync(Origin);
        await StartAsync(nodes, All[..3]);

        await nodes.UntilAsync(async () => (await nodes.RefusalAsync(Origin, Fresh)).Contains("uses version 4", StringComparison.Ordinal),
            "the node says why it refuses");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await nodes.StatusOfAsync(Origin, "/q/health/ready"));
        Assert.Equal("""["slim-1"]""", (await nodes.GetAsync(All[0], "/api/v11/info"))["protocol"]!["waitingFor"]!.ToJsonString());
        Assert.All(All[..4], node => Assert.Equal(["promised: 4", "state: 4"], File.ReadLines($"{nodes.FolderOf(node)}/protocol")));

        await nodes.StartAsync(Slim);
        await nodes.UntilReadyAsync(All);
        await nodes.FinalizeAsync(Origin, Fresh);
    }

    [Fact]
    public async Task Nodes_that_were_left_with_different_hashes_agree_from_the_next_transfer_on()
    {
        var kept = KeptCluster.Read(Diverged);
        Hashes reported = kept.Nodes["validator-1"];
        Assert.NotEqual(reported.StateHash, kept.Nodes["slim-1"].StateHash);
        await using RunningNodes nodes = KeptCluster.Unpack(Diverged);

        await StartAsync(nodes, All);
        await nodes.FinalizeAsync(Origin, Fresh);

        Hashes agreed = await AgreedAsync(nodes, reported.LastApplied + 2);
        Assert.Equal(BalancesHashOf(kept.Transfers.Distinct()), reported.BalancesHash);
        Assert.Equal(BalancesHashOf([.. kept.Transfers.Distinct(), Fresh]), agreed.BalancesHash);
    }

    [Fact]
    public async Task Nodes_that_get_a_snapshot_of_the_first_release_go_on_like_the_others()
    {
        var kept = KeptCluster.Read(First);
        Hashes reported = kept.Nodes["validator-1"];
        await using RunningNodes nodes = KeptCluster.Unpack(First, "consensus.retainedEntries=1", "storage.state=disk");
        Directory.Delete(nodes.FolderOf(Slim), recursive: true);

        await StartAsync(nodes, All[0], All[1]);
        await StartAsync(nodes, Origin, Lagging, Slim);
        Assert.Equal(reported.StateHash, (await AgreedAsync(nodes, reported.LastApplied)).StateHash);
        await nodes.FinalizeAsync(Origin, Fresh);

        Assert.Equal(BalancesHashOf([.. kept.Transfers, Fresh]), (await AgreedAsync(nodes, reported.LastApplied + 2)).BalancesHash);
        long behind = reported.LastApplied - kept.Nodes["validator-3"].LastApplied;
        Assert.InRange(await nodes.SumAsync("aurigraph_transactions_applied_total", Lagging), 1, behind - 1);
    }

    [Theory]
    [InlineData(First, "validator-1", "workload.transactionSize=128B")]
    [InlineData(First, "business-1", "workload.accounts.count=200")]
    [InlineData(Second, "slim-1", "workload.transactionSize=32B")]
    [InlineData(Second, "validator-3", "workload.accounts.count=50")]
    [InlineData(Third, "slim-1", "crypto.scheme=ed25519")]
    [InlineData(Whole, "validator-1", "workload.accounts.count=101")]
    public async Task A_folder_that_has_recorded_no_settings_refuses_those_that_its_data_contradicts(string name, string id, string setting)
    {
        await using RunningNodes nodes = KeptCluster.Unpack(name, setting);
        NodeId node = All.Single(n => n.ToString() == id);
        string[] before = FolderContent.Of(nodes.FolderOf(node));

        DataFolderException refusal = await Assert.ThrowsAsync<DataFolderException>(() => nodes.StartAsync(node));

        Assert.Contains($"`{setting.Split('=')[0]}: ", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(refusal.Message,
            Assert.Throws<DataFolderException>(() => NodeVerification.Run(nodes.Experiment, node, nodes.FolderOf(node))).Message);
        Assert.Equal(before, FolderContent.Of(nodes.FolderOf(node)));
    }

    private static async Task StartAsync(RunningNodes nodes, params NodeId[] started)
    {
        foreach (NodeId node in started)
            await nodes.StartAsync(node);
        await nodes.UntilReadyAsync(started);
    }

    private static async Task RestartEmptyAsync(RunningNodes nodes, params NodeId[] emptied)
    {
        foreach (NodeId node in emptied)
        {
            await nodes.StopAsync(node);
            Directory.Delete(nodes.FolderOf(node), recursive: true);
        }
        await StartAsync(nodes, emptied);
    }

    /// <summary>Waits until all nodes are at the same index, at least the given one, and asserts that their hashes are equal.</summary>
    private static async Task<Hashes> AgreedAsync(RunningNodes nodes, long index)
    {
        Hashes[] all = [];
        await nodes.UntilAsync(async () =>
        {
            JsonNode[] replies = await Task.WhenAll(All.Select(n => nodes.GetAsync(n, "/api/v11/state/hash")));
            all = [.. replies.Select(r => r.Deserialize<Hashes>(JsonSerializerOptions.Web)!)];
            return all.All(h => h.LastApplied == all[0].LastApplied && h.LastApplied >= index);
        }, $"all nodes have applied entry {index}");
        Assert.Single(all.Select(h => h.StateHash).Distinct());
        Assert.Single(all.Select(h => h.BalancesHash).OfType<string>().Distinct());
        return all[0];
    }

    private static Task UntilLeaderIsKnownAsync(RunningNodes nodes, NodeId node) => nodes.UntilAsync(async () =>
    {
        JsonNode status = await nodes.GetAsync(node, "/api/v11/consensus/status");
        JsonNode expected = await nodes.GetAsync(All[0], "/api/v11/consensus/status");
        return status["leaderId"] is { } leader && JsonNode.DeepEquals(leader, expected["leaderId"])
            && JsonNode.DeepEquals(status["currentTerm"], expected["currentTerm"]);
    }, $"{node} knows term and leader");

    private static string BalancesHashOf(IEnumerable<Posted> executed)
    {
        var accounts = new AccountBook(new AccountSettings(100, 1_000_000));
        foreach (Posted posted in executed)
            Assert.True(accounts.Apply(new Transfer(posted.FromAddress, posted.ToAddress, posted.Amount, posted.Nonce)));
        return accounts.Hash.ToString("x16");
    }

    /// <summary>Each batch of these clusters has one transfer or deployment.</summary>
    private static IEnumerable<Posted> TransfersIn(IEnumerable<CommittedEntry> entries) =>
        from entry in entries
        where entry.Body is not null
        let transfer = Transfer.Read(entry.Body!.Payload.Content.Span)
        where transfer.To >= 0
        select new Posted(transfer.From, transfer.To, transfer.Amount, transfer.Nonce);
}
