namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time of hashing one byte.</summary>
internal sealed class HashPerByteProbe : ICostProbe
{
    private readonly HashTimes _times = new();

    /// <inheritdoc/>
    public string Key => "hashPerByte";

    /// <inheritdoc/>
    public string Source => "measured: BLAKE3 of 256 KiB";

    /// <inheritdoc/>
    public double Substitute => 0;

    /// <inheritdoc/>
    public double Sample() => _times.Sample().PerByteNs;

    /// <inheritdoc/>
    public void Dispose()
    {
        // Nothing but memory to release.
    }
}
