using System.Buffers.Binary;
using Aurigraph.Live.Network.Agreement;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Receives the messages that a peer sends to this node on one lane.</summary>
internal sealed class IncomingLane(
    NodeId peer, NodeId self, TrafficClass trafficClass, int maxFrame, LaneTally tally, IArrivals arrivals) : IFrameSink
{
    /// <summary>Receives notices; null if the version of the lane has none, so that they are invalid frames.</summary>
    public Action<PeerNotice>? Noticed { get; init; }

    /// <inheritdoc/>
    public int LengthOf(ReadOnlySpan<byte> start)
    {
        int announced = BinaryPrimitives.ReadInt32LittleEndian(start);
        if (IsNotice(start))
            return NoticeFrames.Checked(announced);
        if (announced > maxFrame)
            throw new ConnectionException(RefusalKind.Oversize,
                $"a frame of {announced} bytes was announced; expected at most {maxFrame}: run the same scenario on both nodes");
        try
        {
            return WireCodec.LengthOf(start, maxFrame);
        }
        catch (WireFormatException fault)
        {
            throw Refuse(fault);
        }
    }

    /// <inheritdoc/>
    public void Take(ReadOnlyMemory<byte> frame, bool isOwned, CreditLedger ledger, long early)
    {
        if (IsNotice(frame.Span))
        {
            Noticed!(NoticeFrames.Read(frame.Span[ClientConnection.FrameHeader..]));
            tally.Received(frame.Length);
            ledger.Delivered(frame.Length, early);
            return;
        }
        WireEnvelope envelope = Decode(frame, !isOwned);
        if (envelope.From != peer || envelope.To != self)
            throw new ConnectionException(RefusalKind.Frame,
                $"a frame is addressed from {envelope.From} to {envelope.To}; expected {peer} to {self}");
        tally.Received(frame.Length);
        arrivals.Arrived(new Arrival(peer, envelope.Message, trafficClass, ledger, frame.Length, early));
    }

    private bool IsNotice(ReadOnlySpan<byte> frame) => Noticed is not null && frame[4] == NoticeFrames.FrameType;

    private static WireEnvelope Decode(ReadOnlyMemory<byte> frame, bool copyBodies)
    {
        try
        {
            return WireCodec.Decode(frame, copyBodies);
        }
        catch (WireFormatException fault)
        {
            throw Refuse(fault);
        }
    }

    private static ConnectionException Refuse(WireFormatException fault) =>
        new(fault.Error == WireError.Checksum ? RefusalKind.Checksum : RefusalKind.Frame, fault.Message, fault);
}
