namespace Aurigraph.Calibration.Probes;

/// <summary>How much compression shrinks stored accounts. Keys, names and hashes do not shrink.</summary>
internal sealed class StoreCompressionRatioProbe(StoreReads reads) : ICostProbe
{
    /// <inheritdoc/>
    public string Key => "storeCompressionRatio";

    /// <inheritdoc/>
    public string Source => "measured: size of RocksDB files with Snappy, relative to the accounts in them";

    /// <inheritdoc/>
    public double Substitute => 0.1;

    /// <inheritdoc/>
    public double Sample() => reads.CompressionRatio;

    /// <inheritdoc/>
    public void Dispose()
    {
        // The stores belong to the caller.
    }
}
