using Aurigraph.Units;

namespace Aurigraph.Node.Snapshots;

/// <summary>Spaces out the snapshots for a validator that refuses them. A refusal has no message of its own: the validator takes all
/// bytes, but then does not confirm the snapshot's index. Pure.</summary>
/// <param name="slowdown">The factor of a scale model.</param>
internal sealed class SnapshotPauses(double slowdown)
{
    private readonly Duration _first = Duration.FromMilliseconds(250) * slowdown;
    private readonly Duration _longest = Duration.FromSeconds(8) * slowdown;
    private readonly SortedDictionary<NodeId, Unconfirmed> _nodes = [];

    /// <summary>All bytes of a snapshot up to an index have reached a node. Its pause begins, and is twice as long as the last one unless
    /// the node has confirmed a snapshot since.</summary>
    public void OnDelivered(NodeId node, LogIndex snapshot, VirtualTime now)
    {
        Duration pause = _nodes.TryGetValue(node, out Unconfirmed? last) ? Duration.Min(last.Pause * 2, _longest) : _first;
        _nodes[node] = new Unconfirmed(snapshot, pause, now + pause);
    }

    /// <summary>Returns whether a node's next snapshot must wait. <see cref="Release"/> then names the node when the wait is
    /// over.</summary>
    public bool TryHold(NodeId node, VirtualTime now)
    {
        if (!_nodes.TryGetValue(node, out Unconfirmed? last))
            return false;
        last.IsHeld = now < last.Until;
        return last.IsHeld;
    }

    /// <summary>Returns the nodes whose snapshot was held and may go now. Forgets the nodes that have confirmed their snapshot.</summary>
    /// <param name="confirmedBy">The last index that a node has confirmed; 0 if unknown.</param>
    /// <param name="now">The current time.</param>
    public IReadOnlyList<NodeId> Release(Func<NodeId, LogIndex> confirmedBy, VirtualTime now)
    {
        List<NodeId> released = [];
        foreach ((NodeId node, Unconfirmed last) in _nodes.ToArray())
        {
            bool isConfirmed = confirmedBy(node) >= last.Snapshot;
            if (isConfirmed)
                Forget(node);
            if (last.IsHeld && (isConfirmed || now >= last.Until))
            {
                last.IsHeld = false;
                released.Add(node);
            }
        }
        return released;
    }

    /// <summary>Ends the pause of a node without releasing its snapshot.</summary>
    public void Forget(NodeId node) => _nodes.Remove(node);

    private sealed record Unconfirmed(LogIndex Snapshot, Duration Pause, VirtualTime Until)
    {
        public bool IsHeld { get; set; }
    }
}
