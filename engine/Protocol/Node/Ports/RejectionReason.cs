namespace Aurigraph.Node.Ports;

/// <summary>Why a transaction was rejected.</summary>
public enum RejectionReason
{
    /// <summary>The mempool is full.</summary>
    Overloaded,

    /// <summary>The container has no memory left.</summary>
    Memory,

    /// <summary>The node is down.</summary>
    Unreachable,

    /// <summary>The signature is not that of the payer.</summary>
    Invalid,
}
