using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Computes the figures of a result that depend only on a recorder, for simulated and live runs.</summary>
/// <param name="recorder">The recorder of the run; not modified.</param>
public sealed class RecordedFigures(Recorder recorder)
{
    /// <summary>Completes what a world has measured to the result of its run, which ended at the given time.</summary>
    public RunResult Result(ExperimentDefinition experiment, RunIdentity identity, RunWindow window, VirtualTime end, WorldFigures world)
    {
        CensoredLatencies finality = recorder.Transactions.Finality(end);
        NodeId[] running =
            [.. world.Nodes.Where(n => n.Up).Select(n => n.Id).Where(n => recorder.Members.Counts(n) || recorder.CatchUps.AwaitsState(n))];
        Warning? behind = recorder.CatchUps.Warn(experiment, running);
        LostHistory? lost = recorder.History.Lost(experiment);
        Warning? ofHistory = lost is null ? null : new Warning(Warning.HistoryLost, $"History was lost: {lost.Clause}.");
        return new RunResult
        {
            Scenario = experiment.Name,
            Seed = experiment.Seed,
            Mode = world.Mode,
            Version = identity.Version,
            Partial = world.Partial,
            Environment = identity.Environment,
            TraceHash = world.TraceHash,
            Wall = world.Wall,
            Throughput = world.Throughput,
            Finality = finality.ToDistribution(),
            Intervals = Intervals(),
            Kinds = recorder.Kinds?.Figures(recorder.Transactions.Unfinished(end), end) ?? [],
            Outcomes = recorder.Outcomes.Figures(recorder.Mix),
            Queries = experiment.Workload.QueriesPerTransaction > 0 ? recorder.Queries.Figures(end) : null,
            Phases = Phases(),
            Delays = new DelayFigures(recorder.LogWrites.MeanMs, recorder.Transactions.WithoutTimers.ToDistribution().P50),
            Batches = recorder.Batches.Figures(),
            Consensus = Consensus(window, end),
            Nodes = world.Nodes,
            Containers = world.Containers,
            Hosts = world.Hosts,
            Storage = world.Storage,
            Health = world.Health,
            Bottleneck = BottleneckOf(experiment, world, window, end),
            Warnings = [.. new[] { ofHistory, behind }.OfType<Warning>(), .. world.Warnings],
            Safety = new SafetyFigures(recorder.Checked, [.. recorder.Safety.Violations]),
            LastEvents = recorder.Explanation(end),
            Thresholds = [],
            Timeline = recorder.Transactions.Timeline(end),
            Resources = world.Resources,
            FinalityCurve = finality.Curve(),
            Elections = recorder.Leadership.Gaps(end),
            Standstills = recorder.Standstills.Spans(end),
            Leaders = recorder.Leadership.Spans(end),
            Faults = world.Faults,
            Snapshots = recorder.CatchUps.Snapshots(end),
            Stranded = recorder.CatchUps.Stranded(experiment, running),
            LostHistory = lost,
            Steadiness = recorder.Transactions.Steadiness.Series(end),
            MemoryShortages = [],
        };
    }

    /// <summary>The profile of a run that knows in which phase its transactions waited, but not what was busy meanwhile.</summary>
    internal RunProfile ProfileOfPhases() => RunProfile.Empty with
    {
        Transactions = recorder.Transactions.Waits.Profile(one => [new WaitPart(one.Phase, new WaitReason(WaitCause.Unmeasured), one.Ms)]),
    };

    /// <summary>Returns the longest time in the measurement window for which one node could not apply entries.</summary>
    public double LongestStallMs(VirtualTime end) => recorder.Stalls.Values.Select(c => c.Held(end).Milliseconds).DefaultIfEmpty(0).Max();

