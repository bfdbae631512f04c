namespace Aurigraph.Reports.Text;

/// <summary>What explains most of the transactions that a run did not commit.</summary>
internal enum LossReason
{
    FullDisks,

    /// <summary>They never reached a node, so no resource was short.</summary>
    NodesDown,
    Standstill,
    Resource,
    Fault,
    Mempool,
    Unknown,
}
