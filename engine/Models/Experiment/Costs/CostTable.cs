using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The CPU time of each operation, and the speed of the disk. Times in nanoseconds are doubles, since some are below 1
/// ns.</summary>
public sealed partial record CostTable
{
    /// <summary>Name of the table, for reports.</summary>
    public required string Name { get; init; }

    /// <summary>Date of the measurement, such as <c>2026-11-30</c>; null if the table does not say.</summary>
    public string? Date { get; init; }

    /// <summary>The release whose node was measured; null if the table does not say, or describes other software.</summary>
    public string? Release { get; init; }

    /// <summary>The machine it was measured on; null if the table does not say.</summary>
    public string? Machine { get; init; }

    /// <summary>The speed of that machine at which the CPU costs apply, before the factors of the scenario's <c>machine</c>. It is above
    /// 0, and 1 is the reference core. Null if the table does not say.</summary>
    public double? MachineSpeed { get; init; }

    /// <summary>The other software that the costs were fitted to, and that this project's node stands in for; null if they are those of
    /// this project's node.</summary>
    public string? Software { get; init; }

    /// <summary>What was far off when the costs were checked against the past of their network; null if nothing was.</summary>
    public string? FailedCheck { get; init; }

    /// <summary>Sentences on why the CPU time of the user's application is a guess; null if it was measured, or without such an
    /// application. The times themselves are in the workload's mix.</summary>
    public string? ApplicationGuess { get; init; }

    /// <summary>CPU time per network message at each end, nanoseconds.</summary>
    public required double MessageConstantNs { get; init; }

    /// <summary>What only a running network of this project's node shows: wake-ups, idle work, garbage collection and more.</summary>
    public NodeCosts Node { get; init; } = NodeCosts.None;

    /// <summary>CPU time per byte of a message at each end, nanoseconds.</summary>
    public required double MessagePerByteNs { get; init; }

    /// <summary>CPU time per byte that the sender of a message compresses, nanoseconds.</summary>
    public double CompressPerByteNs { get; init; }

    /// <summary>CPU time per byte of decompressed data at the receiver of a compressed message, nanoseconds.</summary>
    public double DecompressPerByteNs { get; init; }

    /// <summary>CPU time of verifying the signature of a transaction, nanoseconds.</summary>
    public required double VerifySignatureNs { get; init; }

    /// <summary>How many times as fast an Ed25519 signature is checked in a full group as by itself; at least 1.
    /// <see cref="SignatureCosts"/> says where it applies.</summary>
    public double VerifyGroupSpeedup { get; init; } = 1;

    /// <summary>The CPU time of a signature that one thread checks together with others, as a share of <see cref="VerifySignatureNs"/>.
    /// From a single signature to a full group, measured times fall about as one over the square root of the group's size.</summary>
    /// <param name="signatures">The signatures of that thread. Fewer than 1 count as 1.</param>
    public double VerifyShareAmong(double signatures)
    {
        double size = Math.Max(1, signatures / SignatureGroups.GroupsOf(signatures));
        double ofFull = 1 / VerifyGroupSpeedup, rootOfFull = Math.Sqrt(SignatureGroups.SizeMax);
        return ofFull + ((1 - ofFull) * ((rootOfFull / Math.Sqrt(size)) - 1) / (rootOfFull - 1));
    }

    /// <summary>CPU time per hash, without its bytes, nanoseconds.</summary>
    public required double HashConstantNs { get; init; }

    /// <summary>CPU time per hashed byte, nanoseconds.</summary>
    public required double HashPerByteNs { get; init; }

    /// <summary>CPU time of adding a transaction to a batch, nanoseconds.</summary>
    public required double BatchPerTransactionNs { get; init; }

    /// <summary>CPU time per transaction that a client submits, on any core of the admitting node, nanoseconds: receive, decode and answer
    /// the request.</summary>
    public double RequestPerTransactionNs { get; init; }

    /// <summary>CPU time per transaction that a client submits, under a lock of the admitting node, nanoseconds. The node admits at most
    /// one transaction in this time.</summary>
    public double SerialPerTransactionNs { get; init; }

    /// <summary>CPU time under the same lock to send a copy of the transaction, for each voter other than the admitting node,
    /// nanoseconds.</summary>
    public double SerialPerCopyNs { get; init; }

    /// <summary>Total time under the lock per transaction, nanoseconds.</summary>
    /// <param name="copies">Number of voters other than the admitting node.</param>
    public double SerialNs(int copies) => SerialPerTransactionNs + (SerialPerCopyNs * copies);

