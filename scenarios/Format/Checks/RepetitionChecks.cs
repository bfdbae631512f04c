using Aurigraph.Experiment.Faults;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Refuses faults, heartbeats and operations that repeat so often that a run would never end.</summary>
internal static class RepetitionChecks
{
    /// <summary>Most firings of all faults together. A run keeps a record of each, and needs gigabytes for this many.</summary>
    private const double FiringsMax = 10_000_000;

    /// <summary>Most heartbeats of a leader, and most operations of clients.</summary>
    private const double RepeatsMax = 1_000_000_000;

    /// <summary>Adds an error for each problem.</summary>
    /// <param name="root">The scenario.</param>
    /// <param name="faults">Its faults, each with its entry.</param>
    /// <param name="end">When the run ends at the latest.</param>
    /// <param name="context">Receives the errors.</param>
    public static void Run(KeyValues root, IReadOnlyList<(KeyValues Entry, Fault Fault)> faults, Duration end, ReadContext context)
    {
        Faults(faults, end, context);
        Heartbeats(root, end, context);
        Operations(root, context);
    }

    private static void Faults(IReadOnlyList<(KeyValues Entry, Fault Fault)> faults, Duration end, ReadContext context)
    {
        double all = faults.Sum(f => Firings(f.Fault, end));
        if (all > FiringsMax)
        {
            (KeyValues entry, Fault most) = faults.MaxBy(f => Firings(f.Fault, end));
            double own = Firings(most, end);
            context.Errors.Add(entry.At(FaultKeys.Every), entry.PathOf(FaultKeys.Every),
                $"the fault would fire {NumberFormat.Count(own)} times{(all > own ? $", and all faults {NumberFormat.Count(all)}" : "")}" +
                $"; the limit for all faults of a run is {NumberFormat.Count(FiringsMax)}: write a longer `every` or an earlier `until`");
        }
    }

    private static void Heartbeats(KeyValues root, Duration end, ReadContext context)
    {
        // With a usual heartbeat, only a run of weeks gets there, and the nodes of a rollout are meant to run that long.
        if (root.TryGet(ScenarioKeys.Consensus, out KeyValues? consensus) && consensus.GetOr(ConsensusKeys.Heartbeat, null) is { } beat
            && beat < Duration.FromMilliseconds(1) && end.Seconds / beat.Seconds > RepeatsMax)
            context.Errors.Add(consensus.At(ConsensusKeys.Heartbeat), consensus.PathOf(ConsensusKeys.Heartbeat),
                $"a leader would send {NumberFormat.Count(end.Seconds / beat.Seconds)} heartbeats; the limit is " +
                $"{NumberFormat.Count(RepeatsMax)}: write a `heartbeat` of at least 1ms, or a shorter `duration`");
    }

    private static void Operations(KeyValues root, ReadContext context)
    {
        if (!root.TryGet(ScenarioKeys.Workload, out KeyValues? workload)
            || !workload.TryGet(WorkloadKeys.Operations, out Either<string>? operations) || operations.Group is not { } group)
            return;
        // The fewest that there can be: each operation waits for its time-out.
        double fewest = group.Get(OperationKeys.Clients) * root.Get(ScenarioKeys.Duration).Seconds
            / (group.Get(OperationKeys.Think) + group.Get(OperationKeys.Timeout)).Seconds;
        if (fewest > RepeatsMax)
            context.Errors.Add(group.Node, group.Path, $"the clients would start at least {NumberFormat.Count(fewest)} operations; " +
                $"the limit is {NumberFormat.Count(RepeatsMax)}: write a longer `think` or `timeout`, or a shorter `duration`");
    }

    private static double Firings(Fault fault, Duration end)
    {
        var span = Duration.Max(Duration.Zero, Duration.Min(fault.Until ?? end, end) - fault.At);
        double firings = fault.Every is { } every ? Math.Ceiling((double)span.Nanoseconds / every.Nanoseconds) : 1;
        return firings * (fault is CrashFault crash ? crash.Crashes : 1);
    }
}
