using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.SteadyStates;

/// <summary>How long a probe runs. Its window grows from look to look, until the verdict is clear.</summary>
/// <param name="Warmup">Time under load before the window.</param>
/// <param name="FirstLook">The shortest window in which a load can fail.</param>
/// <param name="Least">The shortest window in which a load can pass; at least <paramref name="FirstLook"/>.</param>
/// <param name="Most">The longest window; at least <paramref name="Least"/>. A verdict that is still doubtful then stands.</param>
public sealed record ProbeLength(Duration Warmup, Duration FirstLook, Duration Least, Duration Most)
{
    /// <summary>A network forgets its start within this many times its finality.</summary>
    private const double WarmupFinalities = 5;

    /// <summary>Commits come in steps of up to one finality, or of one long call. This many steps give their slope to 1 %.</summary>
    private const double Steps = 10;

    /// <summary>A guess: a pause or a whole checkpoint cannot pass for an overload in a window of this many seconds.</summary>
    private const double StallSeconds = 4;

    // A probe that may grow long takes its samples far apart. Its warm-up and its first window still need this many for a trend.
    private const double WarmupSamples = 15;
    private const double LookSamples = 40;

    /// <summary>A search takes the throughput of a failed load for the knee. This many transactions give it to about 1 %.</summary>
    private const double LookTransactions = 10_000;

    /// <summary>Only rare calls and the period of a load make a window longer than this many seconds.</summary>
    private const double SecondsMax = 60;

    private static readonly Duration Second = Duration.FromSeconds(1);

    /// <summary>The longest time between two samples. A probe that may last for hours is also judged after its first minute.</summary>
    public static Duration StepMax => Second;

    /// <summary>The time after which the load repeats; null if it is even. Every window has whole periods.</summary>
    public Duration? Period { get; init; }

    /// <summary>The calls that make bad answers come in clusters; null if there are none, or if the probe takes no care of them.</summary>
    public RareCalls? Calls { get; init; }

    /// <summary>The length that a design needs at a load.</summary>
    /// <param name="design">The design.</param>
    /// <param name="target">The load and the service level.</param>
    /// <param name="care">How sure the verdict must be.</param>
    public static ProbeLength Of(ExperimentDefinition design, PlanTarget target, ProbeCare care)
    {
        ArgumentNullException.ThrowIfNull(design);
        ArgumentNullException.ThrowIfNull(target);
        ArgumentNullException.ThrowIfNull(care);
        double finality = LatencyFloor.WithAnyLeader(design, target.Tps).Finality(0.95);
        double longestCall = design.Workload.Mix?.Kinds.Max(kind => kind.CpuNs) / 1e9 ?? 0;
        double cold = design.StartsCold ? design.Warmup.Seconds : 0;
        double stall = design.Pauses is not null || ToMeetCheckpoints(design, target.Tps) > 0 ? StallSeconds : 0;
        var met = RareCalls.Of(design, target);
        RareCalls? judged = care.JudgesRareCalls ? met : null;
        double sample = Math.Min(judged?.SecondsToGiveUp / SteadinessSeries.SamplesMax ?? 0, StepMax.Seconds);
        Duration warmup = Whole(care.Seconds / 4, WarmupFinalities * finality, cold, WarmupSamples * sample);
        double forThroughput = Math.Min(Math.Min(care.Seconds, ProbeCare.Usual.Seconds), LookTransactions / target.Tps);
        Duration firstLook = LoadPeriods.Whole(
            design.Workload, Whole(Steps * finality, Steps * longestCall, stall, LookSamples * sample, forThroughput));
        Duration plain = Whole(care.Seconds, care.Transactions / target.Tps, ForCheckpoints(design, target.Tps).Seconds);
        Duration least = LoadPeriods.Whole(design.Workload, Duration.Max(firstLook, plain));
        var forCalls = Duration.FromSeconds(judged?.SecondsToPass ?? met?.SecondsToMeet ?? 0);
        if (care.AwaitsRareEvents)
            least = LoadPeriods.WholeCycles(design, Duration.Max(least, forCalls));
        Duration most = least.Seconds > SecondsMax ? least
            : Duration.Max(least * care.Patience, Whole(Steps * care.Transactions / target.Tps));
        most = LoadPeriods.Whole(design.Workload, Duration.Max(most, Duration.FromSeconds(judged?.SecondsToGiveUp ?? 0)));
        return new(warmup, firstLook, least, most) { Period = LoadPeriods.Of(design.Workload), Calls = judged };
    }

