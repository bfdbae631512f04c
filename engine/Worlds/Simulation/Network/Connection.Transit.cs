using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The way from the sender's NIC to the receiver's.</summary>
internal sealed partial class Connection
{
    private LeakyBucket _bucket;
    private VirtualTime _lastArrival;
    private VirtualTime _lastAtIngress;

    /// <summary>The sender's NIC, or the local lane, serves a piece from <paramref name="start"/> to <paramref name="finish"/>.</summary>
    internal void EgressServed(long bytes, VirtualTime start, VirtualTime finish)
    {
        long number = _egress.Message;
        ref MessageSlot slot = ref _messages[number];
        if (_egress.Served == slot.Begin)
            slot.Latency = _path.DrawLatency(_class);
        _egress.Served += bytes;
        Buffer.Remove(bytes);
        _window.Enter(bytes);
        slot.Uncredited += bytes;
        if (_path.IsLocal)
            _from.Node.Counts.LocalBytes += bytes;
        else
            _from.Node.EgressBytes += bytes;
        _path.SentBytes += bytes;
        VirtualTime last = finish;
        if (!_path.ConnectionLimit.IsUnlimited)
        {
            last = VirtualTime.Max(finish, _bucket.LastByteAt(start, bytes, _path.ConnectionLimit, _path.LimitEnds));
            _path.Limited(_class).Book(_kernel.Now, Duration.Min(last - start, _path.ConnectionLimit.TimeFor(new ByteCount(bytes))));
        }
        long position = _egress.Served;
        if (position == slot.End)
        {
            slot.SentAt = last;
            _egress.Message++;
        }
        if (_link is null)
            Travel(number, position, bytes, start, last);
        else
            ApproachLink(position, bytes, start, last);
        Buffer.NotifyDrained();
    }

    /// <summary>Offers a piece to the shared link at such a time that, on a free link, both end with the piece's last byte.</summary>
    private void ApproachLink(long position, long bytes, VirtualTime first, VirtualTime last)
    {
        var at = VirtualTime.Max(first, last - _link!.Lane.TimeFor(bytes));
        if (at > _kernel.Now)
            Post(at, ConnectionEvent.PieceAtLink, position);
        else
            OnPieceAtLink(position);
    }

    private void OnPieceAtLink(long position)
    {
        if (_receiverClosed)
            return;
        _link!.Arrived = position;
        _link.Lane.Offer(_link);
    }

    internal long NextLinkPiece() => NextArrivedPiece(_link!);

    /// <summary>The shared link serves a piece.</summary>
    internal void LinkServed(long bytes, VirtualTime start, VirtualTime finish)
    {
        long number = _link!.Message;
        _link.Served += bytes;
        _from.Node.Counts.LinkBytes += bytes;
        if (_link.Served == _messages[number].End)
            _link.Message++;
        Travel(number, _link.Served, bytes, start, finish);
    }

    /// <summary>Sends a piece on its way, or keeps it until the losses in it and before it are repaired.</summary>
    private void Travel(long number, long position, long bytes, VirtualTime start, VirtualTime finish)
    {
        var piece = new Piece(number, position, bytes, start, finish, _messages[number].Latency);
        if (_path.Loss > 0 || _blocked is { Count: > 0 })
            TravelWithLoss(piece);
        else
            Arrive(piece, Duration.Zero);
    }

    /// <summary>Lets a piece arrive after its latency and a delay, but not before anything sent earlier.</summary>
    private void Arrive(in Piece piece, Duration delay)
    {
        (long number, long position, long bytes, VirtualTime start, VirtualTime finish, Duration latency) = piece;
        var first = VirtualTime.Max(start + latency + delay, _lastArrival);
        var last = VirtualTime.Max(finish + latency + delay, _lastArrival);
        _lastArrival = last;
        // A message can be dropped while its pieces wait for a repair.
        if (number < _messages.Head || _messages[number].IsLost)
            return;
        ref MessageSlot slot = ref _messages[number];
        if (_ingress is not null)
            ApproachIngress(position, bytes, first, last, isWhole: bytes == slot.Size);
        else if (position == slot.End)
            Post(last, ConnectionEvent.MessageArrived, number);
        else
            CreditPiece(ref slot, bytes, last);
    }

    /// <summary>A short message gets one event, at its last byte. The NIC then books it in hindsight, and has usually been free.</summary>
    private void ApproachIngress(long position, long bytes, VirtualTime first, VirtualTime last, bool isWhole)
    {
        Duration transfer = _ingress!.Lane.TimeFor(bytes);
        VirtualTime begins = Later(first, last - transfer);
        bool isShort = isWhole && transfer < _network.Resolution;
        // Positions must reach the NIC in their order.
        _lastAtIngress = VirtualTime.Max(_lastAtIngress, isShort ? begins + transfer : begins);
        Post(_lastAtIngress, isShort ? ConnectionEvent.MessageAtIngress : ConnectionEvent.PieceAtIngress, position);
    }

    /// <summary>The later of two times, and not before now: a repaired piece may be known to arrive only after its first bytes
    /// have.</summary>
    private VirtualTime Later(VirtualTime a, VirtualTime b) => VirtualTime.Max(_kernel.Now, VirtualTime.Max(a, b));

    private void CreditPiece(ref MessageSlot slot, long bytes, VirtualTime at)
    {
        slot.Uncredited -= bytes;
        _window.Credit(at + _path.ReturnLatency, bytes, null);
    }

    /// <summary>The size of the next piece that has arrived at the link or at the receiver's NIC. Lost messages are skipped.</summary>
    private long NextArrivedPiece(LaneFlow flow)
    {
        if (_receiverClosed)
            return 0;
        flow.Message = Math.Max(flow.Message, _messages.Head);
        while (flow.Message < _messages.Tail && _messages[flow.Message].IsLost)
            flow.Message++;
        if (flow.Message >= _messages.Tail)
            return 0;
        ref MessageSlot slot = ref _messages[flow.Message];
        flow.Served = Math.Max(flow.Served, slot.Begin);
        long waiting = Math.Min(flow.Arrived, slot.End) - flow.Served;
        if (waiting <= 0)
            return 0;
        return _class == Node.Ports.TrafficClass.Control ? waiting : Math.Min(waiting, _network.Chunk);
    }

    /// <summary>A part of a message, which ends at a position of the connection and leaves from start to finish.</summary>
    private readonly record struct Piece(long Message, long Position, long Bytes, VirtualTime Start, VirtualTime Finish, Duration Latency);
}
