using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The memory that the network uses for one incarnation of a node. A message queued for several peers is counted once, since a
/// node keeps one copy for all of them.</summary>
internal sealed class NetworkMemory(Kernel kernel, IMemoryPort port) : IKernelEvent
{
    private readonly Dictionary<NetworkMessage, (int Peers, VirtualTime Until)> _holders = new(ReferenceEqualityComparer.Instance);
    private bool _isClosed;

    /// <summary>Bytes held now, for sending and receiving.</summary>
    internal long HeldBytes { get; private set; }

    /// <summary>Counts a message for one more peer. False when there is no memory for it.</summary>
    internal bool TryHold(NetworkMessage message, long size)
    {
        ref (int Peers, VirtualTime Until) held = ref CollectionsMarshal.GetValueRefOrNullRef(_holders, message);
        if (!Unsafe.IsNullRef(ref held))
        {
            held.Peers++;
            return true;
        }
        if (!TryTake(size))
            return false;
        _holders.Add(message, (1, kernel.Now));
        return true;
    }

    /// <summary>One peer needs a message only until its acknowledgement arrives. The last acknowledgement frees the memory.</summary>
    internal void Release(NetworkMessage message, VirtualTime acknowledged)
    {
        if (_isClosed)
            return;
        if (message is MessageBundle bundle)
        {
            foreach (NetworkMessage inner in bundle.Messages)
                Release(inner, acknowledged);
            return;
        }
        ref (int Peers, VirtualTime Until) held = ref CollectionsMarshal.GetValueRefOrNullRef(_holders, message);
        held = (held.Peers - 1, VirtualTime.Max(held.Until, acknowledged));
        if (held.Peers > 0)
            return;
        if (held.Until > kernel.Now)
            kernel.PostAt(held.Until, this, message.WireSize);
        else
            Return(message.WireSize);
        _holders.Remove(message);
    }

    /// <summary>The last acknowledgement of a message has arrived. The argument is its size.</summary>
    void IKernelEvent.Fire(long argument) => Return(argument);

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
