using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Study;

namespace Aurigraph.Capacity.Tests.Search;

/// <summary>Scenarios whose answer follows from arithmetic: the knee is found within 3 %, with the right bottleneck.</summary>
[Trait("Category", "slow")]
[Trait("Suite", "promises")]
public sealed class KnownAnswerTests
{
    private const string Wan =
        "network: { nic: 10Gbps, default: { latency: 40ms }, window: 64MB, peerBuffer: 64MB }\nconsensus: { electionTimeout: 1s, heartbeat: 100ms }\n";

    [Fact]
    public async Task Rejections_before_the_first_leader_do_not_count_against_a_load() =>
        KnownAnswer.Is(2 / 400e-6, 0.03, await KnownAnswer.FindAsync(Wan + """
        deployment: { containers: [ { role: validator, count: 5, cores: 4, memory: 16GB }, { role: business, cores: 2, memory: 16GB } ] }
        mempool: { maxTransactions: 2000 }
        crypto: { scheme: ed25519 }
        costs: { base: free, verifySignature: { ed25519: 400us } }
        """), Resources.AdmissionCpu);

    /// <summary>A mempool of 300 transactions, each held for four times 40 ms and half of the 10 ms in which a batch closes. By Erlang's
    /// loss formula it rejects one in a thousand at an average of 255.6.</summary>
    [Fact]
    public async Task A_small_mempool_is_the_bottleneck_at_the_rate_of_Erlangs_loss_formula() => KnownAnswer.Is(255.6 / 0.165, 0.1,
        await KnownAnswer.FindAsync(Wan + "mempool: { maxTransactions: 300 }", "finality.p95 < 1s"), Resources.Mempool);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Applying_is_the_bottleneck_although_the_disk_is_always_busy_with_group_commits(bool isThorough) =>
        KnownAnswer.Is(1 / 400e-6, 0.03, await KnownAnswer.FindAsync("""
        batching: { maxDelay: 1ms }
        costs: { base: free, diskSyncLatency: 3ms, applyPerTransaction: 400us }
        """, isThorough: isThorough), Resources.Apply);

    [Fact]
    public async Task The_cores_of_all_admitting_containers_count() => KnownAnswer.Is(3 / 500e-6, 0.03, await KnownAnswer.FindAsync("""
        deployment: { containers: [ { role: validator, count: 3, cores: 4, memory: 16GB }, { role: business, count: 3, cores: 1, memory: 16GB } ] }
        crypto: { scheme: ed25519 }
        costs: { base: free, verifySignature: { ed25519: 500us } }
        """), Resources.AdmissionCpu);

    /// <summary>Two cores check 5,000 signatures a second, and one lane applies 5,000 transactions. A slim node applies none.</summary>
    [Fact]
    public async Task Two_equal_bottlenecks_are_both_named()
    {
        ScenarioCapacity found = await KnownAnswer.FindAsync("""
            deployment: { containers: [ { role: validator, count: 3, cores: 8, memory: 16GB }, { role: slim, cores: 2, memory: 16GB } ] }
            workload: { submitTo: slim, stages: [ { rate: 100/s, for: rest } ] }
            crypto: { scheme: ed25519 }
            costs: { base: free, applyPerTransaction: 200us, verifySignature: { ed25519: 400us } }
            """);

        KnownAnswer.Is(5_000, 0.03, found, Resources.AdmissionCpu, Resources.Apply);
        Assert.InRange(found.Gains[0].Gain, 0.15, 0.3);
        Assert.All(found.Gains.Skip(1), g => Assert.InRange(g.Gain, -0.05, 0.06));
    }

    /// <summary>Each transaction waits for one block read of 1 ms, with four reads in parallel: 4,000 a second.</summary>
    [Fact]
    public async Task A_quarter_more_store_reads_gain_about_a_quarter_where_reads_are_the_bottleneck()
    {
        ScenarioCapacity found = await KnownAnswer.FindAsync("""
            storage: { engine: rocksdb, cache: 100MB, writeBuffer: 4MB, dataSize: 100GB, bloomFilterBits: 30 }
            costs: { base: free, storeReadsPerTransaction: 1, storeReadAhead: 4, diskReadLatency: 1ms, applyPerTransaction: 1us }
            """, isThorough: true);

        KnownAnswer.Is(4_000, 0.03, found, Resources.StoreReads);
        Assert.InRange(found.Gains[0].Gain, 0.21, 0.29);
    }

    /// <summary>An origin sends each transaction of 2,000 bytes three times: 48 kbit over 100 Mbit/s.</summary>
    [Fact]
    public async Task The_origins_NIC_is_the_bottleneck_where_it_sends_each_body_to_every_validator() =>
        KnownAnswer.Is(100e6 / 48e3, 0.03, await KnownAnswer.FindAsync("""
        network: { nic: 100Mbps, default: { latency: 1ms } }
        workload: { transactionSize: 2KB, stages: [ { rate: 100/s, for: rest } ] }
        """), Resources.OriginEgress);

    [Fact]
    public async Task The_leaders_NIC_is_the_bottleneck_where_bodies_pass_through_it() =>
        KnownAnswer.Is(100e6 / 32e3, 0.03, await KnownAnswer.FindAsync("""
        network: { nic: 100Mbps, default: { latency: 1ms } }
        consensus: { electionTimeout: 500ms, heartbeat: 100ms, dissemination: leader }
        workload: { transactionSize: 2KB, stages: [ { rate: 100/s, for: rest } ] }
        """), Resources.LeaderEgress);

    [Fact]
    public async Task Cores_under_a_quota_can_be_the_bottleneck() => KnownAnswer.Is(2 / 400e-6, 0.03, await KnownAnswer.FindAsync("""
        deployment: { hosts: [ { id: h1, cores: 8, memory: 64GB } ], containers: [ { role: validator, count: 3, cores: 8, memory: 16GB }, { role: business, cores: 2, memory: 16GB, cpuLimit: quota, host: h1 } ] }
        crypto: { scheme: ed25519 }
        costs: { base: free, verifySignature: { ed25519: 400us } }
        """), Resources.Quota);

    /// <summary>A transaction writes 1,000 bytes of state that are rewritten ten times, at 100 ns a byte: one thread merges the state of
    /// 1,000 transactions a second. The remaining debt would take hours to fill the allowed 128 MB.</summary>
    [Fact]
    public async Task The_merging_thread_is_the_bottleneck_long_before_its_debt_stops_commits()
    {
        ScenarioCapacity found = await KnownAnswer.FindAsync(Merging);

        KnownAnswer.Is(1_000, 0.03, found, Resources.StoreMerging);
        // Within 5 % of the knee the growth is as small as the fluctuation, so the estimated time to fill is inaccurate.
        Probe[] filling = [.. found.Probes.Where(p => p.HoldsForSeconds is not null && p.Rate > 1_050)];
        Assert.NotEmpty(filling);
        Assert.All(filling, p =>
            Assert.InRange(p.HoldsForSeconds!.Value, 0.7 * 128e6 / ((p.Rate - 1_000) * 1_000), 1.5 * 128e6 / ((p.Rate - 1_000) * 1_000)));
    }

    private const string Merging = """
        storage: { engine: rocksdb, cache: 200MB, dataSize: 100MB, compression: none, writeAmplification: 11, writeBuffer: 64MB,
          mergeThreads: 1 }
        costs: { base: free, stateBytesPerTransaction: 1KB, storeMergePerByte: 100ns }
        """;
}