    /// <summary>CPU time of applying a transaction, nanoseconds.</summary>
    public required double ApplyPerTransactionNs { get; init; }

    /// <summary>CPU time of switching to another job when more are runnable than there are cores, nanoseconds.</summary>
    public required double ContextSwitchNs { get; init; }

    /// <summary>Latency of a durable write.</summary>
    public required Duration DiskSyncLatency { get; init; }

    /// <summary>Bandwidth of writes.</summary>
    public required Bandwidth DiskBandwidth { get; init; }

    /// <summary>Bandwidth of reads; null if it is that of writes. Reads and writes share the time of the disk.</summary>
    public Bandwidth? DiskReadBandwidth { get; init; }

    /// <summary>Random block reads that the disk completes per second at best; infinite if only its bandwidth limits them.</summary>
    public double DiskReadIops { get; init; } = double.PositiveInfinity;

    /// <summary>Reads that the disk serves at once; infinite for no limit. Together with <see cref="DiskReadLatency"/> this limits the rate
    /// of reads (Little's law).</summary>
    public double DiskQueueDepth { get; init; } = double.PositiveInfinity;

    /// <summary>Longest uninterrupted use of a core.</summary>
    public required Duration Quantum { get; init; }

    /// <summary>Latency of reading a block from an idle disk.</summary>
    public Duration DiskReadLatency { get; init; }

    /// <summary>CPU time per block that the state store reads from disk, nanoseconds: system call, checksum, decompression, and adding it
    /// to the cache.</summary>
    public double StoreMissCpuNs { get; init; }

    /// <summary>CPU time per account that is looked up in the state store, cached or not, nanoseconds.</summary>
    public double StoreReadCpuNs { get; init; }

    /// <summary>Accounts that a transaction reads and writes; not negative.</summary>
    public double StoreReadsPerTransaction { get; init; }

    /// <summary>How many accounts are looked up at once for each lane that applies: threads of the store that each wait for a block. At
    /// least 1.</summary>
    public double StoreReadAhead { get; init; } = 1;

    /// <summary>Bytes of state that a transaction writes, before write amplification; positive. By default the size of the accounts that it
    /// names.</summary>
    public ByteCount StateBytesPerTransaction { get; init; } = new(250);

    /// <summary>CPU time per byte that compactions merge, before compression, nanoseconds.</summary>
    public double StoreMergePerByteNs { get; init; }

    /// <summary>The CPU time of merging a byte of records of <see cref="RecordBytes"/>, as a share of <see cref="StoreMergePerByteNs"/>, so
    /// that both are scaled together. Not negative; null if the table states none.</summary>
    public double? RecordMergeShare { get; init; }

    /// <summary>The size of the records for which <see cref="RecordMergeShare"/> is stated, bytes.</summary>
    public const int RecordBytes = 1_000;

    /// <summary>The CPU time of flushing or merging a byte of records, nanoseconds; null if the table states none.</summary>
    /// <param name="rowBytes">The size of a record with its key; at least 1.</param>
    public double? MergePerRecordByteNs(double rowBytes)
    {
        // Measured with RocksDB, for rows of 125 to 4,000 bytes: a row costs about as much as this many further bytes.
        const double RowCostBytes = 500;
        return RecordMergeShare * StoreMergePerByteNs * (1 + (RowCostBytes / rowBytes)) / (1 + (RowCostBytes / RecordBytes));
    }

    /// <summary>Size of compressed blocks relative to the state in them, in (0, 1].</summary>
    public double StoreCompressionRatio { get; init; } = 1;

    /// <summary>Relative uncertainty of each cost: half the width of its interval, so that 0.25 means 25 % more or less. Above 0, at most
    /// <see cref="UncertaintyMax"/>. The sum of the uncertainties of the table and of the target machine. The keys are from
    /// <see cref="InputNames"/>, sorted. Exact costs and costs of 0 have no entry.</summary>
    public IReadOnlyDictionary<string, double> Uncertainties { get; init; } = new SortedDictionary<string, double>(StringComparer.Ordinal);

    /// <summary>How each cost was determined, as far as the table says. The keys are from <see cref="InputNames"/>, sorted.</summary>
    public IReadOnlyDictionary<string, string> Sources { get; init; } = new SortedDictionary<string, string>(StringComparer.Ordinal);
}
