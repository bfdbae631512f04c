namespace Aurigraph.Calibration.Probes;

/// <summary>How far the sync of a log overtakes large writes. It reads the sample of the <see cref="DiskBandwidthProbe"/>, which must come
/// before it.</summary>
internal sealed class DiskSyncOvertakingProbe(LargeWrites writes) : ICostProbe
{
    /// <inheritdoc/>
    public string Key => "diskSyncOvertaking";

    /// <inheritdoc/>
    public string Source => $"measured: small syncs beside {LargeWrites.Writers} writers of large pieces";

    /// <inheritdoc/>
    public double Substitute => 0;

    /// <inheritdoc/>
    public double Sample() => writes.Overtaking;

    /// <inheritdoc/>
    public void Dispose()
    {
        // The set of probes owns the files.
    }
}
