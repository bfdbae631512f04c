using Aurigraph.Applications;
using Aurigraph.Live.Nodes;
using Aurigraph.Runs.Tests;
using Aurigraph.Storage.Folders;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A validator runs, stops, and starts again with another setting.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class ChangedSettingsTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: changed
        deployment: { containers: [ { role: validator, cores: 2, memory: 1GB } ] }
        crypto: { scheme: ed25519 }
        storage: { cache: 16MB, writeBuffer: 8MB }
        workload: { submitTo: validator, transactionSize: 64B, accounts: { count: 1K }, stages: [ { rate: 1/s, for: rest } ] }
        """;

    private static readonly NodeId Validator = NodeId.Validator(1);

    [Fact]
    public async Task Each_setting_that_gives_the_data_its_meaning_is_refused_by_name_and_the_folder_stays_as_it_was()
    {
        await using RunningNodes first = await RunAsync();
        string[] before = FolderContent.Of(first.FolderOf(Validator));
        string[] changes =
        [
            "workload.transactionSize=128B", "workload.accounts.count=2000", "crypto.scheme=none", "crypto.scheme=ecdsa-p256", "seed=7",
            "consensus.protocol=sequencer",
        ];

        foreach (string change in changes)
        {
            await using RunningNodes changed = Of(change);
            string folder = changed.FolderOf(Validator);
            Directory.Move(first.FolderOf(Validator), folder);
            DataFolderException refusal = await Assert.ThrowsAsync<DataFolderException>(() => changed.StartAsync(Validator));
            string named = change.Replace("=", ": ", StringComparison.Ordinal);
            Assert.Contains($"the scenario has `{named}`", refusal.What, StringComparison.Ordinal);
            Assert.Equal(refusal.What,
                Assert.Throws<DataFolderException>(() => NodeVerification.Run(changed.Experiment, Validator, folder)).What);
            Directory.Move(folder, first.FolderOf(Validator));
        }

        Assert.Equal(before, FolderContent.Of(first.FolderOf(Validator)));
    }

    [Fact]
    public async Task The_folder_of_another_application_is_refused_and_stays_as_it_was()
    {
        await using RunningNodes first = await RunAsync();
        string folder = first.FolderOf(Validator);
        string[] before = FolderContent.Of(folder);

        DataFolderException refusal = Assert.Throws<DataFolderException>(
            () => NodeVerification.Run(first.Experiment with { Application = new OtherApplication() }, Validator, folder));

        Assert.EndsWith("the built-in `payments`, but the scenario runs version 2 of `other`", refusal.What, StringComparison.Ordinal);
        Assert.Equal(before, FolderContent.Of(folder));
    }

    [Fact]
    public async Task Without_a_record_the_log_tells_its_protocol()
    {
        await using RunningNodes first = await RunAsync();
        await using RunningNodes changed = Of("consensus.protocol=sequencer");
        File.Delete(Path.Combine(first.FolderOf(Validator), "settings"));
        Directory.Move(first.FolderOf(Validator), changed.FolderOf(Validator));

        DataFolderException refusal = await Assert.ThrowsAsync<DataFolderException>(() => changed.StartAsync(Validator));

        Assert.Contains("the log was written with `consensus.protocol: hyperraft`", refusal.What, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_garbled_record_is_named_as_damage_of_the_settings()
    {
        await using RunningNodes first = await RunAsync();
        await File.WriteAllTextAsync(Path.Combine(first.FolderOf(Validator), "settings"), "x\n");

        Assert.Equal("settings", Assert.Single(NodeVerification.Run(first.Experiment, Validator, first.FolderOf(Validator)).Damage).Part);
    }

    [Fact]
    public async Task Other_settings_may_change()
    {
        await using RunningNodes first = await RunAsync();
        await using RunningNodes changed = Of("storage.state=memory", "consensus.quorum=supermajority",
            "consensus.dissemination=leader", "crypto.verify=every-validator", "batching.maxDelay=7ms", "name=other");
        FolderContent.Copy(first.FolderOf(Validator), changed.FolderOf(Validator));

        await changed.StartAsync(Validator);

        await changed.UntilReadyAsync(Validator);
    }

    [Fact]
    public async Task A_validator_whose_log_is_compacted_keeps_its_engine()
    {
        await using RunningNodes first = Of(
            "crypto.scheme=none", "consensus.retainedEntries=1", "storage.state=memory", "storage.checkpointInterval=1ms");
        await first.StartAsync(Validator);
        await first.UntilReadyAsync(Validator);
        for (int nonce = 1; nonce <= 12; nonce++)
            await first.FinalizeAsync(Validator, new { fromAddress = 1, toAddress = 2, amount = 1, nonce });
        await first.StopAsync(Validator);
        await using RunningNodes changed = Of("crypto.scheme=none", "storage.engine=memory", "storage.state=memory");
        FolderContent.Copy(first.FolderOf(Validator), changed.FolderOf(Validator));

        DataFolderException refusal = await Assert.ThrowsAsync<DataFolderException>(() => changed.StartAsync(Validator));

        Assert.Contains("`storage.engine: rocksdb`", refusal.What, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_validator_with_peers_refuses_frames_that_are_too_small_for_a_batch_in_its_log()
    {
        string[] large = ["crypto.scheme=none", "workload.transactionSize=100KB"];
        await using RunningNodes first = Of([.. large, "batching={ maxTransactions: 3, maxDelay: 1m }"]);
        await first.StartAsync(Validator);
        await first.UntilReadyAsync(Validator);
        await Task.WhenAll(Enumerable.Range(1, 3)
            .Select(nonce => first.FinalizeAsync(Validator, new { fromAddress = 1, toAddress = 2, amount = 1, nonce })));
        await first.StopAsync(Validator);
        await using RunningNodes changed =
            Of([.. large, "deployment.containers[0].count=3", "batching.maxBytes=100KB", "network.peerBuffer=100KB"]);
        FolderContent.Copy(first.FolderOf(Validator), changed.FolderOf(Validator));

        DataFolderException refusal = await Assert.ThrowsAsync<DataFolderException>(() => changed.StartAsync(Validator));

        Assert.Contains("a batch of 300000 bytes", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("Set `network.peerBuffer` to 364000B", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_folder_without_data_is_not_bound_to_the_settings_of_its_first_start()
    {
        await using RunningNodes mistyped = Of("deployment.containers[0].count=3", "workload.transactionSize=640B");
        await mistyped.StartAsync(Validator);
        await mistyped.StopAsync(Validator);
        await using RunningNodes corrected = Of();
        FolderContent.Copy(mistyped.FolderOf(Validator), corrected.FolderOf(Validator));

        await corrected.StartAsync(Validator);

        await corrected.UntilReadyAsync(Validator);
    }

    private static RunningNodes Of(params string[] overrides)
    {
        using var folder = ScenarioFolder.With("changed.yaml", Scenario);
        return RunningNodes.Of(folder["changed.yaml"], 3, overrides);
    }

    private static async Task<RunningNodes> RunAsync()
    {
        RunningNodes nodes = Of();
        await nodes.StartAsync(Validator);
        await nodes.UntilAsync(
            async () => (long?)(await nodes.GetAsync(Validator, "/api/v11/state/hash"))["lastApplied"] > 0, "an entry is applied");
        await nodes.StopAsync(Validator);
        return nodes;
    }

    private sealed class OtherApplication : IApplication
    {
        public string Name => "other";

        public int Version => 2;

        public IReadOnlyList<string> Kinds => ["nothing"];

        public void Generate(TransactionDraft draft) => draft.Reads(0);

        public bool Execute(Transaction transaction, AccountValues values) => true;

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => before.Total == after.Total;
    }
}
