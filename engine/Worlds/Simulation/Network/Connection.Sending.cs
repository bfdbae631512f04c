using Aurigraph.Experiment;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The sender's side: CPU cost and admission to the wire.</summary>
internal sealed partial class Connection
{
    private long _ready;
    private bool _paysSendCost;
    private VirtualTime _gateAt = VirtualTime.Never;

    /// <summary>Queues a message, or a bundle of messages, with its size on the wire.</summary>
    internal void Append(NetworkMessage message, long size)
    {
        long onWire = _network.OnWire(message, size);
        Buffer.Add(onWire);
        _messages.Append(message, onWire, _network.Compresses(size) ? size : 0, _class == TrafficClass.Bulk && _from.Memory is not null);
        _from.Node.Counts.Sent(onWire);
        if (!_paysSendCost && IsOpen)
            PaySendCosts();
    }

    /// <summary>Charges the CPU cost of the queued messages, one after the other. Messages without a cost pass at once.</summary>
    private void PaySendCosts()
    {
        while (_ready < _messages.Tail)
        {
            ref MessageSlot slot = ref _messages[_ready];
            bool leavesLoop = _from.Node.HandOverSend is not null && slot.Size >= LargeSends.BytesMin;
            Duration cost = _network.Costs.ToSend(leavesLoop ? 0 : slot.Size, slot.CompressedFrom);
            _from.Node.CompressionNs += slot.CompressedFrom * _network.Costs.CompressPerByteNs;
            if (cost > Duration.Zero || leavesLoop)
            {
                _paysSendCost = true;
                Charge(_from.Node, cost, leavesLoop ? ConnectionEvent.SendHandedOver : ConnectionEvent.SendPaid);
                break;
            }
            _ready++;
        }
        _egress.Lane.Offer(_egress);
    }

    private void OnSendHandedOver()
    {
        if (!IsOpen)
            return;
        (NetworkNode node, long bytes) = (_from.Node, _messages[_ready].Size);
        node.Counts.HandedOverBytes += bytes;
        var cost = new Duration((long)Math.Round(node.HandOverSend!() + (bytes * _network.Costs.PerByteNs)));
        node.Cores.SubmitJob(node.IndexInContainer, cost, parallelism: 1, this, Argument(ConnectionEvent.SendPaid));
    }

    private void OnSendPaid()
    {
        if (!IsOpen)
            return;
        _paysSendCost = false;
        _ready++;
        PaySendCosts();
    }

    /// <summary>Bytes that can enter the wire now: a whole control message, a chunk of a bulk message, or 0 while the window or the pace
    /// does not allow it. An event then tries again. If the path is cut, the message is lost here.</summary>
    internal long NextEgressPiece()
    {
        if (!IsOpen)
            return 0;
        while (_egress.Message < _ready)
        {
            if (!_path.IsCut)
                return Admit(_messages[_egress.Message].End - _egress.Served);
            Drop(_egress.Message);
            _messages.RetireLost();
        }
        return 0;
    }

    /// <summary>Whether transfers between the two nodes take no time, so that bulk messages need no chunks.</summary>
    private bool TakesNoTime => _egress.Lane.IsUnlimited && _link is null && _ingress is null && _path.ConnectionLimit.IsUnlimited;

    private long Admit(long remaining)
    {
        _window.Collect(_kernel.Now);
        long piece = remaining;
        if (_class == TrafficClass.Bulk)
        {
            long largest = TakesNoTime ? Math.Max(_network.Chunk, _network.Window - _window.Used) : _network.Chunk;
            piece = Math.Min(remaining, largest);
        }
        if (_window.Used > 0 && _window.Used + piece > _network.Window)
        {
            _window.WaitFor(piece);
            return 0;
        }
        if (_bucket.NextAt > _kernel.Now)
        {
            OpenGateAt(_bucket.NextAt);
            return 0;
        }
        _window.StopWaiting();
        return piece;
    }

    /// <summary>Whether an event will try to send another piece.</summary>
    internal bool IsGatePosted => _gateAt != VirtualTime.Never;

    /// <summary>Tries to send another piece at a time, or earlier if that is already planned.</summary>
    internal void OpenGateAt(VirtualTime at)
    {
        if (at >= _gateAt)
            return;
        _gateAt = at;
        Post(at, ConnectionEvent.GateOpens);
    }

    private void OnGateOpens()
    {
        if (_gateAt <= _kernel.Now)
            _gateAt = VirtualTime.Never;
        if (IsOpen)
            _egress.Lane.Offer(_egress);
    }
}
