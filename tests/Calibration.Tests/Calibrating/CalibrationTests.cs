using Aurigraph.Calibration.Calibrating;
using Aurigraph.Calibration.Fitting;
using Aurigraph.Calibration.Fitting.ReferenceRuns;
using Aurigraph.Calibration.Machines;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Simulation;
using Aurigraph.Simulation.Threads;
using Aurigraph.Testbed;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Calibration.Tests.Calibrating;

public class CalibrationTests
{
    private static readonly RunIdentity Identity = new("", ThisMachine.Environment);

    [Theory]
    [InlineData(1)]
    [InlineData(64)]
    public void Each_reference_network_can_run_live_on_a_machine_with_these_cores(int cores) => Assert.All(ReferenceNetwork.All, network =>
    {
        ScenarioReading reading = ScenarioReader.ReadText(network.Yaml(cores), "network.yaml");
        Assert.Empty(reading.Errors);
        Assert.Empty(Aurigraph.Testbed.Sessions.LiveSession.Refusals(new LoadedScenario("network.yaml", [], reading.Experiment!, reading)));
    });

    [Theory]
    [InlineData(2)]
    [InlineData(8)]
    [InlineData(64)]
    public void One_reference_network_fills_a_machine_with_these_threads(int threads)
    {
        ExperimentDefinition full = ScenarioReader.ReadText(ReferenceNetwork.All.Single(n => n.Name == "full").Yaml(threads),
            "network.yaml", ["warmup=5s", "duration=1s", "drain=0s"]).Experiment!;

        RunResult result = SimulationRun.Execute(full, Identity).Result;

        Assert.InRange(result.Containers.Sum(c => c.CpuUtilisation * c.Cores) / threads, 0.85, 1);
    }

    [Fact]
    public void Cores_that_idle_during_an_overload_of_reads_count_as_the_work_of_the_host()
    {
        CostTable timed = Read("missed").Costs;
        CostTable truth = timed with { Node = timed.Node.With(NodeCost.HostPerRead, 25e3) };
        ReferenceRun withoutSteal = Measured(Read("missed"), truth) with { OutsideCores = 0 };

        var fit = ReferenceCosts.Of([withoutSteal], timed, CancellationToken.None);

        Assert.InRange(fit.Table.Node.Of(NodeCost.HostPerRead), 20e3, 30e3);
    }

    [Fact]
    public void A_network_whose_state_fits_into_its_caches_reads_blocks_only_if_it_starts_cold()
    {
        Assert.Equal(0, Blocks(startsCold: false));
        // 250K accounts of 125 B.
        Assert.Equal(7_629, Blocks(startsCold: true), tolerance: 400);

        static double Blocks(bool startsCold) => SimulationRun.Count(Read("cached") with { StartsCold = startsCold }, Identity, default)
            .Item3.Nodes[NodeId.Business(1)].Elsewhere.GetValueOrDefault("storeMissCpu");
    }

    [Fact]
    public void A_comparison_leaves_out_the_networks_whose_costs_it_does_not_need()
    {
        ExperimentDefinition plain = Read("alone");
        Assert.Equal(
            ["signed", "full", "cached", "missed", "wide", "distant", "requests", "calls", "http", "grpc", "paying", "stream", "bulk",
                "queries", "http-queries", "grpc-queries", "bulk-queries"],
            ReferenceNetwork.All.Where(n => !n.IsNeededFor(plain)).Select(n => n.Name));
    }

    [Fact]
    [Trait("Category", "slow")]
    public void Costs_fitted_to_some_networks_project_the_CPU_time_of_another()
    {
        CostTable timed = Read("signed").Costs with { Node = NodeCosts.None, MessageConstantNs = 3_000 };
        CostTable truth = timed with
        {
            MessageConstantNs = 12_000,
            Node = NodeCosts.None.With(NodeCost.WakeUp, 45e3).With(NodeCost.Submission, 30e3).With(NodeCost.SyncCpu, 200e3)
                .With(NodeCost.IdlePerProcess, 30e6).With(NodeCost.DriverPerSubmission, 20e3).With(NodeCost.ColdWakeUp, 100e3),
        };
        string[] seen = ["idle", "heartbeats", "batches", "alone", "tiny", "large"];
        var fit = ReferenceCosts.Of([.. seen.Select(name => Measured(Read(name), truth))], timed, CancellationToken.None);
        Assert.InRange(Cores(fit.Table) / Cores(truth), 0.9, 1.1);
        Assert.InRange(fit.Table.Node.Of(NodeCost.SyncCpu), 170e3, 230e3);
        Assert.DoesNotContain(fit.Costs, c => c.Key is "verifySignature" or "emulationPerMessage");

        static double Cores(CostTable costs) =>
            SimulationRun.Execute(Read("observers") with { Costs = costs }, Identity).Result.Containers.Sum(c => c.CpuUtilisation);
    }

