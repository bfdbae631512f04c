using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Worlds;

/// <summary>Decides which nodes a fault hits when it fires, in both worlds.</summary>
/// <remarks>A follower is the running voter that the fewest other faults hold, and of those the first. So faults that overlap hit different
/// followers, and faults one after the other hit the same.</remarks>
/// <param name="deployment">The nodes.</param>
/// <param name="leader">Returns the current leader, or none.</param>
/// <param name="runningVoters">Returns the validators that run and are supposed to vote, by number.</param>
public sealed class FaultTargets(Deployment deployment, Func<NodeId> leader, Func<IEnumerable<NodeId>> runningVoters)
{
    // Until when each fault holds a validator. Two entries of a scenario are two faults, even if they are equal.
    private readonly Dictionary<NodeId, Dictionary<Fault, Duration>> _holds = [];
    private NodeId _lastLeader;

    /// <summary>Notes who leads now, if anybody does. Call it whenever that may have changed.</summary>
    public void NoteLeader() => _lastLeader = leader() is { IsNone: false } node ? node : _lastLeader;

    /// <summary>Whether a fault can fire now, or must wait for a leader. A fault on a follower waits only for the first election, so that
    /// it can fire together with a crash of the leader. A partition without followers never waits.</summary>
    public bool IsReady(Fault fault, IReadOnlyList<string> targets)
    {
        bool hasFollower = targets.Contains(Fault.Follower);
        if (targets.Contains(Fault.Leader) && (hasFollower || fault is not PartitionFault))
            return !leader().IsNone;
        return !hasFollower || !_lastLeader.IsNone || !leader().IsNone;
    }

    /// <summary>Chooses the nodes for a firing.</summary>
    /// <param name="fault">The fault.</param>
    /// <param name="targets">Its targets: both ends of a link, the leader and its successor, or all groups one after the other.</param>
    /// <param name="now">Time since the start of the run.</param>
    public FaultAim Aim(Fault fault, IReadOnlyList<string> targets, Duration now)
    {
        IReadOnlyList<NodeId>[] nodes = [.. targets.Select(Named)];
        if (targets.Contains(Fault.Follower) && !ChooseFollowers(fault, targets, nodes, now))
            return new FaultAim(fault, nodes) { Obstacle = "no running follower is left for it" };
        LinkPaths? paths = fault is LinkFault or ResetFault
            ? new LinkPaths(deployment, nodes[0], nodes[1], fault is LinkFault { OneWay: true }) : null;
        if (paths?.All.Any() == false)
            return new FaultAim(fault, nodes) { Obstacle = "both its ends are the same node" };
        if (fault.Length is { } length)
            Hold(fault, nodes.SelectMany(n => n), now + length);
        return new FaultAim(Shown(fault, targets, nodes), nodes) { Paths = paths };
    }

    private IReadOnlyList<NodeId> Named(string target)
    {
        if (target == Fault.Leader)
            return leader() is { IsNone: false } node ? [node] : [];
        return deployment.NodesOf(target);
    }

    /// <summary>Fills in a different follower for each such target. Returns false if there are too few.</summary>
    private bool ChooseFollowers(Fault fault, IReadOnlyList<string> targets, IReadOnlyList<NodeId>[] nodes, Duration now)
    {
        // Without a quorum, the last leader may still believe that it leads. Groups must not overlap, but a follower may lie in the
        // region at the other end of its link.
        NoteLeader();
        HashSet<NodeId> taken = [_lastLeader, .. nodes.Where(n => fault is PartitionFault || n.Count == 1).SelectMany(n => n)];
        Queue<NodeId> free = new(runningVoters().Where(n => !taken.Contains(n))
            .OrderBy(n => _holds.GetValueOrDefault(n)?.Count(h => h.Value > now && !ReferenceEquals(h.Key, fault)) ?? 0));
        foreach (int place in Enumerable.Range(0, targets.Count).Where(i => targets[i] == Fault.Follower))
        {
            if (!free.TryDequeue(out NodeId follower))
                return false;
            nodes[place] = [follower];
        }
        return true;
    }

    private void Hold(Fault fault, IEnumerable<NodeId> nodes, Duration until)
    {
        foreach (NodeId node in nodes.Where(n => n.Role == NodeRole.Validator))
        {
            if (!_holds.TryGetValue(node, out Dictionary<Fault, Duration>? holds))
                _holds[node] = holds = new Dictionary<Fault, Duration>(ReferenceEqualityComparer.Instance);
            holds[fault] = until;
        }
    }

    private static Fault Shown(Fault fault, IReadOnlyList<string> targets, IReadOnlyList<NodeId>[] nodes)
    {
        string[] names = [.. targets.Select((target, i) => Fault.NameOf(target, nodes[i] is [var one] ? one : NodeId.None))];
        return fault switch
        {
            LinkFault link => link with { From = names[0], To = names[1] },
            ResetFault reset => reset with { From = names[0], To = names[1] },
            TransferFault transfer => transfer with { To = names[1] },
            PartitionFault split when targets.Contains(Fault.Follower) => split with { Groups = FaultAim.Regrouped(split, names) },
            _ => fault,
        };
    }
}
