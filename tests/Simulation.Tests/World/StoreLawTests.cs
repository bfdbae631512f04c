using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Limits set by the state store when everything else is free, see tests/Laws/README.md. <see cref="StoreModel"/> has the closed
/// form.</summary>
public sealed class StoreLawTests
{
    /// <summary>A row of 1,000 bytes takes 5 more in its block, and a block 226 more in the cache.</summary>
    private const double CachedPerByte = 1.005 * (1 + (226 / 4_096.0));

    [Theory]
    [InlineData(1, "", 5)]
    [InlineData(2, "", 3)]
    [InlineData(1, "cache: 2GB", 3)]
    [InlineData(1, "writeAmplification: 10", 8)]
    [InlineData(1, "bloomFilterBits: 0", 2)]
    public void Disk_bandwidth_over_bytes_per_transaction_limits_the_rate(int nodes, string storage, int offered)
    {
        string scenario = Scenario(nodes, "diskBandwidth: 50MB/s", offered, storage);
        RunResult result = Given.Result(scenario);
        StoreModel model = Model(scenario);
        double bound = 50e6 / (nodes * model.DiskBytesPerTransaction);
        Assert.True(bound < offered * 1000, $"The bound of {bound:0} a second is above the load.");
        Given.Within(0.05, bound, result.Throughput.CommittedTps);
        Assert.Equal("disk", result.Bottleneck.Resource);
        Given.Within(0.05, model.WriteAmplification, result.Storage.WriteAmplification!.Value);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(4, 1)]
    [InlineData(1, 8)]
    public void The_latency_of_cache_misses_limits_applying(int parallelism, int readAhead)
    {
        string scenario = Scenario(1, $"applyPerTransaction: 20us, storeMissCpu: 5us, diskReadLatency: 100us, storeReadAhead: {readAhead}",
            offered: 60, "", $"node: {{ applyParallelism: {parallelism} }}");
        RunResult result = Given.Result(scenario);
        // Look-ups run in parallel with applying: the slower one sets the rate.
        double expected = parallelism * Math.Min(1 / 20e-6, readAhead / (Model(scenario).DiskReadsPerTransaction * 105e-6));
        Given.Within(0.02, expected, 1 / Model(scenario).ApplySecondsPerTransaction);
        Given.Within(0.02, expected, result.Throughput.CommittedTps);
        Assert.Equal("apply", result.Bottleneck.Resource);
    }

    [Fact]
    public void Merging_on_one_thread_limits_the_rate_and_stalls_applying()
    {
        string scenario = Scenario(1, "storeMergePerByte: 20ns", offered: 20, "mergeThreads: 1");
        RunResult result = Given.Result(scenario);
        Given.Within(0.05, 1 / Model(scenario).MergeCpuSecondsPerTransaction, result.Throughput.CommittedTps);
        Assert.True(result.Storage.StallMs > 1_000, $"Stalled for {result.Storage.StallMs} ms of 6 s.");
    }

    [Fact]
    public void Each_further_thread_merges_as_much_again()
    {
        string scenario = Scenario(1, "storeMergePerByte: 20ns", offered: 40, "mergeThreads: 3");

        Given.Within(0.05, 3 / Model(scenario).MergeCpuSecondsPerTransaction, Given.Result(scenario).Throughput.CommittedTps);
    }

    [Theory]
    [InlineData("", 0.085 / CachedPerByte)]
    [InlineData("cache: 500MB", 0.448 / CachedPerByte)]
    [InlineData("cache: 2GB", 1)]
    public void The_hit_ratio_follows_from_the_cache_left_by_filters_and_indices(string storage, double expected) =>
        Assert.Equal(expected, Given.Result(Scenario(1, "", offered: 1, storage)).Storage.CacheHitRatio!.Value, 0.001);

    [Fact]
    public void Recently_written_accounts_are_still_in_the_write_buffer()
    {
        // Full write buffers of 128 MB hold 123,000 of a million accounts, and half of that on average.
        string scenario = Scenario(1, "", offered: 1, "writeBuffer: 128MB").Replace("writeBuffer: 200KB, ", "", StringComparison.Ordinal);
        Assert.InRange(Given.Result(scenario).Storage.CacheHitRatio!.Value, 0.105, 0.13);
    }

    [Fact]
    public void State_grows_with_new_accounts()
    {
        double few = Blocks("accounts: { count: 100K, skew: none, existing: 0% }");
        double all = Blocks("accounts: { count: 100K, skew: none }");
        // 10 s at 1,000 transactions a second touch 18 % of the accounts, starting from none.
        Assert.InRange(few / all, 0.02, 0.15);

        static double Blocks(string accounts) =>
            Given.Result(Scenario(1, "", offered: 1, "", "", accounts)).Storage.ReadsPerTransaction!.Value;
    }