    [Fact]
    public void The_delay_of_a_wake_up_is_found_from_finality_although_one_run_was_disturbed()
    {
        CostTable timed = Read("alone").Costs;
        CostTable truth = timed with { Node = timed.Node.With(NodeCost.WakeUpLatency, 100e3) };
        ReferenceRun disturbed = Measured(AfterElection("batches"), truth);
        ReferenceRun[] runs = [Measured(AfterElection("alone"), truth), disturbed with { FinalityMs = 3 * disturbed.FinalityMs }];

        Assert.InRange(ReferenceCosts.Of(runs, timed, CancellationToken.None).Table.Node.Of(NodeCost.WakeUpLatency), 80e3, 120e3);

        static ExperimentDefinition AfterElection(string name) => ScenarioReader.ReadText(
            ReferenceNetwork.All.Single(n => n.Name == name).Yaml(2), "network.yaml",
            ["warmup=6s", "duration=1s", "runtime.start=warm"]).Experiment!;
    }

    [Fact]
    [Trait("Category", "slow")]
    public void The_networks_with_queries_find_the_cost_of_a_queried_account()
    {
        CostTable usual = Read("bulk-queries").Costs, truth = usual with { Node = usual.Node.With(NodeCost.QueryPerAccount, 500) };
        ReferenceRun[] runs = [Measured(Read("queries"), truth), Measured(Read("grpc-queries"), truth), Measured(Read("alone"), truth)];

        NodeCosts fitted = ReferenceCosts.Of(runs, usual, CancellationToken.None).Table.Node;

        Assert.InRange(fitted.Of(NodeCost.QueryPerAccount), 400, 600);
    }

    [Theory]
    [InlineData(0.6)]
    [InlineData(1.6)]
    public void The_costs_do_not_depend_on_the_speed_that_the_machine_had_in_a_run(double ratio)
    {
        ExperimentDefinition signed = Read("signed");
        CostTable truth = signed.Costs with { VerifySignatureNs = 1.8 * signed.Costs.VerifySignatureNs };
        var speed = new SpeedChange(ratio);
        ReferenceRun run = Measured(signed, speed.On(signed with { Costs = truth }).Costs) with { Speed = speed };

        CostTable fitted = ReferenceCosts.Of([run], signed.Costs, CancellationToken.None).Table;

        Assert.InRange(fitted.VerifySignatureNs / truth.VerifySignatureNs, 0.9, 1.1);
    }

    [Fact]
    public void What_other_threads_take_is_not_charged_to_the_writers()
    {
        CostTable truth = Read("large").Costs;
        ReferenceRun large = Measured(Read("large"), truth);
        ReferenceRun[] runs =
            [Measured(Read("alone"), truth), large with { Nodes = large.Nodes.ToDictionary(n => n.Key, n => Compiling(n.Value)) }];

        NodeCosts fitted = ReferenceCosts.Of(runs, truth, CancellationToken.None).Table.Node;

        // Spread over the 48 MB that each log takes, the time for compiling would be 12 ns per byte.
        Assert.InRange(fitted.Of(NodeCost.WritePerByte), 0, 2 * truth.Node.Of(NodeCost.WritePerByte));

        static NodeUse Compiling(NodeUse node) =>
            node with { InWindow = node.InWindow with { CpuNanoseconds = node.InWindow.CpuNanoseconds + 600_000_000 } };
    }

    [Fact]
    public void What_a_host_takes_for_a_read_is_found_from_an_overload()
    {
        CostTable timed = Read("missed").Costs;
        CostTable truth = timed with { Node = timed.Node.With(NodeCost.HostPerRead, 25e3) };

        var fit = ReferenceCosts.Of([Measured(Read("missed"), truth)], timed, CancellationToken.None);

        Assert.InRange(fit.Table.Node.Of(NodeCost.HostPerRead), 20e3, 30e3);
    }

