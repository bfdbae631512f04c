using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>A value for each pair of a node and an origin of batches. All nodes handle a batch at about the same time, so the values of one
/// origin lie together in memory.</summary>
internal sealed class OriginTable<T>
{
    private readonly NodeMap<(NodeId Origin, NodeMap<T> Nodes)> _origins = new();

    /// <summary>The origins so far, in order.</summary>
    public IEnumerable<NodeId> Origins => _origins.Values().Select(o => o.Origin);

    /// <summary>The value of a pair; the default value at first.</summary>
    public ref T? At(NodeId node, NodeId origin)
    {
        ref (NodeId Origin, NodeMap<T> Nodes) row = ref _origins.At(origin);
        if (row.Origin.IsNone)
            row = (origin, new NodeMap<T>());
        return ref row.Nodes.At(node);
    }

    /// <summary>Resets all values of a node.</summary>
    public void Forget(NodeId node)
    {
        foreach (NodeId origin in Origins)
            At(node, origin) = default;
    }
}
