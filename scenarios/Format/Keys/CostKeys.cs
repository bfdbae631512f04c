using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of cost tables. Each cost is a value, or a group of value, uncertainty and source.</summary>
internal static class CostKeys
{
    private const string FromBase = "from `base`";
    private const string FromBaseOrZero = "from `base`, else 0";

    /// <summary>Shape of most costs.</summary>
    public static readonly StatedShape<double> CpuCost = new(Quantities.Cost);

    public static readonly IReadOnlyList<(string Name, SignatureScheme Scheme)> Schemes =
    [
        ("none", SignatureScheme.None), ("ed25519", SignatureScheme.Ed25519), ("ecdsa-p256", SignatureScheme.EcdsaP256),
        ("ml-dsa-44", SignatureScheme.MlDsa44), ("ml-dsa-65", SignatureScheme.MlDsa65), ("ml-dsa-87", SignatureScheme.MlDsa87),
    ];

    public static readonly IReadOnlyList<Key<Stated<double>>> BySchemeKeys = [.. Schemes.Select(s => new Key<Stated<double>>(s.Name,
        CpuCost, "CPU time of one check.") { DefaultNote = FromBase })];
    public static readonly GroupShape ByScheme = new("costs by scheme", [.. BySchemeKeys]);

    public static readonly Key<string> Name = new("name", TextShape.Name,
        "Name of the table, shown in reports.") { DefaultNote = "name in the catalog or of the file, or `inline`" };
    public static readonly Key<string> Base = new("base", TextShape.File,
        "Cost table that supplies the missing keys: a name from the catalog or a path.") { DefaultNote = "`reference`" };
    public static readonly Key<string> Date = new("date", TextShape.Date, "When the costs were measured.") { DefaultNote = FromBase };
    public static readonly Key<string> MeasuredOn = new("machine", TextShape.Free,
        "Machine that the costs were measured on.") { DefaultNote = FromBase };
    public static readonly Key<string> Version = new("version", TextShape.Free,
        "Release of the node that the costs were measured with.") { DefaultNote = FromBase };
    public static readonly Key<string> Software = new("software", TextShape.Words,
        "Other software that the costs were fitted to. Reports then say that the node of this project stands in for it.")
        { DefaultNote = "none, unless `base` has it" };
    public static readonly Key<string> FailedCheck = new("failedCheck", TextShape.Free,
        "What was far off when `calibrate --prometheus` checked the costs against the past of their network. Reports repeat it.")
        { DefaultNote = "none, unless `base` has it" };
    public static readonly Key<KeyValues> Kernel = new("kernel", KernelKeys.Group,
        "Reference timings of that machine. `aurigraph-sim calibrate --quick` compares another machine with them.")
        { DefaultNote = FromBase };
    public static readonly Key<double> MachineSpeed = new("machineSpeed", Quantities.Number.Between(0.001, 1_000),
        "Speed of that machine at which the CPU costs apply, as live runs measure it. Comparisons with live runs correct for " +
        "the difference.") { DefaultNote = "none, unless `base` has it" };
    public static readonly Key<double> MachineSpeedSpread = new("machineSpeedSpread", Quantities.Number.Between(1, 1_000),
        "How much that speed varied during the calibration: its 90th percentile divided by its 10th. Runs ignore it.")
        { DefaultNote = "none, unless `base` has it" };
    public static readonly Key<Stated<double>> MessageConstant = Cost("messageConstant",
        "CPU time per network message, for sender and receiver each.");
    public static readonly Key<Stated<double>> MessagePerByte = Cost("messagePerByte",
        "CPU time per byte of a message, for sender and receiver each.");
    public static readonly Key<Stated<double>> CompressPerByte = Cost("compressPerByte", "CPU time per byte that a sender compresses.");
    public static readonly Key<Stated<double>> DecompressPerByte = Cost("decompressPerByte",
        "CPU time per byte of a decompressed message, for the receiver.");
    public static readonly Key<Either<Stated<double>>> VerifySignature = new("verifySignature",
        new StatedOrGroupShape<double>(CpuCost, ByScheme),
        "CPU time per signature check: one value for `crypto.scheme`, or one per scheme.") { DefaultNote = FromBase };
    public static readonly Key<double> VerifyGroupSpeedup = new("verifyGroupSpeedup", Quantities.Number.Between(1, 100),
        "How many times as fast an Ed25519 signature is checked in a full group as by itself, from 1 (no groups) to 100.")
    {
        DefaultNote = "from `base`, else 1",
    };
    public static readonly Key<Stated<double>> HashConstant = Cost("hashConstant", "CPU time per hash.");
    public static readonly Key<Stated<double>> HashPerByte = Cost("hashPerByte", "CPU time per byte hashed.");
    public static readonly Key<Stated<double>> BatchPerTransaction = Cost("batchPerTransaction",
        "CPU time to put a transaction into a batch.");
    public static readonly Key<Stated<double>> RequestPerTransaction = Cost("requestPerTransaction",
        "CPU time of the admitting node to receive, decode and answer a submitted transaction, on any core.");
    public static readonly Key<Stated<double>> SerialPerTransaction = Cost("serialPerTransaction",
        "CPU time that the admitting node spends on a submitted transaction under a lock, on one core at a time. " +
        "It limits the rate that a node admits.");
    public static readonly Key<Stated<double>> SerialPerCopy = Cost("serialPerCopy",
        "CPU time under the same lock to send a copy of the transaction, for each voter other than the admitting node.");
    public static readonly Key<Stated<double>> ApplyPerTransaction = Cost("applyPerTransaction", "CPU time to apply a transaction.");
    public static readonly Key<Stated<double>> ContextSwitch = Cost("contextSwitch",
        "CPU time per context switch, while more jobs are runnable than there are cores.");
    public static readonly Key<Stated<Duration>> DiskSyncLatency = new("diskSyncLatency", new StatedShape<Duration>(Quantities.Time),
        "Time of one durable write.") { DefaultNote = FromBase };
    public static readonly Key<Stated<Bandwidth>> DiskBandwidth = new("diskBandwidth", new StatedShape<Bandwidth>(Quantities.DiskBandwidth),
        "Disk throughput for writes, and for reads unless `diskReadBandwidth` is set. Reads, " +
        "writes and syncs share the disk.") { DefaultNote = FromBase };
    public static readonly Key<Stated<Bandwidth>> DiskReadBandwidth = new("diskReadBandwidth",
        new StatedShape<Bandwidth>(Quantities.DiskBandwidth),
        "Disk throughput for reads.") { DefaultNote = "`diskBandwidth` if this table sets it, else from `base`" };
    public static readonly Key<Stated<Rate>> DiskReadIops = new("diskReadIops", new StatedShape<Rate>(Quantities.DiskRate),
        "Most random block reads that the disk completes per second.") { DefaultNote = FromBase };
    public static readonly Key<double> DiskQueueDepth = new("diskQueueDepth", Quantities.DiskDepth,
        "Reads that the disk works on at the same time. Together with `diskReadLatency`, " +
        "this also limits the read rate.") { DefaultNote = FromBase };
    public static readonly Key<Stated<Duration>> DiskReadLatency = new("diskReadLatency", new StatedShape<Duration>(Quantities.Time),
        "Time to read one block from an idle disk.") { DefaultNote = FromBase };
    public static readonly Key<Stated<double>> StoreMissCpu = Cost("storeMissCpu",
        "CPU time per block that the state store reads from disk, in addition to the lookup.");
    public static readonly Key<Stated<double>> StoreReadCpu = Cost("storeReadCpu", "CPU time to look up an account in the state store.");
    public static readonly Key<double> StoreReadsPerTransaction = new("storeReadsPerTransaction", Quantities.Number.AtMost(1000),
        "Accounts that a transaction reads and writes.") { DefaultNote = FromBase };
    public static readonly Key<double> StoreReadAhead = new("storeReadAhead", Quantities.Number.Between(1, 1000),
        "Threads that look up accounts in the state store, for each transaction that a node applies in parallel. " +
        "Each thread waits for its block.") { DefaultNote = FromBase };
    public static readonly Key<Stated<ByteCount>> StateBytesPerTransaction = new("stateBytesPerTransaction",
        new StatedShape<ByteCount>(Quantities.Size.Positive().AtMost(new ByteCount(100_000_000))),
        "State that a transaction writes, before write amplification.") { DefaultNote = "from `base`, else the size of the accounts" };
    public static readonly Key<Stated<double>> StoreMergePerByte = Cost("storeMergePerByte",
        "CPU time per byte that compaction merges, before compression.");
    public static readonly Key<Stated<double>> StoreMergePerRecordByte = new("storeMergePerRecordByte", CpuCost,
        "CPU time per byte of records of 1 KB that the store flushes or merges. Smaller records cost more per byte.")
    {
        DefaultNote = "from `base`, else the costs of accounts",
    };
    public static readonly Key<double> StoreCompressionRatio = new("storeCompressionRatio", Quantities.Probability.Positive(),
        "Compressed size divided by original size of the state, with `storage.compression`.") { DefaultNote = FromBase };
    public static readonly Key<Duration> Quantum = new("quantum", Quantities.Time.Positive(),
        "Longest time that a job uses a core without interruption.") { DefaultNote = FromBase };

