using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>The simulations of a design at its target.</summary>
/// <param name="Experiment">The steady load without faults.</param>
/// <param name="Result">Its run.</param>
/// <param name="Horizon">How long that load holds; null if the run did not carry it.</param>
/// <param name="Losses">One run for each kind of loss that the design must survive; empty if the first run failed.</param>
/// <param name="Failure">Why the design does not reach the target; null if it does.</param>
public sealed record DesignTrial(
    ExperimentDefinition Experiment, RunResult Result, HorizonVerdict? Horizon, IReadOnlyList<LossTrial> Losses, string? Failure)
{
    /// <summary>Time under load before a window.</summary>
    public static readonly Duration Warmup = Duration.FromSeconds(2);

    private static readonly Duration Window = Duration.FromSeconds(5);

    /// <summary>A backlog that grows by less than this share of the load need not have settled.</summary>
    private const double Slack = 0.002;

    private const ulong SlowRecoverySeeds = 4;

    /// <summary>Whether the design reaches the target.</summary>
    public bool IsConfirmed => Failure is null;

    /// <summary>The first run that failed; the run without faults if none did.</summary>
    public RunResult Decisive => Losses.FirstOrDefault(l => l.Failure is not null)?.Result ?? Result;

    /// <summary>The loss that stopped commits longest; null if none was tried.</summary>
    public LossTrial? WorstLoss => Losses.MaxBy(l => l.GapMs);

    /// <summary>The busiest resource of all runs.</summary>
    public Bottleneck Busiest => Losses.Select(l => l.Result).Prepend(Result).Select(run => run.Bottleneck).MaxBy(b => b.Utilisation)!;

    /// <summary>The trial, which also fails if a run has used more than a share of a resource.</summary>
    public DesignTrial Within(double share)
    {
        if (!IsConfirmed || Busiest.Utilisation <= share)
            return this;
        string failure = $"a resource is more than {NumberFormat.Percent(share)} busy";
        return this with
        {
            Failure = failure,
            Losses = [.. Losses.Select(loss => loss.Result.Bottleneck == Busiest ? loss with { Failure = failure } : loss)],
        };
    }

    /// <summary>Simulates a design.</summary>
    /// <param name="runner">Runs the simulations.</param>
    /// <param name="design">The design.</param>
    /// <param name="target">The target.</param>
    /// <param name="rules">Say what it must survive and for how long it must hold. Their deadline cancels the runs.</param>
    /// <exception cref="OperationCanceledException">The runs were cancelled.</exception>
    public static async Task<DesignTrial> RunAsync(IProbeRunner runner, ExperimentDefinition design, PlanTarget target, PlanRules rules)
    {
        CancellationToken cancellation = rules.Deadline;
        var steady = new SteadyRunner(runner, EarlyEnd.Hopeless);
        Task<SteadyRun> Run(Duration warmup, Duration window) =>
            steady.RunAsync(design, target.Tps, design.Seed, warmup, window, target.Thresholds(window), cancellation);
        Duration first = FirstWindow(design, target.Tps);
        SteadyRun run = await Run(Warmup, first).ConfigureAwait(false);
        if (SteadyState.Judge(run.Experiment, run.Result, Slack) is { IsDoubtful: true } or { Outcome: SteadyOutcome.Unsettled })
            run = await Run(Warmup * 2L, first + (Window * 2L)).ConfigureAwait(false);
        string? failure = FailureOf(run.Experiment, run.Result);
        HorizonVerdict? horizon = failure is not null ? null
            : Horizons.Horizon.Judge(run.Experiment, run.Result, rules.Horizon ?? Horizons.Horizon.Default);
        // More headroom mends every end but a full disk, which can only be a fixed one.
        if (rules.Horizon is not null && horizon?.Ends.FirstOrDefault(e => e.Limit != HorizonLimit.Disk) is { } end)
            failure = $"after {NumberFormat.Span(end.Seconds)}, {end.Cause}";
        if (failure is not null || rules.Survive is not { } unit)
            return new DesignTrial(run.Experiment, run.Result, horizon, [], failure);
        LossTrial[] losses = await LoseEachAsync(runner, run, target, unit, cancellation).ConfigureAwait(false);
        return new DesignTrial(run.Experiment, run.Result, horizon, losses,
            losses.Where(l => l.Failure is not null).Select(l => $"after the loss of {l.Lost}, {l.Failure}").FirstOrDefault());
    }

    /// <summary>A run that is shorter than the interval of whole checkpoints would write none. Checkpoints of changes that outlast their
    /// interval grow, and large write buffers hide for a while that they never catch up, so the run has time to fill them twice.</summary>
    internal static Duration FirstWindow(ExperimentDefinition design, double tps)
    {
        Duration interval = StoreModel.CheckpointInterval;
        double filling = design.Deployment.Containers.Select(c => StoreModel.Of(design, c))
            .Where(store => store.HasStore && store.CheckpointNs(design.Costs.Node, tps * interval.Seconds) > interval.Nanoseconds)
            .Select(store => 2 * store.CheckpointTransactionsMax / tps).DefaultIfEmpty().Max();
        double seconds = Math.Max(2 * filling, design.Storage.CheckpointInterval?.Seconds ?? 0);
        return Duration.FromSeconds(Math.Clamp(Math.Ceiling(seconds), Window.Seconds, 60));
    }

    private static string? FailureOf(ExperimentDefinition experiment, RunResult result) =>
        result.Containers.FirstOrDefault(c => c.MemoryKills > 0) is { } killed ? $"{killed.Id} ran out of memory"
        : SteadyState.Judge(experiment, result, Slack) is { Outcome: not SteadyOutcome.Sustained } verdict ? verdict.Reason : null;

    /// <summary>The unit of the leader, and one of each kind among the others that vote or admit.</summary>
    private static IEnumerable<string> Victims(SteadyRun run, LossUnit unit)
    {
        NodeId leader = run.Result.Leaders.Last(l => l.StartMs <= (run.Quiet + Warmup).Milliseconds || l == run.Result.Leaders[0]).Leader;
        IGrouping<string, NodeId> leading = Tolerance.Units(run.Experiment, unit).First(u => u.Contains(leader));
        return Tolerance.Kinds(Tolerance.Without(run.Experiment, leading), unit).Select(u => u.Key).Prepend(leading.Key);
    }

    /// <summary>A design with little headroom needs long to work off its backlog, so it gets a second, longer chance. Whether it then
    /// recovers at all can depend on the instant of the loss, so it must also do so with other seeds.</summary>
    private static async Task<LossTrial[]> LoseEachAsync(
        IProbeRunner runner, SteadyRun whole, PlanTarget target, LossUnit unit, CancellationToken cancellation)
    {
        var recovery = Duration.FromSeconds(Math.Ceiling(4 + (6 * whole.Experiment.Consensus.ElectionTimeoutMax.Seconds)));
        Task<LossTrial[]> Lose(IEnumerable<string> victims, Duration time, ulong seedOffset)
        {
            SteadyRun seeded = whole with { Experiment = whole.Experiment with { Seed = whole.Experiment.Seed + seedOffset } };
            return Task.WhenAll(victims.Select(victim => LoseAsync(runner, seeded, target, victim, time, cancellation)));
        }
        LossTrial[] first = await Lose(Victims(whole, unit), recovery, 0).ConfigureAwait(false);
        string[] slow = [.. first.Where(l => l.Failure is not null).Select(l => l.Lost)];
        if (slow.Length == 0 || first.Any(l => l.CommittedTps < LoadShares.CarriedByPlan * target.Tps && l.Failure is not null))
            return first;
        List<LossTrial> longer = [.. first.Where(l => l.Failure is null)];
        for (ulong seedOffset = 0; seedOffset < SlowRecoverySeeds && longer.TrueForAll(l => l.Failure is null); seedOffset++)
            longer.AddRange(await Lose(slow, recovery * 3L, seedOffset).ConfigureAwait(false));
        return [.. longer];
    }

    /// <summary>The unit stays down.</summary>
    private static async Task<LossTrial> LoseAsync(
        IProbeRunner runner, SteadyRun whole, PlanTarget target, string victim, Duration recovery, CancellationToken cancellation)
    {
        ExperimentDefinition design = whole.Experiment;
        Duration at = whole.Quiet + Warmup;
        ExperimentDefinition experiment = SteadyLoad.At(design, target.Tps, design.Seed, whole.Quiet, Warmup, recovery + Window) with
        {
            Warmup = at + recovery,
            Duration = Window,
            Faults = [new CrashFault(at, victim, null, null, null)],
            Thresholds = target.Thresholds(Window),
        };
        RunResult result = await runner.RunAsync(experiment, cancellation).ConfigureAwait(false);
        double gap = result.Standstills.Where(s => s.EndMs > at.Milliseconds).Select(s => s.EndMs - s.StartMs).DefaultIfEmpty().Max();
        return new LossTrial(victim, gap, recovery, result, FailureOf(experiment, result));
    }
}

/// <summary>A run in which a part of a design was lost for good.</summary>
/// <param name="Lost">Name of the node, container or host.</param>
/// <param name="GapMs">The longest time in which work waited and nothing was committed, milliseconds; 0 if commits did not stop.</param>
/// <param name="Recovery">The time from the loss to the window that was judged.</param>
/// <param name="Result">The run.</param>
/// <param name="Failure">Why the target was not reached after the recovery; null if it was.</param>
public sealed record LossTrial(string Lost, double GapMs, Duration Recovery, RunResult Result, string? Failure)
{
    /// <summary>Transactions per second after the recovery.</summary>
    public double CommittedTps => Result.Throughput.CommittedTps;

    /// <summary>Transactions that were refused or never acknowledged, which clients must send again.</summary>
    public long Unanswered => Result.Throughput.Rejected + Result.Throughput.Abandoned;
}
