using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Reports.Workloads;

namespace Aurigraph.Reports.Judgement;

/// <summary>Judges a run. <see cref="Verdict"/> puts the judgement into words.</summary>
internal static class RunJudgement
{
    /// <summary>Resources with a lower utilisation say nothing about the next bottleneck.</summary>
    private const double UtilisationMin = 0.1;

    /// <summary>If nothing became final in less time than this, the first transactions may still have been in flight.</summary>
    private const double MeasuredSecondsMin = 1;

    /// <summary>The most serious finding.</summary>
    public static RunFinding Finding(RunResult result) => result switch
    {
        { Safety.Violations.Count: > 0 } => RunFinding.Violation,
        { MemoryShortages.Count: > 0 } => RunFinding.DoesNotFit,
        _ when Kills(result) > 0 => RunFinding.Killed,
        { Throughput: { OfferedTps: <= 0, Submitted: 0 } } => RunFinding.NoLoad,
        { Finality.Count: 0, Throughput.CommittedTps: <= 0 } => RunFinding.NothingCommitted,
        _ when Saturated(result) => RunFinding.Saturated,
        { Finality.Count: 0 } => RunFinding.NothingFinal,
        _ when NodesBehind.Of(result) is not null => RunFinding.NodesBehind,
        _ when !AnswersQueries(result) => RunFinding.QueriesUnanswered,
        _ => RunFinding.Committed,
    };

    /// <summary>Whether a complete run carried its load on all nodes without a violation, and met all thresholds.</summary>
    public static bool Holds(RunResult result) =>
        ThresholdEvaluator.ExitCode(result) == 0 && IsCarried(result) && !result.Partial && NodesBehind.Of(result) is null;

    /// <summary>Whether clearly less was committed than offered, and not only because the window ended.</summary>
    public static bool Saturated(RunResult result) => CommittedLess(result.Throughput.ForClients()) && !KeptUp(result);

    /// <summary>Whether clearly less was committed in the window than was offered in it.</summary>
    public static bool CommittedLess(Throughput t) => t.OfferedTps > 0 && t.CommittedTps < Findings.CarriedShare * t.OfferedTps;

    /// <summary>Whether everything due in the window became final, the last transactions as fast as the others. If a queue had grown, the
    /// slowest would have waited for the missing share of the window, beyond the wait for a batch.</summary>
    private static bool KeptUp(RunResult result)
    {
        (Throughput t, Distribution finality) = (result.Throughput, result.Finality);
        return t is { Rejected: 0, Abandoned: 0, Retries: 0 } && finality is { Unfinished: 0, P50: { } half, Max: { } max }
            && max - Math.Max(half + BatchWaitMs(result.Batches.ClosedBy.Waiting, result.Phases.Batching.P95), FirstWaitMs(result))
                <= (1 - Findings.CarriedShare) / 2 * (finality.Count / t.OfferedTps * 1e3);
    }

    /// <summary>How long transactions waited for their batch; 0 if batches waited for earlier ones, because that is a queue.</summary>
    internal static double BatchWaitMs(double closedByWaiting, double? batchingP95) => closedByWaiting > 0 ? 0 : batchingP95 ?? 0;

    /// <summary>How long the first transactions of the window waited for the first leader; 0 if a warm-up covered that time. If none
    /// waited longer, no queue grew.</summary>
    private static double FirstWaitMs(RunResult result) =>
        result is { Faults: [], Throughput.CommittedTps: > 0, Elections: [var election, ..], Standstills: [var first, ..] }
        && first.StartMs <= election.EndMs ? Math.Min(first.EndMs - first.StartMs, result.Consensus.LongestStandstillMs) : 0;

    /// <summary>Whether the load was carried, regardless of thresholds: committed as fast as offered, and final in the end.</summary>
    public static bool IsCarried(RunResult result) => !Saturated(result) && result.MemoryShortages.Count == 0 && Kills(result) == 0
        && result.Finality.Unfinished <= (1 - Findings.CarriedShare) * (result.Finality.Count + result.Finality.Unfinished)
        && AnswersQueries(result);

