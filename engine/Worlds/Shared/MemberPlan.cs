using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds;

/// <summary>Tracks which validators are supposed to vote in the course of a run, and how long each membership change took.</summary>
/// <param name="voters">The initial voters.</param>
/// <param name="joining">Validators that join later.</param>
public sealed class MemberPlan(IEnumerable<NodeId> voters, IEnumerable<NodeId> joining)
{
    private readonly SortedSet<NodeId> _targetVoters = [.. voters];
    private readonly SortedSet<NodeId> _nonMembers = [.. joining];
    private readonly List<FaultSpan> _done = [];
    private readonly List<Change> _open = [];

    /// <summary>The validators that are supposed to vote, in order.</summary>
    public IReadOnlyList<NodeId> TargetVoters => [.. _targetVoters];

    /// <summary>Validators that have not joined yet, or have left.</summary>
    public IReadOnlySet<NodeId> NonMembers => _nonMembers;

    /// <summary>Whether any change was requested.</summary>
    public bool IsChanged => _open.Count + _done.Count > 0;

    /// <summary>Whether a requested change has not taken effect yet.</summary>
    public bool IsOpen => _open.Count > 0;

    /// <summary>Whether a validator has yet to leave.</summary>
    public bool AwaitsLeaver => _open.Exists(change => !change.Joins);

    /// <summary>All changes, from the request until they took effect. The end of an unfinished change is
    /// <see cref="double.MaxValue"/>.</summary>
    public IEnumerable<FaultSpan> Spans =>
        [.. _done, .. _open.Select(o => new FaultSpan(o.Text, o.Since.Milliseconds, double.MaxValue))];

    /// <summary>Requests that a validator joins.</summary>
    public void Join(JoinFault fault, VirtualTime now)
    {
        _nonMembers.Remove(fault.Node);
        _targetVoters.Add(fault.Node);
        _open.Add(new Change(fault.Node, true, fault.Describe(NodeId.None), now));
    }

    /// <summary>Requests that a validator leaves, even if it does not vote yet.</summary>
    /// <param name="fault">The request.</param>
    /// <param name="node">The validator.</param>
    /// <param name="now">The current time.</param>
    public void Leave(LeaveFault fault, NodeId node, VirtualTime now)
    {
        _targetVoters.Remove(node);
        Close(o => o.Node == node, now);
        _open.Add(new Change(node, false, fault.Describe(node), now));
    }

    /// <summary>Marks the requested changes that have taken effect as done. Call it after each change of the configuration or of this
    /// plan.</summary>
    /// <param name="voters">The current voters.</param>
    /// <param name="members">The current voters and learners, and the removed validators that must not stop yet.</param>
    /// <param name="now">The current time.</param>
    /// <returns>The validators that have left; the caller stops them.</returns>
    public IReadOnlyList<NodeId> CompleteChanges(IReadOnlyList<NodeId> voters, IReadOnlyList<NodeId> members, VirtualTime now)
    {
        NodeId[] left = [.. _open.Where(o => !o.Joins && !members.Contains(o.Node)).Select(o => o.Node)];
        Close(o => o.Joins ? voters.Contains(o.Node) : left.Contains(o.Node), now);
        _nonMembers.UnionWith(left);
        return left;
    }

    private void Close(Func<Change, bool> isOver, VirtualTime now)
    {
        foreach (Change change in _open.Where(isOver).ToList())
        {
            _open.Remove(change);
            _done.Add(new FaultSpan(change.Text, change.Since.Milliseconds, now.Milliseconds));
        }
    }

    private sealed record Change(NodeId Node, bool Joins, string Text, VirtualTime Since);
}
