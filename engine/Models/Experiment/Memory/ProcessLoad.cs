namespace Aurigraph.Experiment;

/// <summary>What the nodes of a process did in a period, and what they hold at its end.</summary>
/// <param name="Seconds">Length of the period; not negative.</param>
/// <param name="Nodes">Nodes of the process that are running.</param>
/// <param name="Transactions">Transactions that the network made final in the period. Each node applies or archives all of them.</param>
/// <param name="Batches">The batches of these transactions.</param>
public readonly record struct ProcessLoad(double Seconds, int Nodes, double Transactions, double Batches)
{
    /// <summary>Entries in the logs of all its nodes.</summary>
    public double LogEntries { get; init; }

    /// <summary>Bytes in the mempools of all its nodes.</summary>
    public double MempoolBytes { get; init; }

    /// <summary>Bytes of the bodies of batches that all its nodes hold.</summary>
    public double BodyBytes { get; init; }

    /// <summary>Whether flushes wait for compaction, so that full write buffers stay in memory.</summary>
    public bool FlushesWait { get; init; }
}
