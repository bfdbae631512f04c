using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>Creates the experiments of a rehearsal: the scenario with other loads and faults, as short as possible. Pure.</summary>
/// <param name="pace">Length of the runs.</param>
public sealed class RehearsalLoads(RehearsalPace pace)
{
    /// <summary>Number of transactions in the smoke test.</summary>
    public const int SmokeTransactions = 10_000;

    // The load is spread over the admitting nodes, so some of the last transactions may miss the end.
    private const double SmokeMargin = 1.01;
    private const double QuietRate = 1_000;
    private const double ModerateShare = 0.5;
    private const double ModerateRateMax = 200_000;
    private static readonly Duration SmokeTimeMin = Duration.FromSeconds(4);
    private static readonly Duration SmokeTimeMax = Duration.FromSeconds(60);
    private static readonly Duration Second = Duration.FromSeconds(1);
    private static readonly Duration BenchmarkWindow = Duration.FromSeconds(3);
    private static readonly Duration ShortWindow = Duration.FromSeconds(2);
    private static readonly Duration FailoverWindowMin = Duration.FromSeconds(4);
    private static readonly Duration DrainMin = Duration.FromSeconds(10);

    /// <summary>A light load without faults.</summary>
    public ExperimentDefinition Quiet(ExperimentDefinition scenario) =>
        Steady(scenario, Math.Min(scenario.Workload.PeakRate, QuietRate), pace.Window ?? ShortWindow);

    /// <summary>Half of the rate that the benchmark committed, limited to a maximum. This is a typical load during maintenance.</summary>
    public static double Moderate(RunResult benchmark) =>
        Math.Clamp(Math.Round(benchmark.Throughput.CommittedTps * ModerateShare), 1, ModerateRateMax);

    /// <summary>10,000 transactions within 4 s, or longer if the peak rate of the scenario is lower, followed by no load. This does not
    /// test the speed.</summary>
    public ExperimentDefinition Smoke(ExperimentDefinition scenario)
    {
        Duration settling = pace.Settling(scenario);
        double peak = scenario.Workload.PeakRate;
        var over = Duration.FromSeconds(Math.Clamp(SmokeTransactions / Math.Max(peak, 1), SmokeTimeMin.Seconds, SmokeTimeMax.Seconds));
        double rate = SmokeTransactions * SmokeMargin / over.Seconds;
        return Checked(scenario, new SteadyLoad(rate, Warmup: Duration.Zero, over + Second) { Quiet = settling, Rest = Second });
    }

    /// <summary>The peak load of the scenario without its faults, checked against its thresholds.</summary>
    public ExperimentDefinition Benchmark(ExperimentDefinition scenario) =>
        SteadyLoad.At(scenario, scenario.Workload.PeakRate, scenario.Seed, Duration.Zero, pace.Settling(scenario) * 2,
            pace.Window ?? BenchmarkWindow);

    /// <summary>A moderate load during a crash and restart.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="target">"leader" or the ID of a container.</param>
    /// <param name="rate">Offered transactions per second.</param>
    public ExperimentDefinition Failover(ExperimentDefinition scenario, string target, double rate)
    {
        var window = Duration.Max(FailoverWindowMin, (scenario.Consensus.ElectionTimeoutMax * 10) + Second * 2);
        return Steady(scenario, rate, window) with { Faults = [new CrashFault(CrashAt(scenario), target, Second, null, null)] };
    }

    /// <summary>Time at which <see cref="Failover"/> crashes its target.</summary>
    public Duration CrashAt(ExperimentDefinition scenario) => ChangeAt(scenario);

    /// <summary>A constant load during which a voter may join.</summary>
    /// <param name="scenario">The network after the change.</param>
    /// <param name="rate">Offered transactions per second.</param>
    /// <param name="joins">The voter that joins; null if none does.</param>
    public ExperimentDefinition Growing(ExperimentDefinition scenario, double rate, NodeId? joins) =>
        Changing(scenario, rate, joins is { } node ? [new JoinFault(ChangeAt(scenario), node)] : []);

    /// <summary>A constant load during which a voter leaves.</summary>
    /// <param name="scenario">The network before the change.</param>
    /// <param name="rate">Offered transactions per second.</param>
    /// <param name="leaves">The voter that leaves.</param>
    public ExperimentDefinition Shrinking(ExperimentDefinition scenario, double rate, NodeId leaves) =>
        Changing(scenario, rate, [new LeaveFault(ChangeAt(scenario), leaves.ToString())]);

    /// <summary>A constant load with a change of members. The measurement window includes the change and the usual time after it.</summary>
    private ExperimentDefinition Changing(ExperimentDefinition scenario, double rate, IReadOnlyList<Fault> changes) =>
        Steady(scenario, rate, (pace.Window ?? ShortWindow) + pace.Change) with { Faults = changes };

    private Duration ChangeAt(ExperimentDefinition scenario) => pace.Settling(scenario) + (Second / 2);

    private ExperimentDefinition Steady(ExperimentDefinition scenario, double rate, Duration window)
    {
        Duration settling = pace.Settling(scenario);
        return Checked(scenario, new SteadyLoad(rate, settling, window) { Rise = settling });
    }

    /// <summary>A run that is checked for safety and not against thresholds. Equal gaps make its number of transactions certain.</summary>
    private static ExperimentDefinition Checked(ExperimentDefinition scenario, SteadyLoad load)
    {
        SteadyLoad plain = load with { Drain = Duration.Max(scenario.Drain, DrainMin), Clients = SteadyClients.Plain };
        return plain.On(scenario with
        {
            Thresholds = [],
            SafetyChecks = true,
            Workload = scenario.Workload with { Arrival = ArrivalProcess.Constant },
        });
    }
}
