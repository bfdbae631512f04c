using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The traffic of one node's clients in one direction of its NIC. One submission passes in each turn, so a full NIC slows the
/// clients before the bodies that the node has admitted. The sender bounds what waits.</summary>
internal sealed class ClientFlow(Kernel kernel, Lane lane) : Flow(lane, TrafficClass.Bulk)
{
    private readonly Queue<(long Bytes, IKernelEvent Completion)> _waiting = new();

    /// <summary>Queues at least one byte. The completion fires when the last has passed.</summary>
    public void Send(double bytes, IKernelEvent completion)
    {
        _waiting.Enqueue(((long)bytes, completion));
        Lane.Offer(this);
    }

    internal override long NextPiece() => _waiting.Count == 0 ? 0 : _waiting.Peek().Bytes;

    internal override void PieceServed(long bytes, VirtualTime start, VirtualTime finish)
    {
        // The count of a lane must equal what nodes have sent each other. Clients only take its time.
        Lane.CountPassing(-bytes);
        kernel.PostAt(finish, _waiting.Dequeue().Completion);
    }
}
