using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The costs as inputs that can be scaled one by one: to draw each from its uncertainty, to find what the result depends on, or to
/// relax a resource.</summary>
public sealed partial record CostTable
{
    /// <summary>The largest relative uncertainty. Below 1, so that no cost can drop to 0.</summary>
    public const double UncertaintyMax = 0.95;

    private static readonly SortedDictionary<string, CostInput> Inputs = new(NodeInputs(), StringComparer.Ordinal)
    {
        ["messageConstant"] = new(t => t.MessageConstantNs == 0, (t, f) => t with { MessageConstantNs = t.MessageConstantNs * f }),
        ["messagePerByte"] = new(t => t.MessagePerByteNs == 0, (t, f) => t with { MessagePerByteNs = t.MessagePerByteNs * f }),
        ["compressPerByte"] = new(t => t.CompressPerByteNs == 0, (t, f) => t with { CompressPerByteNs = t.CompressPerByteNs * f }),
        ["decompressPerByte"] = new(t => t.DecompressPerByteNs == 0, (t, f) => t with { DecompressPerByteNs = t.DecompressPerByteNs * f }),
        ["verifySignature"] = new(t => t.VerifySignatureNs == 0, (t, f) => t with { VerifySignatureNs = t.VerifySignatureNs * f }),
        ["hashConstant"] = new(t => t.HashConstantNs == 0, (t, f) => t with { HashConstantNs = t.HashConstantNs * f }),
        ["hashPerByte"] = new(t => t.HashPerByteNs == 0, (t, f) => t with { HashPerByteNs = t.HashPerByteNs * f }),
        ["batchPerTransaction"] = new(
            t => t.BatchPerTransactionNs == 0, (t, f) => t with { BatchPerTransactionNs = t.BatchPerTransactionNs * f }),
        ["applyPerTransaction"] = new(
            t => t.ApplyPerTransactionNs == 0, (t, f) => t with { ApplyPerTransactionNs = t.ApplyPerTransactionNs * f }),
        ["requestPerTransaction"] = new(
            t => t.RequestPerTransactionNs == 0, (t, f) => t with { RequestPerTransactionNs = t.RequestPerTransactionNs * f }),
        ["serialPerTransaction"] = new(
            t => t.SerialPerTransactionNs == 0, (t, f) => t with { SerialPerTransactionNs = t.SerialPerTransactionNs * f }),
        ["serialPerCopy"] = new(t => t.SerialPerCopyNs == 0, (t, f) => t with { SerialPerCopyNs = t.SerialPerCopyNs * f }),
        ["contextSwitch"] = new(t => t.ContextSwitchNs == 0, (t, f) => t with { ContextSwitchNs = t.ContextSwitchNs * f }),
        ["diskSyncLatency"] = new(t => t.DiskSyncLatency == Duration.Zero, (t, f) => t with { DiskSyncLatency = t.DiskSyncLatency * f }),
        ["diskBandwidth"] = new(
            t => t.DiskBandwidth.IsUnlimited, (t, f) => t with { DiskBandwidth = new Bandwidth(t.DiskBandwidth.BytesPerSecond / f) }),
        ["diskReadBandwidth"] = new(t => t.DiskReadBandwidth is null or { IsUnlimited: true },
            (t, f) => t with { DiskReadBandwidth = new Bandwidth(t.DiskReadBandwidth!.Value.BytesPerSecond / f) }),
        ["diskReadIops"] = new(t => double.IsInfinity(t.DiskReadIops), (t, f) => t with { DiskReadIops = t.DiskReadIops / f }),
        ["diskReadLatency"] = new(t => t.DiskReadLatency == Duration.Zero, (t, f) => t with { DiskReadLatency = t.DiskReadLatency * f }),
        ["storeReadCpu"] = new(t => t.StoreReadCpuNs == 0, (t, f) => t with { StoreReadCpuNs = t.StoreReadCpuNs * f }),
        ["storeMissCpu"] = new(t => t.StoreMissCpuNs == 0, (t, f) => t with { StoreMissCpuNs = t.StoreMissCpuNs * f }),
        ["stateBytesPerTransaction"] = new(
            t => t.DiskBandwidth.IsUnlimited && t.StoreMergePerByteNs == 0,
            (t, f) => t with { StateBytesPerTransaction = new ByteCount((long)Math.Ceiling(t.StateBytesPerTransaction.Bytes * f)) }),
        ["storeMergePerByte"] = new(t => t.StoreMergePerByteNs == 0, (t, f) => t with { StoreMergePerByteNs = t.StoreMergePerByteNs * f }),
    };

