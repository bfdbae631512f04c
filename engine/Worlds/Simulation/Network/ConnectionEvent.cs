namespace Aurigraph.Simulation.Network;

/// <summary>Events of a connection. The low bits of an event's argument hold the kind, the others a message number or a byte
/// position.</summary>
internal enum ConnectionEvent
{
    /// <summary>The send cost of the current message has been paid.</summary>
    SendPaid = 0,

    /// <summary>Credits or the pace allow another piece.</summary>
    GateOpens = 1,

    /// <summary>The last byte of a short message reaches the receiver's NIC. Value: the position after it.</summary>
    MessageAtIngress = 2,

    /// <summary>A piece reaches the shared link. Value: the position after its last byte.</summary>
    PieceAtLink = 3,

    /// <summary>A piece reaches the receiver's NIC. Value: the position after its last byte.</summary>
    PieceAtIngress = 4,

    /// <summary>A message reaches a receiver whose NIC takes no time. Value: its number.</summary>
    MessageArrived = 5,

    /// <summary>A message has passed the receiver's NIC. Value: its number.</summary>
    MessageReceived = 6,

    /// <summary>The receive cost of the current message has been paid.</summary>
    ReceivePaid = 7,

    /// <summary>Tells a refused sender that there is room again.</summary>
    DrainedNotice = 8,

    /// <summary>A sender that was refused for lack of memory can try again.</summary>
    MemoryRetry = 9,

    /// <summary>The first gathered message has waited for the maximum delay. Value: the number of bundles sent before.</summary>
    GatheringEnds = 10,

    /// <summary>The oldest lost packet is sent for the last time, unless that has happened sooner.</summary>
    RepairDue = 11,

    /// <summary>The loop has done its part for the current message, and another thread writes the bytes.</summary>
    SendHandedOver = 12,
}
