using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Judgement;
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
        return RunJudgement.Finding(result) switch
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
            _ => Standstill(run) ?? SlowFinality(run),
        };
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
            LossReason.NodesDown => new FaultCauses(run).NodeDown(),
            LossReason.GatewaysDown => new FaultCauses(run).GatewayDown(),
            LossReason.Standstill => Standstill(run),
            LossReason.Resource => resources.Of(busiest),
            LossReason.Fault => new FaultCauses(run).Of(LossCause.LongFault(run.Result, run.Experiment)!),
            LossReason.Mempool => resources.SerialSection() ?? resources.Mempool(),
            _ => resources.SerialSection(),
        };
        return found ?? (busiest.Utilisation >= Queueing || busiest.Resource == "memory" ? resources.Of(busiest) : SlowFinality(run));
    }

    private static Diagnosis? Queries(Evidence run)
    {
        RunResult result = run.Result;
        if (result.Bottleneck.Utilisation < Queueing)
            return result.Faults.MaxBy(f => f.EndMs - f.StartMs) is { } fault ? new FaultCauses(run).Of(fault) : null;
        return new ResourceCauses(run).OfQueries(result.Bottleneck);
    }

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
        if (result.Bottleneck.Utilisation >= LoadShares.Saturated && !RunJudgement.IsCarried(result))
            return new ResourceCauses(run).Of(result.Bottleneck);
        if (span.Checkpointing is { } container)
            return new StorageCauses(run).Checkpoints(container);
        if (StandstillCause.IsStall(result, span))
            return new StorageCauses(run).Stalled();
        if (StandstillCause.Throttled(result, span) is { } throttled)
            return new ResourceCauses(run).Cores($"The CPU quota of {throttled.Id} ran out.", run.At(throttled.Id), isHost: false);
        if (isLeaderless)
        {
            return Evidence.Found(CauseKinds.Elections, "Election timeouts expired although no validator had failed.",
                "Use longer election timeouts. A real failure then takes longer to notice.",
                $"consensus.electionTimeout={experiment.Consensus.ElectionTimeoutMin * LongerTimeouts}");
        }
        return experiment.Pauses is null ? null : Evidence.Found(CauseKinds.Pauses,
            "The processes pause as `runtime.pauses` says, and nothing becomes final while the leader or an admitting node pauses.",
            "Shorten the pauses, for example by tuning the garbage collector.", "runtime.pauses=none");
    }

    private static Diagnosis Failover(Evidence run, FaultSpan fault)
    {
        (Duration timeout, Duration heartbeat) = (run.Experiment.Consensus.ElectionTimeoutMin, run.Experiment.Consensus.Heartbeat);
        return Evidence.Found(CauseKinds.Elections,
            $"{FaultCauses.Named(fault)} forced an election, which starts only after a timeout of at least {timeout}.",
            "Use shorter election timeouts. The command `elections` finds the shortest that are safe.",
            $"consensus.electionTimeout={timeout / 2}", $"consensus.heartbeat={heartbeat / 2}");
    }

    /// <summary>Why a limit on finality was missed; null if none was.</summary>
    private static Diagnosis? SlowFinality(Evidence run)
    {
        (RunResult result, BatchingSettings batching) = (run.Result, run.Experiment.Batching);
        Threshold? missed = run.Experiment.Thresholds.Zip(result.Thresholds).Where(t => t.Second is { Passed: false, Undecided: false })
            .Select(t => t.First).FirstOrDefault(threshold => threshold.LimitedFinality is not null);
        if (missed is null)
            return null;
        if (batching.Policy == BatchingPolicy.Age && result.Phases.Batching.Mean > result.Finality.Mean / 3)
        {
            var shorter = Duration.Min(batching.MaxDelay / 2, Duration.FromMilliseconds(missed.Limit / 4));
            return Evidence.Found(CauseKinds.BatchDelay, $"A transaction waits up to {batching.MaxDelay} for its batch to close.",
                "Close batches sooner. Smaller batches cost more CPU time and more syncs.", $"batching.maxDelay={shorter}");
        }
        if (result.Faults.MaxBy(f => f.EndMs - f.StartMs) is { } fault)
            return new FaultCauses(run).Of(fault);
        var storage = new StorageCauses(run);
        // Checkpoints reach a percentile only if they take about as much of the time as lies above it.
        double tail = 1 - ((Distribution.PercentileOf(missed.LimitedFinality!) ?? 50) / 100);
        if (run.Deployment.Containers.FirstOrDefault(c => c.Role == NodeRole.Validator && storage.CheckpointShare(c) > tail) is { } writer)
            return storage.Checkpoints(writer.Id);
        return result.Bottleneck.Utilisation >= Queueing ? new ResourceCauses(run).Of(result.Bottleneck) : null;
    }
}
