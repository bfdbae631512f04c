using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Flow control of a connection: a window limits the bytes in transit. The credit for a chunk starts back when the receiver's NIC
/// has the chunk; for the last chunk of a message, when the receiver has paid for the message. The throughput is thus at most window /
/// round trip, whatever the size of the messages. A piece larger than the window is sent alone.</summary>
internal sealed class SendWindow(
    Connection connection, VirtualNetwork network, NodeIncarnation sender, NetworkPath path, TrafficClass trafficClass)
{
    private readonly Kernel _kernel = network.Kernel;
    private CreditQueue _credits = new();
    private long _waitingPiece;
    private bool _isClosed;

    /// <summary>Bytes that occupy the window: in transit, or credited with the credit on its way back.</summary>
    internal long Used { get; private set; }

    /// <summary>Bytes of credits on their way back.</summary>
    internal long Returning => _credits.Bytes;

    /// <summary>Counts bytes that enter the wire.</summary>
    internal void Enter(long bytes) => Used += bytes;

    /// <summary>Sends a credit back.</summary>
    /// <param name="at">When it arrives.</param>
    /// <param name="bytes">Bytes that leave the window.</param>
    /// <param name="released">The message whose memory the sender can free; null for none.</param>
    internal void Credit(VirtualTime at, long bytes, NetworkMessage? released)
    {
        if (_isClosed)
        {
            Used -= bytes; // Nobody waits for the credit.
            return;
        }
        VirtualTime arrives = _credits.Add(at, bytes);
        if (released is not null)
            sender.Memory!.Release(released, arrives);
        if (_waitingPiece > 0 && !connection.IsGatePosted)
            WaitFor(_waitingPiece);
    }

    /// <summary>Takes the credits that have returned by a time.</summary>
    internal void Collect(VirtualTime until)
    {
        while (_credits.TryTake(until, out long bytes))
            Used -= bytes;
    }

    /// <summary>Tries again when there is room for a piece.</summary>
    internal void WaitFor(long piece)
    {
        _waitingPiece = piece;
        path.WindowWait(trafficClass).Start(_kernel.Now);
        VirtualTime at = _credits.WhenReturned(Math.Min(Used, Used + piece - network.Window));
        if (at < VirtualTime.Never)
            connection.OpenGateAt(VirtualTime.Max(at, _kernel.Now));
    }

    /// <summary>Ends a wait for credits.</summary>
    internal void StopWaiting()
    {
        if (_waitingPiece == 0)
            return;
        _waitingPiece = 0;
        path.WindowWait(trafficClass).Stop(_kernel.Now);
    }

    /// <summary>The sender died.</summary>
    internal void Close()
    {
        _isClosed = true;
        StopWaiting();
    }
}
