using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The traffic of one node's clients in one direction of its NIC. The sender bounds what waits.</summary>
internal sealed class ClientFlow(Kernel kernel, Lane lane) : Flow(lane, TrafficClass.Bulk)
{
    /// <summary>Sockets gather small messages. With one for each turn, clients would starve beside the chunks of bodies.</summary>
    private const long PieceBytes = 256_000;

    private readonly Queue<(long End, IKernelEvent Completion)> _waiting = new();
    private long _sent;
    private long _served;

    /// <summary>Queues at least one byte. The completion fires when the last has passed.</summary>
    public void Send(double bytes, IKernelEvent completion)
    {
        _sent += (long)bytes;
        _waiting.Enqueue((_sent, completion));
        Lane.Offer(this);
    }

    internal override long NextPiece() => Math.Min(PieceBytes, _sent - _served);

    internal override void PieceServed(long bytes, VirtualTime start, VirtualTime finish)
    {
        // The count of a lane must equal what nodes have sent each other. Clients only take its time.
        Lane.CountPassing(-bytes);
        _served += bytes;
        while (_waiting.TryPeek(out (long End, IKernelEvent Completion) next) && next.End <= _served)
            kernel.PostAt(finish, _waiting.Dequeue().Completion);
    }
}
