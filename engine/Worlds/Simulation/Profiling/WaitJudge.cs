using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Profiling;

/// <summary>Says what a transaction or a query waited for. Timers, distances and elections take their known part of a phase. The rest goes
/// to a fault that was in force, or to the likeliest of the <see cref="Suspects"/>.</summary>
/// <param name="world">The world, after its run.</param>
/// <param name="history">When its resources were busy.</param>
/// <param name="result">Has the leaders, elections and faults of the run.</param>
internal sealed class WaitJudge(SimulatedWorld world, BusyHistory history, RunResult result)
{
    /// <summary>A resource explains a wait if it was busy for this share of it.</summary>
    private const double BusyShareMin = 0.5;

    /// <summary>A standstill spans all phases, so each resource has a smaller share.</summary>
    private const double StandstillShareMin = 0.25;

    private static readonly string Crash = Fault.NameOf(typeof(CrashFault));

    // By origin and by leader.
    private readonly NodeMap<NodeMap<CommitPath>> _paths = new();

    /// <summary>Divides the time of one phase. The parts add up to it.</summary>
    public IEnumerable<WaitPart> Explain(WaitSample sample)
    {
        CommitPath path = PathOf(sample.Node, sample.EndMs);
        double leftMs = sample.Ms;
        foreach (WaitPart delay in path.DelaysOf(sample.Phase).Append(AppendTimer(sample)).Append(Elections(sample)))
        {
            double takenMs = Math.Min(leftMs, delay.Ms);
            leftMs -= takenMs;
            if (takenMs > 0)
                yield return delay with { Ms = takenMs };
        }
        if (leftMs > 0)
            yield return new WaitPart(sample.Phase, ReasonFor(sample, path, leftMs), leftMs);
    }

    /// <summary>Adds what was busy or stopped for much of a standstill.</summary>
    public StandstillSpan Explain(StandstillSpan span)
    {
        double busyMsMin = StandstillShareMin * (span.EndMs - span.StartMs);
        NodeId origin = world.Experiment.Deployment.Nodes(world.Experiment.Workload.SubmitTo).First();
        WaitReason? reason = SuspectsOf(PathOf(origin, span.EndMs), span.StartMs, span.EndMs, busyMsMin).Anywhere()
            ?.ReasonIn(span.StartMs, span.EndMs);
        Container? writing = reason is { Work: WorkKind.Checkpoints, Place: { } disk }
            ? world.Experiment.Deployment.Containers.FirstOrDefault(c => c.Role == NodeRole.Validator && disk.IsAt(c.Id, c.Host, c.Nodes))
            : null;
        return span with { Reason = reason, Checkpointing = writing?.Id };
    }

    private WaitReason ReasonFor(WaitSample sample, CommitPath path, double leftMs)
    {
        if (sample is { IsRetry: true, Phase: WaitPhase.Admission })
            return new WaitReason(WaitCause.Retry);
        FaultSpan[] faults = [.. result.Faults.Where(fault => Overlap(sample, fault.StartMs, fault.EndMs) >= BusyShareMin * leftMs)];
        if (Array.Exists(faults, fault => HoldsUp(fault, path)))
            return new WaitReason(WaitCause.Fault);
        // A batch that closes when earlier ones are final waits for whatever they wait for.
        bool followsOthers = sample.Phase == WaitPhase.Batching && world.Experiment.Batching.Policy != BatchingPolicy.Age;
        Suspects suspects = SuspectsOf(path, sample.StartMs, sample.EndMs, BusyShareMin * leftMs);
        if ((followsOthers ? suspects.Anywhere() : suspects.In(sample.Phase)) is { } busy)
            return busy.ReasonIn(sample.StartMs, sample.EndMs);
        bool travels = sample.Phase is WaitPhase.Dissemination or WaitPhase.Ordering or WaitPhase.Apply;
        return new WaitReason(faults.Length > 0 && leftMs > world.Experiment.Consensus.Heartbeat.Milliseconds ? WaitCause.Fault
            : followsOthers ? WaitCause.Distance
            : travels && path.HasNarrowLink ? WaitCause.Link : WaitCause.Processing);
    }

    /// <summary>A node that has crashed takes no part any more, and a commit can do without some followers.</summary>
    private static bool HoldsUp(FaultSpan fault, CommitPath path) => !string.Equals(fault.Kind, Crash, StringComparison.Ordinal)
        && (fault.Nodes.Contains(path.Origin) || fault.Nodes.Contains(path.Leader)
            || path.Followers.Except(fault.Nodes).Take(path.FollowersNeeded).Count() < path.FollowersNeeded);

    /// <summary>A leader that gathers entries holds back its output twice: first the append, and then the commit.</summary>
    private WaitPart AppendTimer(WaitSample sample)
    {
        static VirtualTime At(double milliseconds) => VirtualTime.Zero + Duration.FromMilliseconds(milliseconds);
        AppendWaits waits = world.Recorder.Transactions.AppendWaits;
        Duration held = sample.Phase == WaitPhase.Ordering ? waits.Between(At(sample.StartMs), At(sample.EndMs)) : Duration.Zero;
        return new WaitPart(sample.Phase, new WaitReason(WaitCause.AppendTimer), Duration.Min(held, waits.Delay * 2L).Milliseconds);
    }

    private WaitPart Elections(WaitSample sample) => new(sample.Phase, new WaitReason(WaitCause.Election),
        sample.Phase is > WaitPhase.Admission and <= WaitPhase.Apply ? result.Elections.Sum(e => Overlap(sample, e.StartMs, e.EndMs)) : 0);

    private static double Overlap(WaitSample sample, double startMs, double endMs) =>
        Math.Max(0, Math.Min(sample.EndMs, endMs) - Math.Max(sample.StartMs, startMs));

    private Suspects SuspectsOf(CommitPath path, double fromMs, double untilMs, double busyMsMin) =>
        new(history, path, fromMs, untilMs, busyMsMin) { ReadsDisk = world.Experiment.LooksUpState() };

    private CommitPath PathOf(NodeId origin, double atMs)
    {
        NodeId leader = result.Leaders.LastOrDefault(span => span.StartMs <= atMs)?.Leader ?? world.Nodes[0].Id;
        return (_paths.At(origin) ??= new()).At(leader) ??= new CommitPath(world, origin, leader);
    }
}
