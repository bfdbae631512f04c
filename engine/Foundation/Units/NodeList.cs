using System.Collections;
using System.Runtime.CompilerServices;

namespace Aurigraph.Units;

/// <summary>Distinct nodes in a given order, with a look-up in constant time. Immutable, so all nodes of a simulation share one.</summary>
[CollectionBuilder(typeof(NodeList), nameof(Of))]
public sealed class NodeList : IReadOnlyList<NodeId>
{
    private readonly NodeId[] _nodes;

    // From 1, so that 0 stands for a node that is not in the list.
    private readonly NodeMap<int> _places = new();

    private NodeList(NodeId[] nodes)
    {
        _nodes = nodes;
        for (int i = 0; i < nodes.Length; i++)
            _places.At(nodes[i]) = i + 1;
    }

    /// <summary>The list without nodes.</summary>
    public static NodeList Empty { get; } = new([]);

    /// <inheritdoc/>
    public int Count => _nodes.Length;

    /// <inheritdoc/>
    public NodeId this[int index] => _nodes[index];

    /// <summary>Creates a list.</summary>
    /// <exception cref="ArgumentException">One of the nodes is <see cref="NodeId.None"/>.</exception>
    public static NodeList Of(ReadOnlySpan<NodeId> nodes) => nodes.IsEmpty ? Empty : new(nodes.ToArray());

    /// <summary>The place of a node, from 0; -1 if it is not in the list.</summary>
    public int IndexOf(NodeId node) => _places[node] - 1;

    /// <summary>Whether a node is in the list.</summary>
    public bool Contains(NodeId node) => _places[node] > 0;

    /// <inheritdoc/>
    public IEnumerator<NodeId> GetEnumerator() => _nodes.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
