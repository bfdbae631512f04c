using Assets;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests;

/// <summary>A mix states its records, and an application's are sampled. Both reach the model of the state store.</summary>
public sealed class RecordMixTests
{
    private const string Changes = "{name: a, share: 100%, writes: 0, records: {changes: 1, size: 1KB}}";
    private const string Creates = "{name: a, share: 100%, writes: 0, records: {creates: 1, size: 1KB}}";
    private const string Deletes = "{name: a, share: 100%, writes: 0, records: {deletes: 1, size: 1KB}}";

    [Fact]
    public void A_kind_carries_its_values_and_survives_being_resolved()
    {
        ScenarioReading reading = Read("{name: a, share: 50%, records: {changes: 1, creates: 2, size: 1KB}}, {name: b, share: 50%}");

        ExperimentDefinition experiment = reading.Experiment!;
        Assert.Equal(new RecordUse(0, 1, 2, 16, 1_000), experiment.Workload.Mix!.Kinds[0].Records);
        Assert.InRange(experiment.Workload.Mix.Kinds[0].Size.Bytes, 3_000, 3_200);
        Assert.Equal(new RecordLoad(1_000, 1_016, 0, 0.5, 1, 1_016), RecordLoad.Of(experiment));
        Assert.Null(experiment.OwnApplication());
        ExperimentDefinition again = ScenarioReader.ReadText(reading.ResolvedYaml, "again.yaml").Experiment!;
        Assert.Equal(experiment.Workload.Mix.Kinds, again.Workload.Mix!.Kinds);
    }

