using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting;

/// <summary>A cost that a simulation counts or a fit finds: a <see cref="NodeCost"/>, or one of the operations that every table states.
/// There is one instance for each cost, so keys are compared by reference.</summary>
public sealed class CostKey
{
    private static readonly CostKey[] OfNode = [.. NodeCostKey.All.Select(key => new CostKey(
        key.Name, key.Unit, t => t.Node.Of(key.Cost), (t, v) => t with { Node = t.Node.With(key.Cost, v) }))];

    private readonly Func<CostTable, double> _read;
    private readonly Func<CostTable, double, CostTable> _write;

    private CostKey(string name, NodeCostUnit unit, Func<CostTable, double> read, Func<CostTable, double, CostTable> write) =>
        (Name, Unit, _read, _write) = (name, unit, read, write);

    /// <summary>See <see cref="CostTable.MessageConstantNs"/>.</summary>
    public static CostKey MessageConstant { get; } =
        Cpu("messageConstant", t => t.MessageConstantNs, (t, v) => t with { MessageConstantNs = v });

    /// <summary>See <see cref="CostTable.MessagePerByteNs"/>.</summary>
    public static CostKey MessagePerByte { get; } =
        Cpu("messagePerByte", t => t.MessagePerByteNs, (t, v) => t with { MessagePerByteNs = v });

    /// <summary>The check of a signature in the scheme of the scenario. See <see cref="CostTable.VerifySignatureNs"/>.</summary>
    public static CostKey VerifySignature { get; } =
        Cpu("verifySignature", t => t.VerifySignatureNs, (t, v) => t with { VerifySignatureNs = v });

    /// <summary>See <see cref="CostTable.HashConstantNs"/>.</summary>
    public static CostKey HashConstant { get; } = Cpu("hashConstant", t => t.HashConstantNs, (t, v) => t with { HashConstantNs = v });

    /// <summary>See <see cref="CostTable.HashPerByteNs"/>.</summary>
    public static CostKey HashPerByte { get; } = Cpu("hashPerByte", t => t.HashPerByteNs, (t, v) => t with { HashPerByteNs = v });

    /// <summary>See <see cref="CostTable.BatchPerTransactionNs"/>.</summary>
    public static CostKey BatchPerTransaction { get; } =
        Cpu("batchPerTransaction", t => t.BatchPerTransactionNs, (t, v) => t with { BatchPerTransactionNs = v });

    /// <summary>See <see cref="CostTable.RequestPerTransactionNs"/>.</summary>
    public static CostKey RequestPerTransaction { get; } =
        Cpu("requestPerTransaction", t => t.RequestPerTransactionNs, (t, v) => t with { RequestPerTransactionNs = v });

    /// <summary>See <see cref="CostTable.ApplyPerTransactionNs"/>.</summary>
    public static CostKey ApplyPerTransaction { get; } =
        Cpu("applyPerTransaction", t => t.ApplyPerTransactionNs, (t, v) => t with { ApplyPerTransactionNs = v });

    /// <summary>See <see cref="CostTable.StoreReadCpuNs"/>.</summary>
    public static CostKey StoreReadCpu { get; } = Cpu("storeReadCpu", t => t.StoreReadCpuNs, (t, v) => t with { StoreReadCpuNs = v });

    /// <summary>See <see cref="CostTable.StoreMissCpuNs"/>.</summary>
    public static CostKey StoreMissCpu { get; } = Cpu("storeMissCpu", t => t.StoreMissCpuNs, (t, v) => t with { StoreMissCpuNs = v });

    /// <summary>See <see cref="CostTable.StoreMergePerByteNs"/>.</summary>
    public static CostKey StoreMergePerByte { get; } =
        Cpu("storeMergePerByte", t => t.StoreMergePerByteNs, (t, v) => t with { StoreMergePerByteNs = v });

    /// <summary>See <see cref="CostTable.DiskSyncLatency"/>.</summary>
    public static CostKey DiskSyncLatency { get; } = new("diskSyncLatency", NodeCostUnit.Time,
        t => t.DiskSyncLatency.Nanoseconds, (t, v) => t with { DiskSyncLatency = new Duration((long)Math.Round(v)) });

    /// <summary>All keys.</summary>
    public static IReadOnlyList<CostKey> All { get; } =
    [
        MessageConstant, MessagePerByte, HashConstant, HashPerByte, BatchPerTransaction, RequestPerTransaction, ApplyPerTransaction,
        StoreReadCpu, StoreMissCpu, StoreMergePerByte, .. OfNode, VerifySignature, DiskSyncLatency,
    ];

    /// <summary>Its name in cost tables.</summary>
    public string Name { get; }

    /// <summary>What its values measure.</summary>
    public NodeCostUnit Unit { get; }

    /// <summary>The key of a cost of this project's node.</summary>
    public static implicit operator CostKey(NodeCost cost) => OfNode[(int)cost];

    /// <summary>The key with a name.</summary>
    /// <exception cref="ArgumentException">No key has that name.</exception>
    public static CostKey Named(string name) =>
        All.FirstOrDefault(key => key.Name == name) ?? throw new ArgumentException($"`{name}` is not a cost of a fit.", nameof(name));

    /// <summary>Its value in a table.</summary>
    public double In(CostTable table) => _read(table);

    /// <summary>Returns a table in which it has another value; not negative.</summary>
    public CostTable Set(CostTable table, double value) => _write(table, value);

    /// <inheritdoc/>
    public override string ToString() => Name;

    private static CostKey Cpu(string name, Func<CostTable, double> read, Func<CostTable, double, CostTable> write) =>
        new(name, NodeCostUnit.Cpu, read, write);
}