    /// <summary>Returns an experiment with the window that its run really had.</summary>
    public static ExperimentDefinition AsRun(ExperimentDefinition experiment, RunResult result) =>
        result.Steadiness?.WindowSeconds is > 0 and double seconds ? experiment with { Duration = Duration.FromSeconds(seconds) }
            : experiment;

    /// <summary>The windows at which the run is judged. Each is about half again as long as the one before.</summary>
    public IEnumerable<Duration> Looks()
    {
        Duration unit = Period ?? Second;
        for (Duration window = FirstLook; window < Most;)
        {
            yield return window;
            Duration next = window + (unit * (long)Math.Ceiling(window.Seconds / 2 / unit.Seconds));
            window = window < Least ? Duration.Min(next, Least) : next;
        }
    }

    /// <summary>A run that is shorter than the interval of whole checkpoints would write none. Checkpoints of changes that outlast their
    /// interval grow, and large write buffers hide for a while that they never catch up, so the run has time to fill them twice.</summary>
    internal static Duration ForCheckpoints(ExperimentDefinition design, double tps)
    {
        Duration interval = StoreModel.CheckpointInterval;
        double filling = design.Deployment.Containers.Select(c => StoreModel.Of(design, c))
            .Where(store => store.HasStore && store.CheckpointNs(design.Costs.Node, tps * interval.Seconds) > interval.Nanoseconds)
            .Select(store => 2 * store.CheckpointTransactionsMax / tps).DefaultIfEmpty().Max();
        return Whole(2 * filling, ToMeetCheckpoints(design, tps));
    }

    /// <summary>The seconds in which a run meets a whole checkpoint, or two checkpoints with changed records: the first has only the
    /// changes since the load began. A checkpoint that is a single write disturbs nothing, and does not count.</summary>
    internal static double ToMeetCheckpoints(ExperimentDefinition design, double tps) => design.Deployment.Containers.Max(container =>
    {
        if (WholeCheckpoint.Of(design, container) is not { Interval.Seconds: var interval } whole)
            return 0;
        var store = StoreModel.Of(design, container);
        double period = Math.Min(interval, store.CheckpointTransactionsMax / tps);
        double forRecords = period * tps * store.StateBytesPerTransaction > WholeCheckpoint.PieceBytes ? 2 * period : 0;
        return Math.Max(forRecords, whole.Bytes > WholeCheckpoint.PieceBytes ? interval : 0);
    });

    /// <summary>The longest of some times, in whole seconds.</summary>
    private static Duration Whole(params double[] seconds) => Duration.FromSeconds(Math.Clamp(Math.Ceiling(seconds.Max()), 1, SecondsMax));
}

/// <summary>How much a probe must have seen before a load passes.</summary>
/// <param name="Seconds">The shortest window, seconds.</param>
/// <param name="Transactions">The fewest transactions in the window.</param>
/// <param name="Patience">A doubtful window grows to this many times the shortest; at least 1.</param>
/// <param name="AwaitsRareEvents">Whether the window waits for rare calls, and for a checkpoint to meet a peak of the load.</param>
public sealed record ProbeCare(double Seconds, double Transactions, long Patience, bool AwaitsRareEvents)
{
    /// <summary>Whether a load with rare calls passes only if its limits hold beyond chance. That can take a long window.</summary>
    public bool JudgesRareCalls { get; init; } = AwaitsRareEvents;

    /// <summary>For ranking designs, and for loads far from the knee. It may be optimistic.</summary>
    public static ProbeCare Rough { get; } = new(1, 200, 4, AwaitsRareEvents: false);

    /// <summary>For every load that a study states.</summary>
    public static ProbeCare Usual { get; } = new(4, 2_000, 3, AwaitsRareEvents: true);

    /// <summary>For the knee of a thorough study.</summary>
    public static ProbeCare Thorough { get; } = new(16, 8_000, 3, AwaitsRareEvents: true);
}
