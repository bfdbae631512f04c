using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>A message that arrived and is handed to the node.</summary>
public readonly struct Arrival
{
    private readonly CreditLedger _ledger;
    private readonly long _early;

    internal Arrival(NodeId from, NetworkMessage message, TrafficClass trafficClass, CreditLedger ledger, long bytes, long early) =>
        (From, Message, Class, _ledger, Bytes, _early) = (from, message, trafficClass, ledger, bytes, early);

    /// <summary>The sender.</summary>
    public NodeId From { get; }

    /// <summary>The message.</summary>
    public NetworkMessage Message { get; }

    /// <summary>The lane it arrived on.</summary>
    public TrafficClass Class { get; }

    /// <summary>Its size on the wire: its <see cref="NetworkMessage.WireSize"/>, unless it was compressed.</summary>
    public long Bytes { get; }

    /// <summary>Confirms that the node has the message. The sender may then send as many bytes again. Call it once, from any
    /// thread.</summary>
    public void Delivered() => _ledger.Delivered(Bytes, _early);
}
