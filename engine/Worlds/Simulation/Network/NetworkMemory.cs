using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Network;

/// <summary>The memory that the network uses for one incarnation of a node. A message queued for several peers is counted once, since a
/// node keeps one copy for all of them.</summary>
internal sealed class NetworkMemory(IMemoryPort port)
{
    private readonly Dictionary<NetworkMessage, int> _holders = new(ReferenceEqualityComparer.Instance);
    private bool _isClosed;

    /// <summary>Bytes held now, for sending and receiving.</summary>
    internal long HeldBytes { get; private set; }

    /// <summary>Counts a message for one more peer. False when there is no memory for it.</summary>
    internal bool TryHold(NetworkMessage message, long size)
    {
        ref int peers = ref CollectionsMarshal.GetValueRefOrNullRef(_holders, message);
        if (!Unsafe.IsNullRef(ref peers))
        {
            peers++;
            return true;
        }
        if (!TryTake(size))
            return false;
        _holders.Add(message, 1);
        return true;
    }

    /// <summary>One peer no longer needs a message.</summary>
    internal void Release(NetworkMessage message)
    {
        if (_isClosed)
            return;
        if (message is MessageBundle bundle)
        {
            foreach (NetworkMessage inner in bundle.Messages)
                Release(inner);
            return;
        }
        if (--CollectionsMarshal.GetValueRefOrNullRef(_holders, message) > 0)
            return;
        _holders.Remove(message);
        Return(message.WireSize);
    }

    /// <summary>Allocates bytes for a message that is being received. False when there is no memory.</summary>
    internal bool TryTake(long bytes)
    {
        if (_isClosed || !port.TryTake(MemoryAccount.Network, bytes))
            return false;
        HeldBytes += bytes;
        return true;
    }

    /// <summary>Frees bytes allocated for receiving.</summary>
    internal void Return(long bytes)
    {
        if (_isClosed)
            return;
        HeldBytes -= bytes;
        port.Release(MemoryAccount.Network, bytes);
    }

    /// <summary>Frees everything: the incarnation has ended.</summary>
    internal void Close()
    {
        if (_isClosed)
            return;
        _isClosed = true;
        _holders.Clear();
        if (HeldBytes > 0)
            port.Release(MemoryAccount.Network, HeldBytes);
        HeldBytes = 0;
    }
}
