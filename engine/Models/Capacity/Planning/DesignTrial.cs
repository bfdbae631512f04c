using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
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
    /// <summary>Time under load before a fault, or before the window of a written design.</summary>
    public static readonly Duration Warmup = Duration.FromSeconds(2);

    /// <summary>Whether the design reaches the target.</summary>
    public bool IsConfirmed => Failure is null;

    /// <summary>The first run that failed; the run without faults if none did.</summary>
    public RunResult Decisive => Losses.FirstOrDefault(l => l.Failure is not null)?.Result ?? Result;

    /// <summary>The loss that stopped commits longest; null if none was tried.</summary>
    public LossTrial? WorstLoss => Losses.MaxBy(l => l.GapMs);

    /// <summary>The busiest resource of all runs.</summary>
    public Bottleneck Busiest => Losses.Select(l => l.Result).Prepend(Result).Select(run => run.Bottleneck).MaxBy(b => b.Utilisation)!;

    /// <summary>Time without load at the start of its runs.</summary>
    private Duration Quiet { get; init; }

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

    /// <summary>Simulates a design, and the losses that it must survive.</summary>
    /// <param name="runner">Runs the simulations.</param>
    /// <param name="design">The design.</param>
    /// <param name="target">The target.</param>
    /// <param name="rules">Say what it must survive and for how long it must hold. Their deadline cancels the runs.</param>
    /// <exception cref="OperationCanceledException">The runs were cancelled.</exception>
    public static async Task<DesignTrial> RunAsync(IProbeRunner runner, ExperimentDefinition design, PlanTarget target, PlanRules rules)
    {
        DesignTrial whole = await WholeAsync(runner, design, target, rules).ConfigureAwait(false);
        return await whole.WithLossesAsync(runner, target, rules).ConfigureAwait(false);
    }

    /// <summary>The first part of <see cref="RunAsync"/>: the run without faults.</summary>
    public static async Task<DesignTrial> WholeAsync(IProbeRunner runner, ExperimentDefinition design, PlanTarget target, PlanRules rules)
    {
        (Study.Probe probe, SteadyRun run) = await new Trial(runner, target.ServiceLevel)
            .RunAsync(design, target.Tps, design.Seed, rules.Deadline).ConfigureAwait(false);
        string? failure = probe.IsSustained ? null : probe.Reason;
        HorizonVerdict? horizon = failure is not null ? null
            : Horizons.Horizon.Judge(
                run.Experiment, run.Result, rules.Horizon ?? Horizons.Horizon.DefaultFor(design), knees: null, rules.AddedRecordsAtStart);
        // More headroom mends every end but a full disk, which can only be a fixed one.
        if (rules.Horizon is not null && horizon?.Ends.FirstOrDefault(e => e.Limit != HorizonLimit.Disk) is { } end)
            failure = $"after {NumberFormat.Span(end.Seconds)}, {end.Cause}";
        return new DesignTrial(run.Experiment, run.Result, horizon, [], failure) { Quiet = run.Quiet };
    }

    /// <summary>The second part of <see cref="RunAsync"/>, unless the first has failed.</summary>
    public async Task<DesignTrial> WithLossesAsync(IProbeRunner runner, PlanTarget target, PlanRules rules)
    {
        if (!IsConfirmed || rules.Survive is not { } unit)
            return this;
        var runs = new LossRuns(runner, new SteadyRun(Experiment, Result, Quiet), target, unit, rules.Deadline);
        LossTrial[] losses = await runs.LoseEachAsync().ConfigureAwait(false);
        return this with
        {
            Losses = losses,
            Failure = losses.Where(l => l.Failure is not null).Select(l => $"after the loss of {l.Lost}, {l.Failure}").FirstOrDefault(),
        };
    }

    /// <summary>The trial, which also fails if the design does not recover from a restart of its leader at the target.</summary>
    /// <param name="runner">Runs the simulations.</param>
    /// <param name="target">The target.</param>
    /// <param name="highest">The design's highest load, transactions per second; above 0.</param>
    /// <param name="cancellation">Cancels the runs.</param>
    /// <exception cref="OperationCanceledException">The runs were cancelled.</exception>
    public async Task<DesignTrial> WithRestartAsync(IProbeRunner runner, PlanTarget target, double highest, CancellationToken cancellation)
    {
        if (!IsConfirmed || !RestartTrial.Suits(Experiment))
            return this;
        string? failed = await new RestartTrial(runner, target.Conditions, Experiment, highest, new SteadyRun(Experiment, Result, Quiet))
            .FailureAsync(target.Tps, cancellation).ConfigureAwait(false);
        return failed is null ? this : this with { Failure = $"it does not recover from a restart of its leader ({failed})" };
    }
}