    public static readonly Key<KeyValues> Application = new("application", ApplicationCostKeys.Group,
        "CPU times of your own application, as `calibrate` measures them.") { DefaultNote = "none, unless in `base`" };

    /// <summary>The costs of this project's node, in the order of <see cref="NodeCostKey.All"/>.</summary>
    public static readonly IReadOnlyList<Key> OfNode = [.. NodeCostKey.All.Select(NodeKey)];

    /// <summary>Costs that are derived from others if neither a table nor its bases state them.</summary>
    public static readonly IReadOnlyList<Key> Derived =
        [VerifyGroupSpeedup, DiskReadBandwidth, StateBytesPerTransaction, StoreMergePerRecordByte];

    /// <summary>All costs.</summary>
    public static readonly IReadOnlyList<Key> Costs = [MessageConstant, MessagePerByte, CompressPerByte, DecompressPerByte, VerifySignature,
        VerifyGroupSpeedup, HashConstant, HashPerByte, BatchPerTransaction, RequestPerTransaction, SerialPerTransaction, SerialPerCopy,
        ApplyPerTransaction, ContextSwitch, DiskSyncLatency, DiskBandwidth, DiskReadBandwidth, DiskReadIops, DiskQueueDepth,
        DiskReadLatency, StoreReadCpu, StoreMissCpu, StoreReadsPerTransaction, StoreReadAhead, StateBytesPerTransaction, StoreMergePerByte,
        StoreMergePerRecordByte, StoreCompressionRatio, Quantum, .. OfNode];

