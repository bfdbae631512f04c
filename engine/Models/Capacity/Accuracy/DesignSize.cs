using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>The figures by which a design is compared with those of a ledger.</summary>
/// <param name="Nodes">Nodes of all roles.</param>
/// <param name="Tps">Committed transactions per second.</param>
/// <param name="BatchTransactions">Transactions per batch.</param>
public sealed record DesignSize(double Nodes, double Tps, double BatchTransactions)
{
    /// <summary>The size of a design at a rate. A batch holds its first transaction and those that reach its node within
    /// <c>batching.maxDelay</c>, up to its limits. This needs no run, so ledgers, runs and plans agree on it.</summary>
    public static DesignSize Of(ExperimentDefinition design, double tps)
    {
        BatchingSettings batching = design.Batching;
        int origins = design.Workload.ToLeader ? 1 : Math.Max(1, design.Deployment.AllNodes.Count(n => n.Role == design.Workload.SubmitTo));
        double full = Math.Min(batching.MaxTransactions,
            Math.Max(1, (double)batching.MaxBytes.Bytes / design.Workload.MeanSize.Bytes));
        return new DesignSize(design.Deployment.AllNodes.Count(), tps, Math.Min(full, 1 + (tps / origins * batching.MaxDelay.Seconds)));
    }
}
