using System.Buffers.Binary;
using Aurigraph.Live.Network.Agreement;
using Aurigraph.Live.Network.Packing;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Receives the messages that a peer sends to this node on one lane.</summary>
internal sealed class IncomingLane(
    NodeId peer, NodeId self, TrafficClass trafficClass, int maxFrame, LaneTally tally, IArrivals arrivals) : IFrameSink
{
    /// <summary>Receives notices.</summary>
    public required Action<PeerNotice> Noticed { get; init; }

    /// <inheritdoc/>
    public int LengthOf(ReadOnlySpan<byte> start)
    {
        int announced = BinaryPrimitives.ReadInt32LittleEndian(start);
        if (IsNotice(start))
            return NoticeFrames.Checked(announced);
        if (announced > maxFrame)
            throw new ConnectionException(RefusalKind.Oversize,
                $"a frame of {announced} bytes was announced; expected at most {maxFrame}: run the same scenario on both nodes");
        return IsPacked(start) && announced > ClientConnection.FrameHeader ? announced : LengthOfMessage(start);
    }

    /// <inheritdoc/>
    public void Take(ReadOnlyMemory<byte> frame, bool isOwned, CreditLedger ledger, long early)
    {
        if (IsNotice(frame.Span))
        {
            Noticed(NoticeFrames.Read(frame.Span[ClientConnection.FrameHeader..]));
            tally.Received(frame.Length);
            ledger.Delivered(frame.Length, early);
            return;
        }
        bool isPacked = IsPacked(frame.Span);
        NetworkMessage last = isPacked ? DeliverAllButLast(frame.Span, ledger) : MessageIn(frame, copyBodies: !isOwned);
        if (isPacked)
            BodyPool.Return(frame);
        else
            last.ReturnHeadOf(frame);
        tally.Received(frame.Length);
        arrivals.Arrived(new Arrival(peer, last, trafficClass, ledger, frame.Length, early));
    }

    /// <summary>Unpacks a compressed frame. Its last message is returned, and carries the credit for all of them.</summary>
    private NetworkMessage DeliverAllButLast(ReadOnlySpan<byte> packed, CreditLedger ledger)
    {
        ReadOnlyMemory<byte> rest = PackedFrames.Unpack(packed[ClientConnection.FrameHeader..], maxFrame);
        for (bool isFirst = true; ; isFirst = false)
        {
            int length = rest.Length < WireFormat.Frame ? int.MaxValue : LengthOfMessage(rest.Span);
            if (length > rest.Length)
                throw new ConnectionException(RefusalKind.Frame, "a compressed frame ends in the middle of a message");
            // A body must not keep the other messages in memory.
            NetworkMessage message = MessageIn(rest[..length], copyBodies: !isFirst || length < rest.Length);
            rest = rest[length..];
            if (rest.IsEmpty)
                return message;
            arrivals.Arrived(new Arrival(peer, message, trafficClass, ledger, bytes: 0, early: 0));
        }
    }

    private NetworkMessage MessageIn(ReadOnlyMemory<byte> frame, bool copyBodies)
    {
        WireEnvelope envelope = Decode(frame, copyBodies);
        return envelope.From == peer && envelope.To == self
            ? envelope.Message
            : throw new ConnectionException(RefusalKind.Frame,
                $"a frame is addressed from {envelope.From} to {envelope.To}; expected {peer} to {self}");
    }

    private int LengthOfMessage(ReadOnlySpan<byte> start)
    {
        try
        {
            return WireCodec.LengthOf(start, maxFrame);
        }
        catch (WireFormatException fault)
        {
            throw Refuse(fault);
        }
    }

    private static bool IsPacked(ReadOnlySpan<byte> frame) => frame[4] == PackedFrames.FrameType;

    private static bool IsNotice(ReadOnlySpan<byte> frame) => frame[4] == NoticeFrames.FrameType;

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
