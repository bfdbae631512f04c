using Aurigraph.Units;

namespace Aurigraph.Live.Membership;

/// <summary>The nodes that are up, and those of them that cannot be reached. A process knows its own nodes, and learns of the others from
/// the cluster. Thread-safe.</summary>
internal sealed class MembershipView
{
    private readonly Lock _gate = new();
    private readonly SortedSet<NodeId> _own = [];
    private IReadOnlyList<NodeId> _others = [];

    /// <summary>The nodes that run in this process, in order.</summary>
    public IReadOnlyList<NodeId> Own
    {
        get
        {
            lock (_gate)
                return [.. _own];
        }
    }

    /// <summary>All nodes that are up, in order.</summary>
    public IReadOnlyList<NodeId> Up
    {
        get
        {
            lock (_gate)
                return [.. _own.Union(_others).Order()];
        }
    }

    /// <summary>The nodes of other processes that cannot be reached, in order.</summary>
    public IReadOnlyList<NodeId> Unreachable { get; private set; } = [];

    /// <summary>A node of this process has started or stopped.</summary>
    public void SetOwn(NodeId node, bool isRunning)
    {
        lock (_gate)
            _ = isRunning ? _own.Add(node) : _own.Remove(node);
    }

    /// <summary>Replaces what is known of other processes.</summary>
    public void SetOthers(IEnumerable<NodeId> up, IEnumerable<NodeId> unreachable)
    {
        lock (_gate)
            (_others, Unreachable) = ([.. up], [.. unreachable.Order()]);
    }
}
