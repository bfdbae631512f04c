using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Checks that no business or slim node stays with a validator that has fallen behind. While no fault keeps it from them, it must
/// get on if a quorum of the validators has applied more.</summary>
/// <param name="world">The world.</param>
/// <param name="note">Takes a violation.</param>
internal sealed class StreamAudit(SimulatedWorld world, Action<string?> note) : IKernelEvent
{
    private static readonly Duration Interval = Duration.FromMilliseconds(500);

    /// <summary>A node needs about 3 s to leave a validator that stands still. The rest is time for a snapshot.</summary>
    private static readonly Duration StandstillMax = Duration.FromSeconds(15);

    // For each node that is behind: what it has applied, and since when.
    private readonly Dictionary<NodeId, (LogIndex Applied, VirtualTime Since)> _behind = [];

    /// <summary>Looks at all subscribers, now and from now on.</summary>
    public void Fire(long argument)
    {
        VirtualTime now = world.Kernel.Now;
        foreach (SimulatedNode node in world.Nodes.Where(n => n.Id.Role != NodeRole.Validator))
        {
            LogIndex applied = AppliedBy(node.Id);
            if (!MustGetOn(node, applied))
                _behind.Remove(node.Id);
            else if (!_behind.TryGetValue(node.Id, out (LogIndex Applied, VirtualTime Since) seen) || seen.Applied != applied)
                _behind[node.Id] = (applied, now);
            else if (now - seen.Since > (StandstillMax * world.Experiment.Live.Slowdown) + world.Experiment.Observers.MaxDelay)
                note($"{RecoveryJudge.Property}: {node.Id} has stayed at entry {applied} for {now - seen.Since}, behind a quorum");
        }
        world.Kernel.PostAfter(Interval * world.Experiment.Live.Slowdown, this);
    }

    private LogIndex AppliedBy(NodeId node) => world.Recorder.Commits.AppliedBy(node).Index;

    private bool MustGetOn(SimulatedNode node, LogIndex applied) =>
        node is { IsUp: true, Follows: true } && world.Kernel.Now > world.Faults.DisturbedUntil
        && world.Recorder.Members.Voters.Count(v => world.Find(v).IsUp && AppliedBy(v) > applied) >= world.Recorder.Members.Quorum;
}
