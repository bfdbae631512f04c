namespace Aurigraph.Simulation.Network;

/// <summary>The lanes that a connection can pass.</summary>
internal enum LaneStage
{
    /// <summary>The sender's NIC, or the local lane.</summary>
    Egress,

    /// <summary>A shared link with its own bandwidth.</summary>
    Link,

    /// <summary>The receiver's NIC.</summary>
    Ingress,
}
