using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;
using Xunit.Abstractions;
using static Aurigraph.Capacity.Tests.Horizons.LateFailures;

namespace Aurigraph.Capacity.Tests.Horizons;

/// <summary>Compares the horizon from a short run with a plain run that lasts until the design fails.</summary>
public sealed class HorizonTests(ITestOutputHelper output)
{
    private const string SlowDisk = "{ id: slow, cores: 2, memory: 2GB, disk: { bandwidth: 200KB/s } }";

    [Fact]
    [Trait("Category", "slow")]
    public void An_archive_fills_its_disk_when_the_horizon_says()
    {
        ExperimentDefinition design = Design(slim: ", disk: { size: 350MB }");
        HorizonVerdict verdict = Judge(design, 5_000);

        RunResult plain = Run(design, 5_000, verdict.HoldsForSeconds!.Value * 1.2).Result;

        Assert.Matches(@"^holds for 3 min: the disk of slim-container-1 is full \(at 5.0K TPS\)$", verdict.Sentence);
        AssertNear(verdict, HorizonLimit.Disk, Assert.Single(plain.FullDisks).Seconds);
        Assert.Equal("slim-1", Assert.Single(plain.Nodes, n => !n.Up).Id.ToString());
        Assert.Contains(plain.Warnings, w => w.Code == "disk.full" && w.Text.Contains("slim-container-1", StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Category", "slow")]
    public void An_archive_with_a_retention_stays_within_the_disk_that_the_horizon_asks_for()
    {
        const string Retention = "storage: { retention: 10s }";
        double needed = Judge(Design(more: Retention), 20_000).Disks.Single(d => d.Owner == "slim-container-1").Bytes;
        string disk = $", disk: {{ size: {(long)needed + 1}B }}";

        Assert.Empty(Run(Design(slim: disk, more: Retention), 20_000, 45).Result.FullDisks);
        Assert.NotEmpty(Run(Design(slim: disk), 20_000, 45).Result.FullDisks);
    }

    [Fact]
    [Trait("Category", "slow")]
    public void Logs_fill_the_disk_of_their_host_when_the_horizon_says()
    {
        ExperimentDefinition design = Design(", host: a", hosts: "{ id: a, cores: 8, memory: 8GB, disk: { size: 1400MB } }");
        HorizonVerdict verdict = Judge(design, 5_000);

        RunResult plain = Run(design, 5_000, verdict.HoldsForSeconds!.Value * 1.2).Result;

        Assert.Equal("the disk of host a is full", verdict.Ends[0].Cause);
        AssertNear(verdict, HorizonLimit.Disk, Assert.Single(plain.FullDisks).Seconds);
    }

    [Fact]
    [Trait("Category", "slow")]
    public void A_compacted_log_stays_within_the_disk_that_the_horizon_asks_for()
    {
        const string Short = "consensus: { retainedEntries: 200 }";
        double needed = Judge(Design(more: Short), 20_000).Disks.Single(d => d.Owner == "validator-container-1").Bytes;
        ExperimentDefinition Sized(double bytes) => Design($", disk: {{ size: {(long)bytes + 1}B }}", more: Short);

        Assert.Empty(Run(Sized(needed), 20_000, 60).Result.FullDisks);
        Assert.NotEmpty(Run(Sized(needed - (2 * DiskFootprint.SegmentBytes)), 20_000, 30).Result.FullDisks);
    }

    [Fact]
    [Trait("Category", "slow")]
    public void A_log_fills_its_memory_when_the_horizon_says()
    {
        ExperimentDefinition design = Design(
            ", storage: { cache: 10MB, writeBuffer: 10MB }, runtime: { base: 469700KB }, node: { threadStack: 0B }");
        HorizonVerdict verdict = Judge(design, 200);

        RunResult plain = Run(design, 200, verdict.HoldsForSeconds!.Value * 1.2).Result;

        Assert.Contains("the memory of validator-container-", verdict.Sentence, StringComparison.Ordinal);
        AssertNear(verdict, HorizonLimit.Memory, FirstRefusal(plain));
    }

    [Fact]
    [Trait("Category", "slow")]
    public void A_log_that_is_never_compacted_leaves_no_room_for_bodies_when_the_horizon_says()
    {
        ExperimentDefinition design = Design(
            ", storage: { cache: 369200KB, writeBuffer: 10MB }", more: "storage: { engine: memory }\nconsensus: { retainedEntries: 100 }");
        HorizonVerdict verdict = Judge(design, 200);

        RunResult plain = Run(design, 200, verdict.HoldsForSeconds!.Value * 1.2).Result;

        AssertNear(verdict, HorizonLimit.Memory, FirstRefusal(plain));
    }

    [Fact]
    [Trait("Category", "slow")]
    public void A_state_that_outgrows_its_cache_overloads_the_network_when_the_horizon_says()
    {
        ExperimentDefinition design = Design(more: "storage: { cache: 32MB, writeBuffer: 4MB }");
        ExperimentDefinition With(double existing) =>
            design with { Workload = design.Workload with { Accounts = new Accounts(10_000_000, 0) { Existing = existing } } };
        double rate = 1.3 * CeilingLadder.Of(With(1))[0].Tps;
        HorizonVerdict verdict = Judge(With(0.001), rate);

        RunResult plain = Run(With(0.001), rate, verdict.HoldsForSeconds!.Value * 1.2).Result;

        AssertNear(verdict, HorizonLimit.State, plain.Timeline.First(r => r.FinalityP95 > 200).Second);
    }

    [Fact]
    [Trait("Category", "slow")]
    public void Logs_fill_the_memory_of_their_host_when_the_horizon_says()
    {
        ExperimentDefinition design = Design(
            ", host: a, storage: { cache: 10MB, writeBuffer: 10MB }, runtime: { base: 140MB }, node: { threadStack: 0B }",
            hosts: "{ id: a, cores: 8, memory: 510600KB }");
        HorizonVerdict verdict = Judge(design, 200);

        RunResult plain = Run(design, 200, verdict.HoldsForSeconds!.Value * 1.2).Result;

        Assert.Equal("the memory of host a is full", verdict.Ends[0].Cause);
        AssertNear(verdict, HorizonLimit.Memory, FirstRefusal(plain));
    }

    [Fact]
    [Trait("Category", "slow")]
    public void A_business_node_with_slow_cores_falls_out_of_the_log_when_the_horizon_says()
    {
        ExperimentDefinition design = Design(more: """
            consensus: { retainedEntries: 100 }
            storage: { state: memory }
            costs: { base: free, applyPerTransaction: 200us }
            """);
        design = design with
        {
            Workload = design.Workload with { SubmitTo = NodeRole.Validator },
            Deployment = design.Deployment with
            {
                Containers = [.. design.Deployment.Containers.Select(c => c.Role == NodeRole.Business ? c with { Cores = 0.25 } : c)],
            },
        };
        HorizonVerdict verdict = Judge(design, 1_600);

        RunResult plain = Run(design, 1_600, verdict.HoldsForSeconds!.Value * 1.3).Result;

        Assert.Equal("business-1 falls out of the retained log", verdict.Ends[0].Cause);
        AssertNear(verdict, HorizonLimit.Lag, FirstRestore(plain));
    }

    [Fact]
    [Trait("Category", "slow")]
    public void A_slim_node_that_needs_long_for_one_window_falls_out_when_the_horizon_says()
    {
        ExperimentDefinition design = Design(slim: ", host: slow", hosts: SlowDisk, more: "consensus: { retainedEntries: 100 }");
        HorizonVerdict verdict = Judge(design, 1_200);

        RunResult plain = Run(design, 1_200, verdict.HoldsForSeconds!.Value * 1.3).Result;

        AssertNear(verdict, HorizonLimit.Lag, FirstRestore(plain));
    }

    [Fact]
    [Trait("Category", "slow")]
    public void A_slim_node_with_a_slow_disk_falls_out_of_the_log_when_the_horizon_says()
    {
        ExperimentDefinition design =
            Design(slim: ", host: slow", hosts: SlowDisk, more: "consensus: { retainedEntries: 200 }\nnetwork: { window: 500KB }");
        HorizonVerdict verdict = Judge(design, 1_200);

        RunResult plain = Run(design, 1_200, verdict.HoldsForSeconds!.Value * 1.3).Result;

        Assert.Equal("slim-1 falls out of the retained log", verdict.Ends[0].Cause);
        AssertNear(verdict, HorizonLimit.Lag, FirstRestore(plain));
    }

    [Theory]
    [InlineData(700, SteadyOutcome.Sustained, "")]
    [InlineData(900, SteadyOutcome.Filling, "slim-1 does not keep up")]
    public void A_load_is_sustained_only_if_the_archive_keeps_up(double rate, SteadyOutcome outcome, string reason)
    {
        (ExperimentDefinition steady, RunResult result) = Run(Design(slim: ", host: slow", hosts: SlowDisk), rate, 8);

        SteadyVerdict verdict = SteadyState.Judge(steady, result);

        Assert.Equal(outcome, verdict.Outcome);
        Assert.StartsWith(reason, verdict.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_size_the_verdict_says_how_much_disk_the_horizon_needs()
    {
        HorizonVerdict verdict = Judge(Design(), 1_000);

        Assert.Equal((true, null), (verdict.Holds, verdict.HoldsForSeconds));
        Assert.Matches(@"^holds for 48 h at 1.0K TPS if slim-container-1 has 43\.\d GB of disk", verdict.Sentence);
        Assert.InRange(verdict.Disks[0].ArchiveBytes / (1_000 * 250 * Horizon.Default.Seconds), 1, 1.02);
    }

    [Fact]
    public void The_memory_at_the_horizon_is_that_of_a_plain_run_of_its_length()
    {
        (ExperimentDefinition steady, RunResult result) = Run(Design(), 1_000, 4);

        HorizonVerdict verdict = Horizon.Judge(steady, result, Duration.FromSeconds(120));

        foreach ((MemoryOutlook expected, ContainerFigures found) in verdict.Memory.Zip(Run(Design(), 1_000, 120).Result.Containers))
            Assert.InRange(expected.Bytes / found.MemoryPeak, 0.95, 1.05);
    }

    [Fact]
    public void A_load_that_the_run_did_not_carry_holds_for_no_time()
    {
        HorizonVerdict verdict = Judge(Design(more: "costs: { base: free, applyPerTransaction: 2ms }"), 1_000);

        Assert.Equal((HorizonLimit.Load, 0.0), (verdict.Ends[0].Limit, verdict.HoldsForSeconds));
        Assert.StartsWith("holds for 0 s: ", verdict.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_disk_that_is_too_small_for_the_first_files_is_named()
    {
        (ExperimentDefinition steady, RunResult result) = Run(Design(slim: ", disk: { size: 10MB }"), 100, 1);

        Assert.Equal("holds for 0 s: the disk of slim-container-1 is full", SteadyState.Judge(steady, result).Reason);
        Assert.Equal(0, Horizon.Judge(steady, result, Horizon.Default).HoldsForSeconds);
        Assert.Throws<ArgumentOutOfRangeException>(() => Horizon.Judge(steady, result, Duration.Zero));
    }

    private static double FirstRestore(RunResult result) =>
        Assert.Single(result.Steadiness!.Lags, l => l.Restored is not null).RestoredAtSeconds;

    private static double FirstRefusal(RunResult result) =>
        result.Resources.SelectMany(s => s.Rows).Where(r => r.MemoryRefusals > 0).Min(r => r.Second);

    private void AssertNear(HorizonVerdict verdict, HorizonLimit limit, double failedAt)
    {
        output.WriteLine($"{limit}: expected after {verdict.HoldsForSeconds:0.0} s, failed after {failedAt - Unloaded:0.0} s");
        Assert.Equal(limit, verdict.Ends[0].Limit);
        Assert.InRange(verdict.HoldsForSeconds!.Value / (failedAt - Unloaded), 0.85, 1.15);
    }
}
