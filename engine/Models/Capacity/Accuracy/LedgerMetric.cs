namespace Aurigraph.Capacity.Accuracy;

/// <summary>A figure that a ledger of live runs compares.</summary>
/// <param name="Path">Its metric, as in thresholds.</param>
/// <param name="Key">Its name in the names of rows and in results.</param>
/// <param name="Words">Its name for readers.</param>
/// <param name="Unit">Its unit in a table of measurements.</param>
public sealed record LedgerMetric(string Path, string Key, string Words, string Unit)
{
    /// <summary>Median finality of a design that is not overloaded.</summary>
    public static LedgerMetric P50 { get; } = new("finality.p50", "p50", "finality p50", "ms");

    /// <summary>95th percentile of its finality.</summary>
    public static LedgerMetric P95 { get; } = new("finality.p95", "p95", "finality p95", "ms");

    /// <summary>CPU time of all nodes, as a share of the machine. Under overload it says little, because both runs fill the machine, so
    /// new ledgers have <see cref="CpuPerTransaction"/> instead.</summary>
    public static LedgerMetric Cpu { get; } = new("container.cpuUtilisation.sum", "cpu", "CPU time", "ratio");

    /// <summary>CPU time of all nodes for each final transaction.</summary>
    public static LedgerMetric CpuPerTransaction { get; } = new("cpu.perTransactionMs", "cpu", "CPU time per transaction", "ms");

    /// <summary>Peak memory of all containers.</summary>
    public static LedgerMetric Memory { get; } = new("container.memoryPeak.sum", "memory", "peak memory", "B");

    /// <summary>What an overloaded design commits.</summary>
    public static LedgerMetric Throughput { get; } = new("throughput.committedTps", "throughput", "highest throughput", "/s");

    /// <summary>The blocks that a state store reads for a transaction.</summary>
    public static LedgerMetric DiskReads { get; } = new("storage.readsPerTransaction", "reads", "disk reads per transaction", "count");

    /// <summary>What all nodes write to their disks.</summary>
    public static LedgerMetric WrittenBytes { get; } = new("storage.writtenBytesPerSecond", "written", "written bytes", "B/s");

    /// <summary>All of them, in the order of reports.</summary>
    public static IReadOnlyList<LedgerMetric> All { get; } =
        [P50, P95, Cpu, CpuPerTransaction, Memory, Throughput, DiskReads, WrittenBytes];
}
