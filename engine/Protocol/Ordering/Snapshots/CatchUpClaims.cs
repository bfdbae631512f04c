using Aurigraph.Units;

namespace Aurigraph.Ordering.Snapshots;

/// <summary>Tracks the nodes that were sent a snapshot, until they have caught up. The log must keep what follows a snapshot while it
/// travels, while it is restored, and while its receiver works off the backlog. Otherwise the receiver needs one snapshot after the
/// other.</summary>
/// <param name="patience">How long a node may make no progress before it is given up.</param>
public sealed class CatchUpClaims(Duration patience)
{
    private readonly SortedDictionary<NodeId, (LogIndex Reached, VirtualTime ProgressAt)> _nodes = [];

    /// <summary>What these nodes need of the log.</summary>
    public IEnumerable<LogClaim> Claims => _nodes.Values.Select(n => new LogClaim(n.Reached.Next, FollowsSnapshot: true));

    /// <summary>A snapshot up to an index sets out for a node.</summary>
    public void Begin(NodeId node, LogIndex snapshot, VirtualTime now) => _nodes[node] = (snapshot, now);

    /// <summary>Gives a node up.</summary>
    public void End(NodeId node) => _nodes.Remove(node);

    /// <summary>Notes how far the nodes have come, and ends the claims of those that have caught up or stand still.</summary>
    /// <param name="isUnderWay">Whether a node's snapshot is still being sent. A delivery has its own time limit.</param>
    /// <param name="confirmedBy">The last index that a node has confirmed; 0 if unknown.</param>
    /// <param name="caughtUp">A node that has confirmed this index is safe without a claim.</param>
    /// <param name="now">The current time.</param>
    public void Update(Func<NodeId, bool> isUnderWay, Func<NodeId, LogIndex> confirmedBy, LogIndex caughtUp, VirtualTime now)
    {
        foreach ((NodeId node, (LogIndex reached, VirtualTime progressAt)) in _nodes.ToArray())
        {
            LogIndex confirmed = confirmedBy(node);
            if (confirmed >= LogIndex.Max(reached, caughtUp))
                End(node);
            else if (confirmed > reached || isUnderWay(node))
                _nodes[node] = (LogIndex.Max(reached, confirmed), now);
            else if (now - progressAt >= patience)
                End(node);
        }
    }
}
