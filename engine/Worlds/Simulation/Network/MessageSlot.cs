using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>One message of a connection, from sending until it is delivered or lost.</summary>
internal struct MessageSlot
{
    /// <summary>The message; null after it was lost.</summary>
    internal NetworkMessage? Message;

    /// <summary>Bytes on the wire.</summary>
    internal long Size;

    /// <summary>Bytes before compression; 0 when the message is not compressed.</summary>
    internal long CompressedFrom;

    /// <summary>The position after the message's last byte within the connection.</summary>
    internal long End;

    /// <summary>Bytes sent whose credit has not been returned yet.</summary>
    internal long Uncredited;

    /// <summary>When the last byte leaves the sender's NIC; <see cref="VirtualTime.Never"/> until that is known.</summary>
    internal VirtualTime SentAt;

    /// <summary>The one-way latency drawn for the message.</summary>
    internal Duration Latency;

    /// <summary>Whether the message was lost.</summary>
    internal bool IsLost;

    /// <summary>Whether the message occupies the sender's memory.</summary>
    internal bool IsHeld;

    /// <summary>Whether the message occupies the receiver's memory.</summary>
    internal bool IsReceiving;

    /// <summary>The position of the message's first byte.</summary>
    internal readonly long Begin => End - Size;
}
