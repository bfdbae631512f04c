using System.Collections;
using System.Runtime.CompilerServices;

namespace Aurigraph.Units;

/// <summary>A value for each node, where a look-up happens for every message or entry. Keys and values lie side by side in one array, so a
/// look-up costs one cache miss. Enumerates in the order of the nodes. Entries are never removed. Not thread-safe.</summary>
/// <remarks>Open addressing with double hashing (Knuth, TAOCP 3, section 6.4). The first place is the node's number, so neighbours lie
/// side by side, and the nodes of one role rarely collide.</remarks>
/// <typeparam name="T">The value. A node without an entry has the default value.</typeparam>
public sealed class NodeMap<T> : IEnumerable<T>
{
    private const uint GoldenRatio = 0x9E37_79B9;

    private (NodeId Node, T? Value)[] _slots = new (NodeId, T?)[2];
    private int _count;

    /// <summary>The value of a node; the default value if it has no entry.</summary>
    public T? this[NodeId node] => Find(_slots, node).Value;

    /// <summary>Returns the value of a node to change it, and adds an entry if there is none. The reference is valid until the next entry
    /// is added.</summary>
    /// <exception cref="ArgumentException">The node is <see cref="NodeId.None"/>.</exception>
    public ref T? At(NodeId node)
    {
        ref (NodeId Node, T? Value) slot = ref Find(_slots, node);
        return ref slot.Node.IsNone ? ref Add(node) : ref slot.Value;
    }

    /// <summary>Returns a copy of all values, in the order of their nodes.</summary>
    public T[] Values()
    {
        int[] keys = new int[_count];
        var values = new T[_count];
        int next = 0;
        foreach ((NodeId node, T? value) in _slots)
        {
            if (!node.IsNone)
                (keys[next], values[next++]) = (node.Key, value!);
        }
        Array.Sort(keys, values);
        return values;
    }

    /// <summary>Iterates over a copy of all values, in the order of their nodes.</summary>
    public IEnumerator<T> GetEnumerator() => Values().AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ref (NodeId Node, T? Value) Find((NodeId Node, T? Value)[] slots, NodeId node)
    {
        int place = node.Key & (slots.Length - 1);
        while (slots[place].Node.Key != node.Key && !slots[place].Node.IsNone)
            place = (place + (int)((((uint)node.Key * GoldenRatio) >> 8) | 1)) & (slots.Length - 1);
        return ref slots[place];
    }

    private ref T? Add(NodeId node)
    {
        if (node.IsNone)
            throw new ArgumentException("Only a node can have a value.", nameof(node));
        if (++_count * 5 > _slots.Length * 4)
        {
            var larger = new (NodeId, T?)[_slots.Length * 2];
            foreach ((NodeId Node, T? Value) old in _slots)
                Find(larger, old.Node) = old;
            _slots = larger;
        }
        ref (NodeId Node, T? Value) slot = ref Find(_slots, node);
        slot.Node = node;
        return ref slot.Value;
    }
}
