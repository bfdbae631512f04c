namespace Aurigraph.Experiment;

/// <summary>What a process holds at one moment, beside the bytes in the memory accounts of its nodes. The counts are multiplied by
/// <see cref="NodeCosts"/>; the sizes follow from the scenario.</summary>
public readonly record struct FootprintParts
{
    /// <summary>Running nodes.</summary>
    public int Nodes { get; init; }

    /// <summary>Peers that the nodes exchange batches or entries with, summed over the nodes.</summary>
    public double Connections { get; init; }

    /// <summary>Entries in the logs of all nodes.</summary>
    public double LogEntries { get; init; }

    /// <summary>Transactions in the mempools of all nodes.</summary>
    public double QueuedTransactions { get; init; }

    /// <summary>Statuses that all nodes keep for their clients.</summary>
    public double Statuses { get; init; }

    /// <summary>How many nodes' worth of dead bodies wait for collection: from 0 to <see cref="Nodes"/>.</summary>
    public double BodyGarbage { get; init; }

    /// <summary>The most bytes of bodies per second that all nodes have received and copied so far.</summary>
    public double BodyRate { get; init; }

    /// <summary>The share of the most garbage of ledgers that waits for collection, from 0 to 1.</summary>
    public double LedgerGarbage { get; init; }

    /// <summary>Bytes of copies: of transactions that are queued or have a status, and of the checkpoints that are being written. It also
    /// has the garbage of a larger young generation.</summary>
    public double CopyBytes { get; init; }

    /// <summary>Bytes by which the young generation has grown because waiting transactions survived its collections.</summary>
    public double YoungGrowthBytes { get; init; }

    /// <summary>Bytes in the block cache, or of the balances if they are in memory, and of the outcomes that nodes keep.</summary>
    public double StateBytes { get; init; }

    /// <summary>Bytes in the write buffers.</summary>
    public double BufferBytes { get; init; }

    /// <summary>Bytes that the process holds without any load.</summary>
    public double IdleBytes(NodeCosts costs) => Nodes == 0 ? 0 : costs.Of(NodeCost.MemoryPerProcess)
        + (Nodes * costs.Of(NodeCost.MemoryPerNode)) + (Connections * costs.Of(NodeCost.MemoryPerConnection));

    /// <summary>Bytes of the managed heap that the load adds to the accounts of the nodes, if nothing limits the heap.</summary>
    public double HeapBytes(NodeCosts costs) => (LogEntries * costs.Of(NodeCost.MemoryPerLogEntry))
        + (QueuedTransactions * costs.Of(NodeCost.MemoryPerQueuedTransaction)) + (Statuses * costs.Of(NodeCost.MemoryPerStatus))
        + (BodyGarbage * costs.Of(NodeCost.MemoryBodyGarbage)) + (LedgerGarbage * costs.Of(NodeCost.MemoryLedgerGarbage))
        + (BodyRate / 1e6 * costs.Of(NodeCost.MemoryPerBodyRate)) + YoungGrowthBytes;
}