    [Fact]
    public void Under_overload_the_fit_counts_the_checks_and_the_applying_that_the_live_nodes_did()
    {
        const long Applied = 20_000;
        ExperimentDefinition full = Read("full") with { Duration = Duration.FromSeconds(2) };
        ReferenceRun live = Measured(full, full.Costs);
        live = live with { CommittedTps = Applied / 2.0, Nodes = live.Nodes.ToDictionary(n => n.Key, n => Reporting(n.Value)) };

        var counts = CostCounts.Sum(new PairedRun(live, new CountedRun(full, CancellationToken.None)).Nodes.Select(time => time.Counts));

        Assert.Equal(Applied, counts[CostKey.VerifySignature], tolerance: 1);
        Assert.Equal(live.Nodes.Count * Applied, counts[CostKey.ApplyPerTransaction], tolerance: 1);

        static NodeUse Reporting(NodeUse node) => node with { InWindow = node.InWindow with { Store = new StoreUse(Applied, 0, 0, 0, 0) } };
    }

    [Fact]
    public void All_signature_schemes_get_the_factor_of_the_one_that_ran_live()
    {
        MeasuredCost[] timed = [Cost("verifySignature.ed25519", 40), Cost("verifySignature.ml-dsa-44", 100), Cost("messageConstant", 3)];
        CalibrationResult combined = MachineCalibration.Combined(
            new CalibrationResult(1, new Dictionary<string, double>(), timed), [Cost("verifySignature", 60), Cost("messageConstant", 20)]);
        Assert.Equal(
            [("verifySignature.ed25519", 60), ("verifySignature.ml-dsa-44", 150), ("messageConstant", 20)],
            combined.Costs.Select(c => (c.Key, c.Value)));

        static MeasuredCost Cost(string key, double value) => new(key, value, 0.1, null, "measured", 1);
    }

    [Theory]
    [InlineData(500e6, 9e9, "1500MB of memory, and this process may use 500MB; raise its limit")]
    [InlineData(9e9, 100e6, "4000MB on the disk of data, which has 100MB free; free some space")]
    public void A_machine_without_room_is_refused_with_a_remedy(double memory, double disk, string message) => Assert.Contains(
        message, Assert.Throws<LiveRunException>(() => ReferenceRunner.RequireRoom((long)memory, (long)disk, "data")).Message,
        StringComparison.Ordinal);

    /// <summary>The window is that of a live run, and begins after the first election.</summary>
    private static ExperimentDefinition Read(string name) => ScenarioReader.ReadText(
        ReferenceNetwork.All.Single(n => n.Name == name).Yaml(2), "network.yaml", ["warmup=4s"]).Experiment!;

    /// <summary>A simulation with known costs stands in for a live run.</summary>
    private static ReferenceRun Measured(ExperimentDefinition experiment, CostTable truth)
    {
        (RunResult result, CountedWork start, CountedWork end) =
            SimulationRun.Count(experiment with { Costs = truth }, Identity, CancellationToken.None);
        return new ReferenceRun(
            experiment,
            result.Throughput.CommittedTps,
            result.Finality.P50.GetValueOrDefault(),
            end.Nodes.ToDictionary(n => n.Key, n =>
                new NodeUse(Duration.Zero, Used(start.Nodes[n.Key], truth), Used(n.Value.Since(start.Nodes[n.Key]), truth))),
            end.Driver!.Since(start.Driver!).Busy.Seconds / experiment.Duration.Seconds)
        {
            OutsideCores = end.Hosts.Zip(start.Hosts).Sum(host => host.First.Since(host.Second).Busy.Seconds) / experiment.Duration.Seconds,
        };
    }

    private static bool IsOfWriters(string cost) =>
        cost is "syncCpu" or "coldSync" or "writePerByte" or "checkpointConstant" or "checkpointPerByte" or "storeWritePerAccount";

    private static long Price(IEnumerable<KeyValuePair<string, double>> counts, CostTable costs) =>
        (long)counts.Sum(count => count.Value * CostKey.Named(count.Key).In(costs));

    /// <summary>A live node reports the CPU time of its loop and its writers apart, so its stand-in does too.</summary>
    private static UsageSample Used(WorkCounts work, CostTable truth) => new()
    {
        Runtime = new RuntimeUse(Price(work.OnLoop, truth), 0, 0, Price(work.Elsewhere.Where(count => IsOfWriters(count.Key)), truth)),
        CpuNanoseconds = work.Busy.Nanoseconds,
        ResidentBytes = 0,
        SentBytes = 0,
        ReceivedBytes = 0,
        WrittenBytes = 0,
        DiskBusyNanoseconds = 0,
        Memory = [],
    };
}
