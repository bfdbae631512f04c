using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Probes;

/// <summary>How many times as fast the state store merges a byte of large records as a byte of accounts. The two merges follow each other,
/// so the speed of the machine cancels out.</summary>
/// <param name="accounts">Merges accounts.</param>
/// <param name="records">Merges rows of <see cref="CostTable.LargeRowBytes"/>.</param>
internal sealed class StoreRecordSpeedupProbe(StoreMergePerByteProbe accounts, StoreMergePerByteProbe records) : ICostProbe
{
    /// <summary>The name of the cost.</summary>
    public const string Name = "storeRecordSpeedup";

    private const double SpeedupMax = 30;

    /// <inheritdoc/>
    public string Key => Name;

    /// <inheritdoc/>
    public string Source => $"measured: a RocksDB compaction of accounts beside one of records of {CostTable.LargeRowBytes} bytes";

    /// <inheritdoc/>
    public double Substitute => accounts.Substitute;

    /// <inheritdoc/>
    public double Sample() => Math.Clamp(accounts.Sample() / Math.Max(double.Epsilon, records.Sample()), 1, SpeedupMax);

    /// <summary>Does nothing, because the set of probes owns both stores.</summary>
    public void Dispose()
    {
    }
}
