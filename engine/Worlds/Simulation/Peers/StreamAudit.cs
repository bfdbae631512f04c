using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Checks that no business or slim node keeps step with a slow validator while a quorum is ahead of both. It judges only while
/// the slowing is the one fault of the run, because a node that has changed its publisher in vain rightly waits before it tries
/// again.</summary>
/// <param name="world">The world.</param>
/// <param name="note">Takes a violation.</param>
internal sealed class StreamAudit(SimulatedWorld world, Action<string?> note) : IKernelEvent
{
    private static readonly Duration Interval = Duration.FromSeconds(1);

    /// <summary>A node needs up to 4 s to leave a validator that lags. The rest is time for a snapshot.</summary>
    private static readonly Duration LagMax = Duration.FromSeconds(10);

    // For each node that keeps step with the slow validator: an entry that it lacks, and since when a quorum has had it.
    private readonly Dictionary<NodeId, (LogIndex Index, VirtualTime Since)> _awaited = [];
    private LogIndex _slowAtLastLook;

    /// <summary>Looks at all subscribers, now and from now on.</summary>
    public void Fire(long argument)
    {
        if (!world.Faults.Straggler.IsNone)
            Look(world.Faults.Straggler);
        world.Kernel.PostAfter(Interval * world.Experiment.Live.Slowdown, this);
    }

    private void Look(NodeId straggler)
    {
        (VirtualTime now, LogIndex slow, LogIndex front) = (world.Kernel.Now, AppliedBy(straggler), AppliedByQuorum());
        foreach (NodeId node in world.Nodes.Where(MustKeepUp).Select(n => n.Id))
        {
            LogIndex applied = AppliedBy(node);
            // A node that is even further behind is too slow itself.
            bool keepsStep = _slowAtLastLook <= applied && applied <= slow && slow < front;
            if (!keepsStep)
                _awaited.Remove(node);
            else if (!_awaited.TryGetValue(node, out (LogIndex Index, VirtualTime Since) awaited) || applied >= awaited.Index)
                _awaited[node] = (front, now);
            else if (now - awaited.Since > (LagMax * world.Experiment.Live.Slowdown) + world.Experiment.Observers.MaxDelay)
                note($"{RecoveryJudge.Property}: {node} lags as much as the slow {straggler}. It lacks entry {awaited.Index}, " +
                    $"which a quorum has had for {now - awaited.Since}");
        }
        _slowAtLastLook = slow;
    }

    /// <summary>An archive rightly stays if only its validator still has the next entries: a snapshot would leave a gap.</summary>
    private static bool MustKeepUp(SimulatedNode node) =>
        node is { IsUp: true, Follows: true, Id.Role: not NodeRole.Validator, Stores: StoresOnFiles { Feed: null } };

    private LogIndex AppliedBy(NodeId node) => world.Recorder.Commits.AppliedBy(node).Index;

    private LogIndex AppliedByQuorum() =>
        world.Recorder.Members.Voters.Select(AppliedBy).OrderDescending().ElementAtOrDefault(world.Recorder.Members.Quorum - 1);
}
