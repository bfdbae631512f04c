using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Tests whether a design recovers from the restart of its leader. Close to the knee, commits go on, but nothing is left for
/// working off the backlog, so nodes can stay behind for good.</summary>
/// <param name="runner">Runs the simulations.</param>
/// <param name="serviceLevel">The conditions that must hold again after the recovery.</param>
/// <param name="design">The design.</param>
/// <param name="highest">Its highest load, transactions per second; above 0.</param>
/// <param name="undisturbed">One of its runs without faults, which shows how far nodes lag anyway.</param>
internal sealed class RestartTrial(
    IProbeRunner runner, IReadOnlyList<Threshold> serviceLevel, ExperimentDefinition design, double highest, SteadyRun undisturbed)
{
    private const double RecoverySecondsMax = 20;

    /// <summary>A guess at the time that a node takes to start and to reconnect, before it catches up.</summary>
    private const double StartSeconds = 2;

    private static readonly double[] Shares = [1, 0.9, 0.75, 0.5];
    private static readonly Duration Outage = Duration.FromSeconds(3);

    /// <summary>The trial waits no longer for a checkpoint, so it is optimistic for longer intervals.</summary>
    private static readonly Duration ReplayMax = Duration.FromSeconds(60);

    /// <summary>How far back a node may have to replay its log when it starts, which is to its last whole checkpoint. Records bring
    /// checkpoints forward, and leave little to replay.</summary>
    private Duration Replayed =>
        design.Storage is { WritesWholeCheckpoints: true, CheckpointInterval: { } interval } && !design.RecordLimits().HasRecords
            ? Duration.Min(interval, ReplayMax) : Duration.Zero;

    /// <summary>Whether a restart says anything about a design. Without syncs, it loses data by the user's choice.</summary>
    public static bool Suits(ExperimentDefinition design) => design.Storage.Sync != SyncMode.None;

    /// <summary>The condition under which all nodes count as caught up: a lag of under a second, or under twice the lag of a run without
    /// faults.</summary>
    /// <param name="undisturbed">That run.</param>
    /// <param name="percentile">The percentile of the lag to limit, <c>p50</c> or <c>p95</c>.</param>
    public static Threshold CaughtUp(RunResult undisturbed, string percentile)
    {
        double usualMs = undisturbed.Nodes.Select(node => node.LagMs.P95 ?? 0).DefaultIfEmpty().Max();
        double seconds = Math.Max(1, Math.Ceiling(2 * usualMs / 1_000));
        string metric = $"node.lagMs.{percentile}.max";
        return new Threshold(FormattableString.Invariant($"{metric} < {seconds}s"), metric, "<", 1_000 * seconds);
    }

    /// <summary>The highest of 100, 90, 75 and 50 % of a sustained load that recovers, transactions per second; 0 if none does.</summary>
    /// <remarks>A failure takes the longest run. So the trials begin with a load that would recover quickly from the outage alone, and go
    /// up or down from there.</remarks>
    public async Task<double> LoadAsync(double tps, CancellationToken cancellation)
    {
        Load[] loads = [.. Shares.Select(share => new Load(share < 1 ? SteadyLoad.RoundedDown(share * tps) : tps))];
        int first = Math.Min(loads.Length - 1, loads.Count(load => QuickRecovery(load.Tps, Outage) is null));
        var choice = new Choice<Load>(loads.Length);
        IEnumerable<Load> ranking = loads[first..].TakeWhile(_ => choice.Best is null)
            .Concat(loads[..first].Reverse().TakeWhile(_ => choice.Failed.Count == 0));
        Load? best = await choice
            .MakeAsync(ranking, async load => (load, await FailureAsync(load.Tps, cancellation).ConfigureAwait(false) is null))
            .ConfigureAwait(false);
        return best?.Tps ?? 0;
    }

    /// <summary>Why a load in transactions per second is still not sustained 20 s after the restart; null if it is.</summary>
    /// <remarks>A design with much room is judged earlier, which saves time. If it fails then, it gets the whole 20 s.</remarks>
    public async Task<string?> FailureAsync(double tps, CancellationToken cancellation)
    {
        if (QuickRecovery(tps, Outage + Replayed) is { } expected
            && await FailureAfterAsync(expected, tps, cancellation).ConfigureAwait(false) is null)
            return null;
        return await FailureAfterAsync(RecoverySecondsMax, tps, cancellation).ConfigureAwait(false);
    }

    /// <summary>The seconds in which the spare capacity makes up for the time that a node has missed; null if that is over half of
    /// the time allowed.</summary>
    private double? QuickRecovery(double tps, Duration missed)
    {
        double catchingUp = tps < highest ? missed.Seconds * tps / (highest - tps) : double.PositiveInfinity;
        double expected = Math.Ceiling(StartSeconds + catchingUp);
        return 2 * expected <= RecoverySecondsMax ? expected : null;
    }

    /// <summary>Counts of events, such as elections and rejections, include the outage itself.</summary>
    private static bool IsOfWindow(Threshold condition) =>
        condition.Metric.Contains("finality", StringComparison.Ordinal) || condition.Metric.Contains("latency", StringComparison.Ordinal);

    private async Task<string?> FailureAfterAsync(double seconds, double tps, CancellationToken cancellation)
    {
        // The load starts with one checkpoint, and the leader crashes just before the next, when it has most to replay.
        Duration replayed = Replayed;
        Duration quiet =
            replayed == Duration.Zero ? undisturbed.Quiet : replayed * (long)Math.Ceiling(undisturbed.Quiet.Seconds / replayed.Seconds);
        var restart = new CrashFault(quiet + Duration.Max(replayed, DesignTrial.Warmup), Fault.Leader, Outage, null, null);
        var trial = new Trial(runner, [.. serviceLevel.Where(IsOfWindow), CaughtUp(undisturbed.Result, "p95")]);
        return (await trial.ThroughAsync(design, tps, new Crash(quiet, restart, Duration.FromSeconds(seconds)), cancellation)
            .ConfigureAwait(false)).Failure;
    }

    private sealed record Load(double Tps);
}