    /// <summary>Costs that a table or its bases must state.</summary>
    public static readonly IReadOnlyList<Key> Required = [.. Costs.Except(Derived).Except(OfNode)];

    /// <summary>Optional facts about the origin of a table.</summary>
    public static readonly IReadOnlyList<Key> Origins =
        [Software, FailedCheck, Date, MeasuredOn, Version, Kernel, MachineSpeed, MachineSpeedSpread];

    public static readonly GroupShape Group = new("a cost table", [Name, Base, .. Origins, .. Costs, Application]);

    private static Key NodeKey(NodeCostKey key) => key.Unit switch
    {
        NodeCostUnit.Bytes => new Key<Stated<ByteCount>>(key.Name, new StatedShape<ByteCount>(Quantities.Size), key.Meaning)
            { DefaultNote = FromBaseOrZero },
        NodeCostUnit.Number => new Key<double>(
            key.Name, Quantities.Number.AtMost(key.Cost == NodeCost.DiskSyncOvertaking ? 1 : 10), key.Meaning)
            { DefaultNote = FromBaseOrZero },
        _ => new Key<Stated<double>>(key.Name, key.Cost is NodeCost.StartCpu or NodeCost.WarmUpCpu or NodeCost.CompileCpu
            ? new StatedShape<double>(Quantities.Cost.AtMost(1e12)) : CpuCost, key.Meaning) { DefaultNote = FromBaseOrZero },
    };

    private static Key<Stated<double>> Cost(string name, string meaning) => new(name, CpuCost, meaning) { DefaultNote = FromBase };
}
