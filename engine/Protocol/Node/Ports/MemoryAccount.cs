namespace Aurigraph.Node.Ports;

/// <summary>What a node uses memory for.</summary>
public enum MemoryAccount
{
    /// <summary>Transactions from submission until they are final, on the node that admitted them.</summary>
    Mempool,

    /// <summary>Batch bodies: on a validator until they are durable and applied, on a business or slim node until they are
    /// applied.</summary>
    Bodies,

    /// <summary>Log entries.</summary>
    Log,

    /// <summary>Cache of the state store.</summary>
    StateCache,

    /// <summary>Write buffers of the state store.</summary>
    WriteBuffer,

    /// <summary>Messages queued for peers, and received messages that are not handled yet.</summary>
    Network,

    /// <summary>The process itself: its base and its thread stacks.</summary>
    Runtime,
}