    [Theory]
    [InlineData("{name: a, share: 100%, records: {size: 1KB}}", "seed=1", "[0].records", "from 1 to 128")]
    [InlineData("{name: a, share: 100%, records: {reads: 100, changes: 29, size: 1B}}", "seed=1", "[0].records", "names 129 records")]
    [InlineData("{name: a, share: 100%, records: {reads: 1}}", "seed=1", "[0].records", "size")]
    [InlineData("{name: a, share: 100%, records: {reads: 9, size: 1MB}}", "seed=1", "[0].records", "fewer or smaller records")]
    [InlineData("{name: a, share: 100%, size: 90B, records: {reads: 1, size: 1KB}}", "seed=1", "[0].size", "and 1 record has from 110B")]
    [InlineData(Changes, "workload.records.existing=0", "[0].records", "raise `workload.records.existing`")]
    [InlineData(Deletes, "workload.records.existing=0", "[0].records", "raise `workload.records.existing`")]
    [InlineData(Changes, "storage.engine=memory", "", "need a database")]
    public void Wrong_records_are_named_with_their_remedy(string kinds, string setting, string path, string words)
    {
        ScenarioError error = Assert.Single(Read(kinds, setting).Errors);

        Assert.StartsWith($"workload.mix{path}", error.Path, StringComparison.Ordinal);
        Assert.Contains(words, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_rare_large_record_neither_forbids_many_small_ones_nor_shrinks_their_batches()
    {
        ScenarioReading reading = Read("{name: a, share: 99.99%, writes: 0, records: {changes: 20, size: 100B}}, "
            + "{name: b, share: 0.01%, writes: 0, records: {creates: 1, size: 512KB}}");

        Assert.Empty(reading.Errors);
        Assert.InRange(reading.Experiment!.CallsPerBatch(), 1_000, 1_200);
    }

    [Fact]
    public void Mixes_that_would_give_other_results_are_other_applications()
    {
        string NameOf(string kinds) => Read(kinds).Experiment!.Application!.Name;

        Assert.NotEqual(NameOf(Changes), NameOf(Changes.Replace("1KB", "2KB", StringComparison.Ordinal)));
        Assert.Equal(NameOf(Changes), NameOf(Changes.Replace("writes: 0", "cpu: 5us", StringComparison.Ordinal)));
    }

    [Fact]
    public void Only_a_mix_that_deletes_says_so_in_its_name_and_its_resolved_scenario()
    {
        Assert.Equal("mix-1-1-1000-1000", Read(Creates).Experiment!.Application!.Name);
        Assert.DoesNotContain("deletes", Read(Creates).ResolvedYaml, StringComparison.Ordinal);
        ScenarioReading again = ScenarioReader.ReadText(Read(Deletes).ResolvedYaml, "again.yaml");
        Assert.Equal("mix-1-1-1000-1000-deletes", again.Experiment!.Application!.Name);
    }

    [Theory]
    [InlineData("creates: 1, deletes: 1, size: 1KB", "reads: 1, size: 1KB", 0)]
    [InlineData("creates: 1, size: 1KB", "deletes: 3, size: 1KB", 0)]
    [InlineData("creates: 3, size: 1KB", "deletes: 1, size: 1KB", 1_016)]
    [InlineData("creates: 1, deletes: 1, size: 100B", "creates: 1, size: 8KB", 4_008)]
    public void A_ledger_grows_by_what_is_created_and_not_deleted(string one, string other, double bytesPerTransaction)
    {
        ExperimentDefinition young = Read($"{{name: a, share: 50%, records: {{{one}}}}}, {{name: b, share: 50%, records: {{{other}}}}}")
            .Experiment!;

        double grown = RecordLoad.Of(RecordLoad.After(young, 1e6))!.StoredBytes - RecordLoad.Of(young)!.StoredBytes;

        Assert.Equal(1e6 * bytesPerTransaction, grown, tolerance: 1);
    }

    [Fact]
    public void A_deletion_reads_an_old_record_and_writes_only_its_key()
    {
        RecordStore store = StoreOf(Deletes, "workload.records.existing=400K").Records!;

        Assert.InRange(store.Misses, 0.9, 1);
        Assert.Equal(RecordStandIns.KeyBytes, store.BytesPerTransaction);
    }

    [Theory]
    [InlineData("ycsb-a")]
    [InlineData("ycsb-b")]
    public void Loads_with_the_name_of_YCSB_have_its_hottest_key_and_its_cache_misses(string name)
    {
        const int Blocks = 15_000, RecordsPerBlock = 4, Lookups = 200_000;
        Accounts accounts = ScenarioReader.Read(name, []).Experiment!.Workload.Accounts;
        TransactionDraft draft = LoadDrafts.For(accounts, new SeededGenerator(1));
        long[] records = [.. Enumerable.Range(0, 2 * Lookups).Select(_ => draft.NextRecord())];
        (LinkedList<long> recent, Dictionary<long, LinkedListNode<long>> cached) = ([], []);
        bool Misses(long record)
        {
            bool isCached = cached.Remove(record / RecordsPerBlock, out LinkedListNode<long>? block);
            if (isCached || (cached.Count == Blocks && cached.Remove(recent.Last!.Value, out block)))
                recent.Remove(block!);
            cached[record / RecordsPerBlock] = recent.AddFirst(record / RecordsPerBlock);
            return !isCached;
        }

        bool[] missed = [.. records.Select(Misses)];

        Assert.Equal(0.038, (double)records.CountBy(record => record).Max(record => record.Value) / records.Length, tolerance: 0.002);
        Assert.Equal(0.48, (double)missed[Lookups..].Count(isMiss => isMiss) / Lookups, tolerance: 0.03);
    }

    [Theory]
    [InlineData("disk")]
    [InlineData("memory")]
    public void Records_get_the_stated_cache_wherever_the_accounts_are(string state)
    {
        ExperimentDefinition experiment = Read(Changes, $"storage.state={state}", "storage.cache=48MB").Experiment!;

        Assert.Equal(48_000_000, experiment.Deployment.Containers[0].CacheIn(experiment.Storage).Bytes);
    }

    [Theory]
    [InlineData("5K", 0, 0)]
    [InlineData("15K", 0, 0)] // All fit into the cache of written records.
    [InlineData("30K", 0.2, 0.5)]
    [InlineData("400K", 0.8, 1)]
    [InlineData("1000M", 3.8, 4.1)] // Filters and indexes have outgrown the cache too, and most files must be opened first.
    public void The_more_records_outgrow_the_cache_the_more_a_transaction_reads(string existing, double least, double most) =>
        Assert.InRange(StoreOf(Changes, $"workload.records.existing={existing}").DiskReadsPerTransaction, least, most);

    [Fact]
    public void Records_that_fit_the_cache_and_never_change_are_not_read_from_disk() =>
        Assert.Equal(0, StoreOf(Changes.Replace("changes", "reads", StringComparison.Ordinal), "workload.records.existing=5K")
            .DiskReadsPerTransaction);

    [Fact]
    public void A_record_with_a_block_of_its_own_gains_only_from_the_written_records_if_every_call_changes_it()
    {
        StoreModel store = StoreOf(Changes.Replace("1KB", "4KB", StringComparison.Ordinal), "workload.records.existing=16K");

        // The 18 MB of written records answer for about a quarter of these records.
        Assert.InRange(store.DiskReadsPerTransaction, 0.65, 0.85);
    }

    [Fact]
    public void A_new_key_is_seldom_read_while_the_filters_fit_the_cache() =>
        Assert.InRange(StoreOf(Creates, "workload.records.existing=400K").DiskReadsPerTransaction, 0.01, 0.05);

    [Fact]
    public void Added_records_cost_what_existing_ones_do()
    {
        StoreModel added = StoreOf(Changes, "workload.records={existing: 1K, added: 999K}");
        StoreModel existing = StoreOf(Changes, "workload.records.existing=1M");

        Assert.Equal((existing.DiskReadsPerTransaction, existing.MergedPerByte), (added.DiskReadsPerTransaction, added.MergedPerByte));
    }

    [Fact]
    public void The_records_of_an_application_are_estimated_from_its_keys()
    {
        ExperimentDefinition experiment = HostedApplication.Of(new AssetRegistry())
            .During(() => ScenarioReader.Read("quickstart", ["application=assets", "workload.records.existing=1M"])).Experiment!;

        // The sample creates an asset in 7 of 20 calls, and three quarters of those have a new key.
        RecordLoad load = RecordLoad.Of(experiment)!;
        Assert.InRange(load.Creates, 0.24, 0.29);
        Assert.Equal(1, load.Creates + load.Changes, precision: 6);
        Assert.InRange(load.StoredBytes, 0.95e9, 1.1e9);
        Assert.Contains("creates 0.2", experiment.RecordsCaveat(), StringComparison.Ordinal);
    }

    private static StoreModel StoreOf(string kinds, string records)
    {
        ExperimentDefinition experiment = Read(kinds, records, "storage={state: memory, cache: 32MB, writeBuffer: 8MB}").Experiment!;
        return StoreModel.Of(experiment, experiment.Deployment.Containers[0]);
    }

    private static ScenarioReading Read(string kinds, params string[] settings) =>
        ScenarioReader.Read("quickstart", [$"workload.mix=[{kinds}]", .. settings]);
}
