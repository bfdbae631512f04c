using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Profiles;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Finds the cause of the most serious finding of a run, and a remedy. It follows the order of the verdict, so both speak of
/// the same thing.</summary>
public static class RunDiagnosis
{
    private const double Queueing = LossCause.Queueing;
    private const int LongerTimeouts = 4;

    /// <summary>Returns the diagnosis; null if nothing went wrong, or if the figures show no cause.</summary>
    /// <param name="result">A completed result.</param>
    /// <param name="experiment">The experiment.</param>
    /// <param name="outline">The lists of its file, for the overrides.</param>
    public static Diagnosis? Of(RunResult result, ExperimentDefinition experiment, ScenarioOutline outline)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(experiment);
        var run = new Evidence(result, experiment, outline);
        Diagnosis? found = RunJudgement.Finding(result) switch
        {
            RunFinding.Violation => new FaultCauses(run).OfViolation(),
            RunFinding.DoesNotFit => new ResourceCauses(run).DoesNotFit(),
            RunFinding.Killed => Killed(run),
            _ when result.FullDisks.Count > 0 => new StorageCauses(run).Full(),
            _ when RunJudgement.IsUnmeasured(result, experiment) => null,
            RunFinding.NoLoad => null,
            _ when RunJudgement.WaitedForLeader(result, experiment) => Warmup(run),
            RunFinding.NodesBehind => OfLag(run, NodesBehind.Of(result)!.Nodes[0].Id),
            RunFinding.QueriesUnanswered => Queries(run),
            _ when !RunJudgement.IsCarried(result) => Overload(run),
            _ when result.Stranded is { } stranded => OfLag(run, stranded.Nodes[0]),
            _ when MissedLimit.Of(run) is { } missed => Slow(run, missed) ?? Standstill(run) ?? Busiest(run),
            _ when RunJudgement.Exceeded(result, experiment) is { SecondsToStall: not null } => new StorageCauses(run).AboutToStall(),
            _ => Standstill(run),
        };
        return found is null ? null : NextLimits.AddTo(found, run);
    }

    /// <summary>Why a node lags and what helps, as sentences for a warning.</summary>
    internal static string OfLag(RunResult result, ExperimentDefinition experiment, NodeId node) =>
        OfLag(new Evidence(result, experiment, ScenarioOutline.Unknown), node) is { } found ? $"{found.Cause} {found.Remedy.Text}" : "";

    private static Diagnosis? OfLag(Evidence run, NodeId node) =>
        run.Deployment.AllNodes.Contains(node) ? new LagCauses(run).Of(node) : null;

    private static Diagnosis? Killed(Evidence run) =>
        run.Result.Containers.Where(c => c.MemoryKills > 0).SelectMany(c => run.At(c.Id)).ToArray() is [var first, ..] killed
            ? new ResourceCauses(run).Memory($"The memory limit of {first.Id} is {NumberFormat.Bytes(first.Memory.Bytes)}.", killed) : null;

    private static Diagnosis Warmup(Evidence run)
    {
        Duration enough = ShortWarmup.Of(run.Result, run.Experiment)!.Enough;
        return Evidence.Found(CauseKinds.Warmup, "The measurement began before the first leader was elected.",
            $"Warm up for {NumberFormat.Span(enough.Seconds)}.", $"warmup={enough}");
    }

    private static Diagnosis? Overload(Evidence run)
    {
        var resources = new ResourceCauses(run);
        Bottleneck busiest = run.Result.Bottleneck;
        Diagnosis? found = LossCause.Reason(run.Result, run.Experiment) switch
        {
            LossReason.NodesDown => Unreachable(run),
            LossReason.GatewaysDown => new FaultCauses(run).GatewayDown(),
            LossReason.Standstill => Standstill(run),
            LossReason.Resource => resources.Of(busiest) is { } full ? full with { Cause = full.Cause + ExtraLoad(run) } : null,
            LossReason.Fault => new FaultCauses(run).Of(LossCause.LongFault(run.Result, run.Experiment)!),
            LossReason.StoreStalled => new StorageCauses(run).Stalled(),
            LossReason.Mempool when !LossCause.HasLongQueue(run.Result, run.Experiment) => resources.SerialSection() ?? resources.Mempool(),
            _ => resources.SerialSection(),
        };
        return found ?? Busiest(run) ?? Slow(run, MissedLimit.OfAll(areQueries: false)) ?? resources.Of(busiest);
    }

    /// <summary>What adds to the work of a full resource without showing in its kinds of work; each sentence follows a space.</summary>
    private static string ExtraLoad(Evidence run)
    {
        double queries = run.Experiment.Workload.QueriesPerTransaction;
        bool readsMostly = run.Result.Profile.Uses
            .Any(use => use.Resource.Place == run.Result.Bottleneck.Place && use.ShareOf(WorkKind.StateReads) > 0.5);
        return (readsMostly && queries > 1 ? $" Clients make {NumberFormat.Number(queries)} queries for each transaction." : "")
            + (LossCause.LongFault(run.Result, run.Experiment) is { } fault ? $" A fault was in force at the time ({fault.Text})." : "");
    }

    /// <summary>The waits of queries leave out those that got no answer, so a full resource says more.</summary>
    private static Diagnosis? Queries(Evidence run) =>
        Busiest(run) ?? (run.Result.Faults.Count > 0 ? LongestFault(run) : Slow(run, MissedLimit.OfAll(areQueries: true)));

    private static Diagnosis? Standstill(Evidence run)
    {
        (RunResult result, ExperimentDefinition experiment) = (run.Result, run.Experiment);
        if (StandstillCause.InWindow(result, experiment).MaxBy(s => s.EndMs - s.StartMs) is not { } span)
            return null;
        if (ShortWarmup.Of(result, experiment) is { } early && span.StartMs < early.ElectedMs)
            return Warmup(run);
        bool isLeaderless = StandstillCause.IsLeaderless(result, span);
        if (Findings.FaultNear(result, span.StartMs, span.EndMs) is { } fault)
        {
            // A network that rode out its fault needs no remedy.
            if (RunJudgement.Holds(result))
                return null;
            bool isElection = span.EndMs - span.StartMs < LongerTimeouts * experiment.Consensus.ElectionTimeoutMax.Milliseconds;
            var faults = new FaultCauses(run);
            return !isLeaderless ? faults.Of(fault) : isElection ? Failover(run, fault) : faults.NoQuorum(fault);
        }
        // A window fills during any standstill, so it explains none.
        if (result.Bottleneck is { Utilisation: >= LoadShares.Saturated, Resource: not "window" } && !RunJudgement.IsCarried(result))
            return new ResourceCauses(run).Of(result.Bottleneck);
        // An election keeps nothing busy, but a stop or a checkpoint may have set it off.
        if (span.Reason is { } reason && (!isLeaderless || reason is { Cause: WaitCause.Pause or WaitCause.Quota } or { Work: not null }))
        {
            var wait = new WaitPart(WaitPhase.Ordering, reason, span.EndMs - span.StartMs);
            return new WaitCauses(run).Of(wait, $"Transactions spent much of the longest standstill {WaitWords.Spent(wait)}.", limitMs: 0);
        }
        if (StandstillCause.IsStall(result, span))
            return new StorageCauses(run).Stalled();
        if (StandstillCause.Throttled(result, span) is { } throttled)
            return new CpuCauses(run, $"The CPU quota of {throttled.Id} ran out.", use: null).Cores(run.At(throttled.Id), isHost: false);
        return isLeaderless ? NeedlessElections(run) : null;
    }

    private static Diagnosis Failover(Evidence run, FaultSpan fault)
    {
        (Duration timeout, Duration heartbeat) = (run.Experiment.Consensus.ElectionTimeoutMin, run.Experiment.Consensus.Heartbeat);
        return Evidence.Found(CauseKinds.Elections,
            $"{FaultCauses.Named(fault)} forced an election, which starts only after a timeout of at least {timeout}.",
            "Use shorter election timeouts. The command `elections` finds the shortest that are safe.",
            $"consensus.electionTimeout={timeout / 2}", $"consensus.heartbeat={heartbeat / 2}");
    }

    /// <summary>Why transactions or queries took too long; null if none has finished.</summary>
    private static Diagnosis? Slow(Evidence run, MissedLimit missed)
    {
        if (missed.Blame(run.Result.Profile) is not var (wait, finding))
            return null;
        if (new WaitCauses(run).Of(wait, finding, missed.LimitMs) is { } found)
            return found;
        if (wait.Reason.Cause == WaitCause.Retry || (wait.Phase == WaitPhase.Admission && run.Result.Throughput.Retries > 0))
            return Retries(run, finding);
        return Standstill(run) ?? LongestFault(run) ?? (wait.Reason.Cause == WaitCause.Election ? NeedlessElections(run) : null);
    }

    private static Diagnosis? Retries(Evidence run, string finding)
    {
        Throughput counts = run.Result.Throughput;
        Diagnosis? failure = counts.Rejections.GetValueOrDefault("unreachable") * 2 > counts.Retries
            ? run.Result.LostGateways.Count > 0 ? new FaultCauses(run).GatewayDown() : Unreachable(run)
            : Busiest(run) ?? Standstill(run) ?? LongestFault(run) ?? new ResourceCauses(run).Mempool();
        return failure is null ? null : failure with { Cause = $"{finding} {failure.Cause}" };
    }

    /// <summary>A gateway also takes out nodes that run, if they are behind or have no leader.</summary>
    private static Diagnosis? Unreachable(Evidence run)
    {
        if (!LossCause.WereNodesUnready(run.Result, run.Experiment))
            return new FaultCauses(run).NodeDown();
        return run.Result.Faults.Count > 0 ? Standstill(run) ?? LongestFault(run)
            : OfLag(run, run.Result.Nodes.Where(n => n.Id.Role == run.Experiment.Workload.SubmitTo).MaxBy(n => n.LagMs.P95)!.Id);
    }

    private static Diagnosis? Busiest(Evidence run) => run.Result.Bottleneck is { Utilisation: >= Queueing } or { Resource: "memory" }
        ? new ResourceCauses(run).Of(run.Result.Bottleneck) : null;

    private static Diagnosis? LongestFault(Evidence run) =>
        run.Result.Faults.MaxBy(f => f.EndMs - f.StartMs) is { } fault ? new FaultCauses(run).Of(fault) : null;

    private static Diagnosis NeedlessElections(Evidence run) => Evidence.Found(
        CauseKinds.Elections, "Election timeouts expired although no validator had failed.",
        "Use longer election timeouts. A real failure then takes longer to notice.",
        $"consensus.electionTimeout={run.Experiment.Consensus.ElectionTimeoutMin * LongerTimeouts}");
}