    /// <summary>Returns the rates of the measurement window and the counts of the whole run.</summary>
    /// <param name="audit">The audit of the acknowledgements.</param>
    /// <param name="unacknowledged">Transactions in the log whose origin died before it could acknowledge them.</param>
    /// <param name="end">The end of the run.</param>
    public Throughput Throughput(AuditResult audit, long unacknowledged, VirtualTime end)
    {
        TransactionRecorder transactions = recorder.Transactions;
        return new Throughput
        {
            OfferedTps = transactions.OfferedTps(end),
            AdmittedTps = transactions.AdmittedTps(end),
            CommittedTps = transactions.CommittedTps(end),
            Submitted = transactions.Submitted,
            Admitted = transactions.Admitted,
            Final = transactions.Final,
            Committed = audit.Committed,
            Rejected = transactions.Rejected,
            Rejections = transactions.Rejections,
            Abandoned = transactions.Abandoned,
            CommittedUnacknowledged = unacknowledged,
            InFlight = transactions.InFlight,
            Lost = audit.Lost,
            Retried = transactions.Retries(end),
        };
    }

    /// <summary>Returns latencies of a transaction other than finality.</summary>
    public Intervals Intervals() => new(
        recorder.Transactions.SubmitToCommit.ToDistribution(),
        recorder.Transactions.SubmitToApplied.ToDistribution(),
        recorder.Commits.ProposeToCommit.ToDistribution());

    /// <summary>Returns the consecutive phases that make up finality.</summary>
    public Phases Phases()
    {
        LatencyHistogram[] phases = recorder.Transactions.Phases;
        return new Phases(phases[0].ToPhase(), phases[1].ToPhase(), phases[2].ToPhase(), phases[3].ToPhase(), phases[4].ToPhase());
    }

    /// <summary>Returns the figures about elections and commits.</summary>
    /// <param name="window">The measurement window.</param>
    /// <param name="end">The end of the run.</param>
    public ConsensusFigures Consensus(RunWindow window, VirtualTime end)
    {
        LeadershipRecorder leadership = recorder.Leadership;
        var commitToQuorum = recorder.Commits.CommitToQuorum.ToDistribution();
        RunWindow seen = window.Until(end);
        double perHour = seen.Length > Duration.Zero ? leadership.Elections / (seen.Length.Seconds / 3600) : 0;
        IReadOnlyList<StandstillSpan> standstills = recorder.Standstills.Spans(end);
        return new ConsensusFigures
        {
            Elections = leadership.Elections,
            ElectionsPerHour = new RateInterval(perHour, perHour, perHour),
            LeaderChanges = leadership.LeaderChanges,
            FinalTerm = leadership.HighestTerm,
            Voters = recorder.Members.Counted.Count(),
            CommittedEntries = recorder.Commits.EntriesInWindow,
            LeaderlessMs = leadership.LeaderlessMs(end),
            StandstillMs = standstills.Sum(s => WithinMs(s, seen)),
            LongestStandstillMs = standstills.Select(s => WithinMs(s, seen)).DefaultIfEmpty(0).Max(),
            CommitToQuorumMs = new CommitToQuorum(commitToQuorum.P50, commitToQuorum.P95),
        };
    }

    private Bottleneck BottleneckOf(ExperimentDefinition experiment, WorldFigures world, RunWindow window, VirtualTime end)
    {
        // A validator has a window only if its limit on batches in flight held back references while it was the leader.
        IEnumerable<Bottleneck> windows = recorder.Windows.Select(w =>
            Bottleneck.At("window", ResourcePlace.OfNode(w.Key, leads: w.Key.Role == NodeRole.Validator), w.Value.Share(end)));
        string? refusing = world.Resources.Where(s => Refused(s) > 0).MaxBy(Refused)?.Container;
        // The cores of a host that only has services are reserved, not measured.
        IEnumerable<string?> reserved = experiment.Deployment.Infrastructure.Select(service => service.Host)
            .Except(experiment.Deployment.Containers.Select(c => c.Host).Append(experiment.Workload.ClientHost));
        HostFigures[] hosts = [.. world.Hosts.ExceptBy(reserved, host => host.Id)];
        return BottleneckRule.Find(
            world.Containers, BottleneckRule.Hardware(hosts, world.Containers).Concat(world.OtherResources), windows, refusing);

        long Refused(ResourceSeries series) =>
            series.Rows.Where(r => r.Second + r.Seconds > window.Start.Seconds).Sum(r => r.Rejections.Memory);
    }

    private static double WithinMs(StandstillSpan span, RunWindow window) =>
        Math.Max(0, Math.Min(span.EndMs, window.End.Milliseconds) - Math.Max(span.StartMs, window.Start.Milliseconds));
}
