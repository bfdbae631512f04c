namespace Aurigraph.Reports.Text;

/// <summary>What explains most of the transactions that a run did not commit.</summary>
internal enum LossReason
{
    FullDisks,

    /// <summary>They never reached a node, so no resource was short.</summary>
    NodesDown,

    /// <summary>They never reached a node, because their gateway was lost.</summary>
    GatewaysDown,
    Standstill,
    Resource,
    Fault,

    /// <summary>Nodes waited for their state store. The queues before them fill, and other resources are idle meanwhile.</summary>
    StoreStalled,
    Mempool,
    Unknown,
}
