using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The receiver's side: NIC, CPU cost and delivery.</summary>
internal sealed partial class Connection
{
    private long _arriving;
    private long _received;
    private bool _paysReceiveCost;

    private void OnPieceAtIngress(long position, bool hasPassed)
    {
        if (_receiverClosed || !TryLocate(position, out long number))
            return;
        if (DropIfCut(number))
            return;
        TakeReceiverMemory(ref _messages[number]);
        if (_receiverClosed)
            return;
        _ingress!.Arrived = position;
        _ingress.Lane.Offer(_ingress, hasPassed ? _kernel.Now - _ingress.Lane.TimeFor(_messages[number].Size) : _kernel.Now);
    }

    /// <summary>Finds the message whose piece ends at a position. False when it was lost.</summary>
    private bool TryLocate(long position, out long number)
    {
        _arriving = Math.Max(_arriving, _messages.Head);
        number = _arriving;
        if (number == _messages.Tail || position <= _messages[number].Begin)
            return false;
        while (_messages[number].End < position)
            number++;
        _arriving = number;
        return !_messages[number].IsLost;
    }

    private bool DropIfCut(long number)
    {
        if (!_path.IsCut)
            return false;
        Drop(number);
        _messages.RetireLost();
        return true;
    }

    /// <summary>A bulk message occupies the receiver's memory from its first piece until it is delivered. If the memory is full, the
    /// message is received anyway; the sender's window bounds these bytes.</summary>
    private void TakeReceiverMemory(ref MessageSlot slot)
    {
        if (_class == TrafficClass.Bulk && !slot.IsReceiving && _to.Memory is { } memory)
            slot.IsReceiving = memory.TryTake(slot.Size);
    }

    internal long NextIngressPiece() => NextArrivedPiece(_ingress!);

    /// <summary>The receiver's NIC serves a piece until <paramref name="finish"/>.</summary>
    internal void IngressServed(long bytes, VirtualTime finish)
    {
        long number = _ingress!.Message;
        ref MessageSlot slot = ref _messages[number];
        _ingress.Served += bytes;
        _to.Node.IngressBytes += bytes;
        if (_ingress.Served < slot.End)
        {
            CreditPiece(ref slot, bytes, finish);
            return;
        }
        _ingress.Message++;
        if (finish > _kernel.Now)
            Post(finish, ConnectionEvent.MessageReceived, number);
        else
            OnMessageReceived(number);
    }

    private void OnMessageArrived(long number)
    {
        if (_receiverClosed || number < _messages.Head || _messages[number].IsLost || DropIfCut(number))
            return;
        if (!_path.IsLocal)
        {
            _to.Node.IngressBytes += _messages[number].Size;
            _to.Node.Container.Host.IngressLane.CountPassing(_messages[number].Size);
        }
        TakeReceiverMemory(ref _messages[number]);
        OnMessageReceived(number);
    }

    private void OnMessageReceived(long number)
    {
        if (_receiverClosed)
            return;
        _received = Math.Max(_received, number + 1);
        HandOverInOrder();
    }

    private void HandOverInOrder()
    {
        while (!_receiverClosed && !_paysReceiveCost && _messages.Head < _received)
        {
            ref MessageSlot slot = ref _messages[_messages.Head];
            Duration cost = _network.Costs.ToReceive(slot.Size, slot.CompressedFrom);
            _to.Node.CompressionNs += slot.CompressedFrom * _network.Costs.DecompressPerByteNs;
            if (cost > Duration.Zero)
            {
                _paysReceiveCost = true;
                Charge(_to.Node, cost, ConnectionEvent.ReceivePaid);
                return;
            }
            HandOver();
        }
    }

    private void OnReceivePaid()
    {
        if (_receiverClosed)
            return;
        _paysReceiveCost = false;
        HandOver();
        HandOverInOrder();
    }

    private void HandOver()
    {
        ref MessageSlot slot = ref _messages[_messages.Head];
        NetworkMessage message = slot.Message!;
        long size = slot.Size;
        if (slot.IsReceiving)
            _to.Memory!.Return(size);
        _window.Credit(_kernel.Now + _path.ReturnLatency, slot.Uncredited, slot.IsHeld ? message : null);
        _messages.Retire();
        _to.Node.Counts.Received(size);
        if (message is MessageBundle bundle)
            HandOver(bundle);
        else
            _to.Receiver.Receive(_from.Node.Id, message, _class);
        if (_class == TrafficClass.Control && _to.Node.Repeaters is [.., var repeater] && message is not MessageBundle)
            repeater.OnDelivered(_from.Node.Id, message, _to);
    }

    /// <summary>Delivers the messages of a bundle in order. If one of them kills the receiver, the rest are dropped.</summary>
    private void HandOver(MessageBundle bundle)
    {
        foreach (NetworkMessage message in bundle.Messages)
        {
            if (!_receiverClosed)
                _to.Receiver.Receive(_from.Node.Id, message, _class);
        }
    }
}
