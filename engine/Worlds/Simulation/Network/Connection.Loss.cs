using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Lost messages, and the end of the connection.</summary>
internal sealed partial class Connection
{
    /// <summary>The sender died: messages that have not left its NIC are lost, the others are delivered.</summary>
    internal void CloseSender()
    {
        _senderClosed = true;
        Buffer.SendGathered();
        _window.Close();
        for (long number = _messages.Head; number < _messages.Tail; number++)
        {
            if (number >= _egress.Message || _messages[number].SentAt > _kernel.Now)
                Drop(number);
        }
        _messages.RetireLost();
        if (!IsEmpty)
            _to.AddDraining(this);
    }

    /// <summary>The receiver died: all messages queued for it or in transit are lost. The sender's buffer and memory are freed.</summary>
    internal void CloseReceiver()
    {
        _receiverClosed = true;
        Buffer.SendGathered();
        for (long number = _messages.Head; number < _messages.Tail; number++)
            Drop(number);
        _messages.RetireLost();
        _window.Collect(VirtualTime.Never);
        _window.StopWaiting();
    }

    private void Drop(long number)
    {
        ref MessageSlot slot = ref _messages[number];
        if (slot.IsLost)
            return;
        _from.Node.Counts.Lost(slot.Size);
        NetworkMessage? released = slot.IsHeld ? slot.Message : null;
        _messages.Lose(ref slot);
        if (slot.IsReceiving)
            _to.Memory!.Return(slot.Size);
        if (number == _egress.Message)
            LeaveEgress(slot.End);
        long onWire = slot.Uncredited;
        slot.Uncredited = 0;
        if (onWire > 0 || released is not null)
            _window.Credit(_kernel.Now, onWire, released);
    }

    /// <summary>Skips the rest of the message that is being sent.</summary>
    private void LeaveEgress(long end)
    {
        Buffer.Remove(end - _egress.Served);
        _egress.Served = end;
        _egress.Message++;
        Buffer.NotifyDrained();
    }
}