    /// <summary>The ceiling that a simulation has exceeded only because it was short; null if there is none. Real processes have the
    /// costs of their machine, which the ceilings do not know.</summary>
    public static ExceededCeiling? Exceeded(RunResult result, ExperimentDefinition experiment) =>
        result.Mode != "live" && Finding(result) == RunFinding.Committed && IsCarried(result)
        && Math.Min(result.Throughput.CommittedTps, result.Throughput.OfferedTps) is > 0 and double tps
            ? ExceededCeiling.NowOrSoon(experiment, tps) : null;

    /// <summary>Why a load that was committed does not count as sustained by the judgement of a capacity study; null if it does. That
    /// judgement needs an undisturbed window with an open load.</summary>
    public static SteadyVerdict? Objection(RunResult result, ExperimentDefinition experiment)
    {
        bool isUndisturbed = result is { Partial: false, Faults: [], Steadiness.InFlight.Count: > 0 }
            && experiment.Workload.Closed is null && ShortWarmup.Of(result, experiment) is null;
        return isUndisturbed && Finding(result) == RunFinding.Committed && IsCarried(result)
            && SteadyState.Judge(experiment, result) is { Outcome: not SteadyOutcome.Sustained } verdict ? verdict : null;
    }

    /// <summary>Whether the nodes kept up with the queries, if there are any.</summary>
    public static bool AnswersQueries(RunResult result) => result.Queries?.Reaches(LoadShares.Carried) ?? true;

    /// <summary>Whether a smaller share of the queries was answered than was committed of the transactions, and nothing worse
    /// happened.</summary>
    public static bool QueriesFailMost(RunResult result)
    {
        Throughput t = result.Throughput.ForClients();
        return result.Queries is { } queries && !AnswersQueries(result) && Finding(result) switch
        {
            RunFinding.QueriesUnanswered => true,
            RunFinding.Saturated or RunFinding.NodesBehind => QueryWords.RateShare(queries) < t.CommittedTps / t.OfferedTps,
            _ => false,
        };
    }

    /// <summary>Whether the verdict is that the load was not carried. A scale model does not judge the plan.</summary>
    public static bool FailsPlan(RunResult result) =>
        !IsCarried(result) && !IsBroken(result) && !result.Partial && result.Slowdown == 1;

    /// <summary>Whether a load was not carried mainly because the first leader came after the warm-up.</summary>
    public static bool WaitedForLeader(RunResult result, ExperimentDefinition experiment) =>
        !IsCarried(result) && !IsBroken(result) && ShortWarmup.Of(result, experiment)?.Explains(result.Throughput) == true;

    /// <summary>Whether more was committed in the window than was offered in it.</summary>
    public static bool HasEarlier(Throughput t) => t.OfferedTps > 0 && t.CommittedTps > t.OfferedTps / Findings.CarriedShare;

    /// <summary>Whether the run was stopped so early that its figures say nothing about the system.</summary>
    public static bool IsUnmeasured(RunResult result, ExperimentDefinition experiment) => result.Partial && !IsBroken(result)
        && result.Finality.Count == 0 && ResultCompletion.ObservedSeconds(result, experiment) < MeasuredSecondsMin;

    /// <summary>Whether the busiest resource is the one that more load would saturate.</summary>
    public static bool HasNextBottleneck(RunResult result) =>
        result.MemoryShortages.Count == 0 && !Saturated(result) && result.Throughput.OfferedTps > 0
        && result.Bottleneck is { Resource: not ("none" or ""), Utilisation: >= UtilisationMin };

    /// <summary>How often containers were killed for their memory.</summary>
    public static long Kills(RunResult result) => result.Containers.Sum(c => (long)c.MemoryKills);

    /// <summary>Whether something more serious happened than a load that was not carried.</summary>
    private static bool IsBroken(RunResult result) => Finding(result) is RunFinding.Violation or RunFinding.DoesNotFit or RunFinding.Killed;
}

/// <summary>What a run can show, the most serious first.</summary>
internal enum RunFinding
{
    Violation,

    /// <summary>A container needs more memory than its limit before the first transaction.</summary>
    DoesNotFit,
    Killed,
    NoLoad,
    NothingCommitted,
    Saturated,

    /// <summary>Only transactions from before the window were committed.</summary>
    NothingFinal,

    /// <summary>The validators committed the load, but business or slim nodes do not keep up with them.</summary>
    NodesBehind,

    /// <summary>The transactions were committed, but too few of the queries were answered.</summary>
    QueriesUnanswered,

    /// <summary>Transactions were committed as fast as they were offered.</summary>
    Committed,
}
