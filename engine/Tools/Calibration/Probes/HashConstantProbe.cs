namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time of a hash without its bytes. It varies between processes with the placement of code and memory, and a measurement
/// sees only one process.</summary>
internal sealed class HashConstantProbe : ICostProbe
{
    private readonly HashTimes _times = new();

    /// <inheritdoc/>
    public string Key => "hashConstant";

    /// <inheritdoc/>
    public string Source => "measured: BLAKE3 of 256 B minus its bytes, in one process";

    /// <inheritdoc/>
    public double Substitute => 0.15;

    /// <inheritdoc/>
    public double Sample() => _times.Sample().ConstantNs;

    /// <inheritdoc/>
    public void Dispose()
    {
        // Nothing but memory to release.
    }
}
