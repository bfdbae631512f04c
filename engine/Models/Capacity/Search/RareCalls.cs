using Aurigraph.Applications.Mixes;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>The calls of a mix that a short window may miss, although they take a noticeable part of a core. While one runs, queries wait
/// and a backlog builds up. So a run that meets too few of them makes a design look better than it is.</summary>
internal static class RareCalls
{
    /// <summary>The usual window of 2,000 transactions holds ten calls of a kind with this share.</summary>
    private const double ShareMax = 0.005;

    /// <summary>The share of its queries that a probe may lose. A kind that runs for less of the time cannot delay more of them.</summary>
    private const double QueriesLostMax = LoadShares.RefusedMax;

    /// <summary>A node that is further behind refuses queries.</summary>
    private const double LagSecondsMax = 1;

    /// <summary>A guess: a larger factor would come from other delays than the backlog of a call.</summary>
    private const double BacklogFactorMax = 3;

    private const double BacklogFactorStep = 1.05;

    /// <summary>Seconds that a run needs to meet enough calls of each such kind; 0 without such a kind.</summary>
    /// <param name="experiment">Has the mix.</param>
    /// <param name="tps">The mean rate of the run, transactions per second; above 0.</param>
    public static double SecondsToSee(ExperimentDefinition experiment, double tps) =>
        KindsOf(experiment, tps).Select(kind => LongCalls.SecondsToMeet(tps * kind.Share)).DefaultIfEmpty().Max();

    /// <summary>Why the calls alone break a limit on finality in the long run, even if the window held none; null if they do not. A
    /// transaction that waits for one also takes the usual time.</summary>
    public static string? CertainFailure(ExperimentDefinition experiment, RunResult result, PlanTarget target)
    {
        Workload load = experiment.Workload;
        double unevenness = load.Trace is { } trace ? trace.Average(value => value * value) / Math.Pow(trace.Average(), 2) : 1;
        var calls = LongCalls.Of(experiment, load.PeakRate * unevenness);
        double usual = (result.Finality.P50 ?? 0) / 1e3;
        return target.FinalityLimits.Where(limit => calls.Wait(limit.Share) > Math.Max(usual, limit.Seconds - usual))
            .Select(limit => $"{limit.Expression} fails: {calls.Explain(limit.Share)}").FirstOrDefault();
    }

    /// <summary>Why a longer run would probably fail, although this one has passed; null if it would not. A run may meet few calls by luck,
    /// and calls meet each other too seldom for any run to show how often. So a <see cref="CallQueue"/> judges both.</summary>
    public static string? HiddenFailure(ExperimentDefinition experiment, RunResult result, PlanTarget target)
    {
        TransactionKind[] kinds = [.. KindsOf(experiment, target.Tps)];
        if (kinds.MaxBy(kind => kind.CpuNs) is not { } longest || result.Finality.P50 / 1e3 is not { } usual)
            return null;
        // Queries fail in clusters when calls meet, and the next cluster may be ten times as large as any that this run has seen.
        if (result.Queries?.AnsweredShare < 1)
            return $"some queries failed, and calls of the kind `{longest.Name}` may make many more fail in a longer run";
        CallQueue queue = QueueOf(experiment, result, kinds, target.Tps, usual);
        string cause = $"in a longer run, behind calls of the kind `{longest.Name}`";
        foreach ((double share, double seconds, string expression) in target.FinalityLimits)
        {
            if (queue.ShareHeldUp(Math.Max(0, seconds - usual), executions: 1) > 1 - share)
                return $"{expression} would fail {cause}";
        }
        if (result.Queries?.Staleness.P50 / 1e3 is not { } usualLag)
            return null;
        // A business node gets an entry only after a validator has executed it.
        int executions = experiment.Workload.SubmitTo == NodeRole.Validator ? 1 : 2;
        double lagLeft = Math.Max(0, (LagSecondsMax * experiment.Live.Slowdown) - usualLag);
        return queue.ShareHeldUp(lagLeft, executions) > QueriesLostMax ? $"too many queries would fail {cause}" : null;
    }

    /// <summary>The queue that matches a run whose median finality is <paramref name="usual"/> seconds. A busy node needs time to work off
    /// the backlog of a call, which has the same effect as more frequent calls. So the rate of the queue rises until it holds up as many
    /// transactions as the calls of the run did.</summary>
    private static CallQueue QueueOf(ExperimentDefinition experiment, RunResult result, TransactionKind[] kinds, double tps, double usual)
    {
        // A call that shares its core takes longer than its CPU time.
        double Seconds(TransactionKind kind) => Math.Max(kind.CpuNs / 1e9, (FinalityOf(kind, result)?.P50 / 1e3 ?? 0) - usual);
        CallQueue At(double factor) => new(experiment.Workload, factor * tps, [.. kinds.Select(kind => (kind.Share, Seconds(kind)))]);
        double met = kinds.Sum(kind => (FinalityOf(kind, result)?.Count ?? 0) * Seconds(kind));
        double expected = kinds.Sum(kind => kind.Share * result.Finality.Count * Seconds(kind));
        double noticeable = kinds.Max(Seconds) / 2;
        // The wait for a batch would hide a shorter delay.
        if (met == 0 || noticeable < experiment.Batching.MaxDelay.Seconds)
            return At(1);
        double heldUp = SlowShare.Of(result.FinalityCurve, 1e3 * (usual + noticeable)), backlog = 1;
        while (backlog < BacklogFactorMax && At(backlog * met / expected).ShareHeldUp(noticeable, executions: 1) < heldUp)
            backlog *= BacklogFactorStep;
        return At(backlog);
    }

    private static Distribution? FinalityOf(TransactionKind kind, RunResult result) =>
        result.Kinds.FirstOrDefault(figures => figures.Name == kind.Name)?.Finality;

    private static IEnumerable<TransactionKind> KindsOf(ExperimentDefinition experiment, double tps) =>
        (experiment.Workload.Mix?.Kinds ?? [])
            .Where(kind => kind.Share < ShareMax && tps * kind.Share * kind.CpuNs / 1e9 >= QueriesLostMax);
}