    /// <summary>Names of the costs as in cost tables, sorted.</summary>
    public static IReadOnlyList<string> InputNames { get; } = [.. Inputs.Keys];

    /// <summary>Returns the table with one cost multiplied. For a bandwidth, the factor applies to the time per byte, so that a factor
    /// above 1 always makes things worse. A cost of 0 and an unlimited bandwidth stay as they are.</summary>
    /// <param name="key">One of <see cref="InputNames"/>.</param>
    /// <param name="factor">Above 0 and finite.</param>
    /// <exception cref="ArgumentException">There is no such cost.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The factor is not finite and above 0.</exception>
    public CostTable Scaled(string key, double factor)
    {
        if (!(factor > 0) || double.IsInfinity(factor))
            throw new ArgumentOutOfRangeException(nameof(factor), factor, "The factor must be finite and above 0.");
        CostInput input = Input(key);
        return input.IsNothing(this) ? this : input.Scale(this, factor);
    }

    /// <summary>Returns the table for cores that are some times as fast. Delays, sizes and the disk stay as they are.</summary>
    /// <param name="coreSpeed">The factor for all work but signature checks; above 0.</param>
    /// <param name="cryptoSpeed">The factor for signature checks; above 0.</param>
    public CostTable OnCoresOfSpeed(double coreSpeed, double cryptoSpeed) => this with
    {
        VerifySignatureNs = VerifySignatureNs / cryptoSpeed,
        MessageConstantNs = MessageConstantNs / coreSpeed,
        MessagePerByteNs = MessagePerByteNs / coreSpeed,
        CompressPerByteNs = CompressPerByteNs / coreSpeed,
        DecompressPerByteNs = DecompressPerByteNs / coreSpeed,
        HashConstantNs = HashConstantNs / coreSpeed,
        HashPerByteNs = HashPerByteNs / coreSpeed,
        BatchPerTransactionNs = BatchPerTransactionNs / coreSpeed,
        RequestPerTransactionNs = RequestPerTransactionNs / coreSpeed,
        SerialPerTransactionNs = SerialPerTransactionNs / coreSpeed,
        SerialPerCopyNs = SerialPerCopyNs / coreSpeed,
        ApplyPerTransactionNs = ApplyPerTransactionNs / coreSpeed,
        ContextSwitchNs = ContextSwitchNs / coreSpeed,
        StoreReadCpuNs = StoreReadCpuNs / coreSpeed,
        StoreMissCpuNs = StoreMissCpuNs / coreSpeed,
        StoreMergePerByteNs = StoreMergePerByteNs / coreSpeed,
        Node = NodeCostKey.All.Where(key => key.Unit == NodeCostUnit.Cpu && Node.Of(key.Cost) > 0)
            .Aggregate(Node, (node, key) => node.With(key.Cost, Node.Of(key.Cost) / coreSpeed)),
    };

    /// <summary>Whether a cost is 0, or a bandwidth unlimited.</summary>
    /// <param name="key">One of <see cref="InputNames"/>.</param>
    /// <exception cref="ArgumentException">There is no such cost.</exception>
    public bool IsNothing(string key) => Input(key).IsNothing(this);

    private static Dictionary<string, CostInput> NodeInputs() => NodeCostKey.All.Where(k => k.IsDrawn).ToDictionary(
        k => k.Name,
        k => new CostInput(t => t.Node.Of(k.Cost) == 0, (t, f) => t with { Node = t.Node.With(k.Cost, t.Node.Of(k.Cost) * f) }),
        StringComparer.Ordinal);

    private static CostInput Input(string key) => Inputs.TryGetValue(key, out CostInput? input)
        ? input
        : throw new ArgumentException($"`{key}` is not a cost. Use one of {string.Join(", ", InputNames)}.", nameof(key));

    /// <summary>One cost.</summary>
    /// <param name="IsNothing">Whether the cost is 0, or unlimited, in a table.</param>
    /// <param name="Scale">Returns a table with the cost multiplied.</param>
    private sealed record CostInput(Func<CostTable, bool> IsNothing, Func<CostTable, double, CostTable> Scale);
}
