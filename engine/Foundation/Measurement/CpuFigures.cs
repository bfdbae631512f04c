namespace Aurigraph.Measurement;

/// <summary>What all nodes together spent in the measurement window, for each transaction that became final in it. All figures are null if
/// none did.</summary>
/// <param name="PerTransactionMs">CPU time.</param>
/// <param name="CollectionPerTransactionMs">Time for which garbage collections stopped the processes; null in a simulation.</param>
/// <param name="AllocatedPerTransaction">Bytes that were allocated on the managed heaps; null in a simulation.</param>
public sealed record CpuFigures(double? PerTransactionMs, double? CollectionPerTransactionMs = null, double? AllocatedPerTransaction = null)
{
    /// <summary>The figures of a run in which nothing became final.</summary>
    public static CpuFigures None { get; } = new(PerTransactionMs: null);

    /// <summary>The figures of nodes that kept some cores busy to commit a number of transactions each second.</summary>
    public static CpuFigures Of(double cores, double committedTps) => committedTps > 0 ? new(cores / committedTps * 1e3) : None;
}
