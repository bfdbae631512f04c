namespace Aurigraph.Calibration.Probes;

/// <summary>The bandwidth of large durable writes. Elapsed time, so other users of the disk matter.</summary>
internal sealed class DiskBandwidthProbe(LargeWrites writes) : ICostProbe
{
    /// <inheritdoc/>
    public string Key => "diskBandwidth";

    /// <inheritdoc/>
    public string Source => $"measured: {LargeWrites.Writers} threads replace large files, and sync each piece";

    /// <inheritdoc/>
    public double Substitute => 0.1;

    /// <inheritdoc/>
    public double Sample() => writes.Sample();

    /// <inheritdoc/>
    public void Dispose()
    {
        // The set of probes owns the files.
    }
}