    [Fact]
    public void Accounts_in_memory_are_never_read_from_the_store_and_are_written_in_pages()
    {
        RunResult result = Given.Result(Scenario(1, "", offered: 1, "state: memory, nonces: any")
            .Replace("writeBuffer: 200KB", "writeBuffer: 64MB", StringComparison.Ordinal));
        Assert.Null(result.Storage.CacheHitRatio);
        // On each of five nodes the 1,500 changes between two checkpoints fall on 1,049 of 1,954 pages of 4 KB; each page is written to the
        // store's log. A full write buffer has each of the 8 MB of pages eight times, and flushes it once.
        double bodies = 3 * 1_000 * 250;
        Given.Within(0.1, (1.125 * 5 * 1_049 * 4_096 / 0.75) + bodies, result.Storage.WrittenBytesPerSecond);
    }

    [Fact]
    public void Nodes_of_one_process_share_its_cache() =>
        Assert.Equal(0.0392 / CachedPerByte,
            Given.Result(Scenario(2, "", offered: 1, "").Replace("business, count: 2, nodes: 1", "business, count: 1, nodes: 2",
                StringComparison.Ordinal)).Storage.CacheHitRatio!.Value, 0.001);

    [Fact]
    public void Skew_raises_the_hit_ratio_as_the_approximation_says()
    {
        RunResult result = Given.Result(Scenario(1, "", offered: 1, "", "", "accounts: { count: 1M, skew: { zipf: 1 } }"));
        var popularity = new AccountPopularity(1_000_000, 1);
        // The write buffer serves the most popular accounts, the cache serves blocks of the others.
        double buffered = 1 - new TouchedAccounts(popularity).FirstShare(200_000 / 1_040.0);
        double expected = 1 - ((1 - buffered) * (1 - CheApproximation.HitRatio(popularity, 4.096, 0.085 / CachedPerByte)));
        Assert.Equal(expected, result.Storage.CacheHitRatio!.Value, 0.01);
        Assert.InRange(result.Storage.CacheHitRatio!.Value, 0.6, 0.8);
    }

    [Fact]
    public void State_in_memory_reads_and_merges_nothing()
    {
        RunResult result = Given.Result(Scenario(1, "diskBandwidth: 50MB/s, diskReadLatency: 100us", offered: 20, "engine: memory"));
        Given.Within(0.01, result.Throughput.OfferedTps, result.Throughput.CommittedTps);
        Assert.Null(result.Storage.CacheHitRatio);
        Assert.Null(result.Storage.WriteAmplification);
        Assert.Equal(0, result.Storage.StallMs);
    }

    [Fact]
    public void The_log_has_priority_over_the_store()
    {
        // Reads and merges keep the disk 80 % busy; a durable write waits for at most one chunk of each, 5 ms at 50 MB/s.
        double alone = CommitMs("engine: memory");
        double beside = CommitMs("");
        Assert.InRange(beside - alone, 0, 2 * 10 + 2);

        static double CommitMs(string storage) =>
            Given.Result(Scenario(1, "diskBandwidth: 50MB/s", offered: 2, storage)).Intervals.ProposeToCommit.P95!.Value;
    }

    private static StoreModel Model(string scenario)
    {
        ExperimentDefinition experiment = ScenarioReader.ReadText("schema: aurigraph.sim/1\nname: law\n" +
            scenario, "law.yaml").Experiment!;
        return StoreModel.Of(experiment, experiment.Deployment.Containers[0]);
    }

    private static string Scenario(int nodes, string costs, int offered, string storage, string more = "",
        string accounts = "accounts: { skew: none }") => $$"""
        warmup: 4s
        duration: 6s
        drain: 30s
        deployment:
          containers:
            - { role: validator, count: 3, nodes: {{nodes}}, cores: 16, memory: 8GB }
            - { role: business, count: 2, nodes: 1, cores: 16, memory: 8GB }
        network: ideal
        costs: { base: free{{(costs.Length == 0 ? "" : ", " + costs)}} }
        crypto: { scheme: none }
        storage: { {{(storage.Contains("cache", StringComparison.Ordinal) ? "" : "cache: 100MB, ")}}writeBuffer: 200KB, compression: none{{(storage.Contains("state: memory", StringComparison.Ordinal) ? "" : ", dataSize: 1GB")}}{{(storage.Length == 0 ? "" : ", " + storage)}} }
        {{more}}
        mempool: { maxBytes: 1GB }
        workload: { {{accounts}}, stages: [ { rate: {{offered}}K/s, for: rest } ] }
        """;
}
