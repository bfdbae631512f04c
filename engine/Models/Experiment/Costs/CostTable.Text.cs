using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Formats costs for readers.</summary>
public sealed partial record CostTable
{
    /// <summary>Returns a cost with its unit.</summary>
    /// <param name="key">One of <see cref="InputNames"/>.</param>
    /// <exception cref="ArgumentException">There is no such cost.</exception>
    public string Text(string key) => key switch
    {
        "messageConstant" => Time(MessageConstantNs),
        "messagePerByte" => Time(MessagePerByteNs),
        "verifySignature" => Time(VerifySignatureNs),
        "hashConstant" => Time(HashConstantNs),
        "hashPerByte" => Time(HashPerByteNs),
        "batchPerTransaction" => Time(BatchPerTransactionNs),
        "requestPerTransaction" => Time(RequestPerTransactionNs),
        "serialPerTransaction" => Time(SerialPerTransactionNs),
        "serialPerCopy" => Time(SerialPerCopyNs),
        "applyPerTransaction" => Time(ApplyPerTransactionNs),
        "contextSwitch" => Time(ContextSwitchNs),
        "compressPerByte" => Time(CompressPerByteNs),
        "decompressPerByte" => Time(DecompressPerByteNs),
        "storeReadCpu" => Time(StoreReadCpuNs),
        "storeMissCpu" => Time(StoreMissCpuNs),
        "storeMergePerByte" => Time(StoreMergePerByteNs),
        "diskSyncLatency" => Time(DiskSyncLatency.Nanoseconds),
        "diskReadLatency" => Time(DiskReadLatency.Nanoseconds),
        "diskBandwidth" => Text(DiskBandwidth),
        "diskReadBandwidth" => Text(DiskReadBandwidth ?? DiskBandwidth),
        "diskReadIops" => double.IsInfinity(DiskReadIops)
            ? "unlimited"
            : string.Create(CultureInfo.InvariantCulture, $"{DiskReadIops:0.###} /s"),
        "stateBytesPerTransaction" => string.Create(CultureInfo.InvariantCulture, $"{StateBytesPerTransaction.Bytes} B"),
        _ when NodeCostKey.All.FirstOrDefault(k => k.IsDrawn && k.Name == key) is { } known => Time(Node.Of(known.Cost)),
        _ => throw new ArgumentException($"`{key}` is not a cost. Use one of {string.Join(", ", InputNames)}.", nameof(key)),
    };

    private static string Text(Bandwidth bandwidth) =>
        bandwidth.IsUnlimited ? "unlimited" : string.Create(CultureInfo.InvariantCulture, $"{bandwidth.BytesPerSecond / 1e6:0.##} MB/s");

    private static string Time(double nanoseconds)
    {
        (double value, string unit) = nanoseconds switch
        {
            >= 1e6 => (nanoseconds / 1e6, "ms"),
            >= 1e3 => (nanoseconds / 1e3, "us"),
            _ => (nanoseconds, "ns"),
        };
        return string.Create(CultureInfo.InvariantCulture, $"{value:0.###} {unit}");
    }
}
