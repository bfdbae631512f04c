namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time per byte of a durable write to the log.</summary>
internal sealed class LogWritePerByteProbe(DurableLog log) : IFactProbe
{
    private readonly LogWriteTimes _times = new(log);

    /// <inheritdoc/>
    public string Key => "logWritePerByte";

    /// <inheritdoc/>
    public string Source =>
        "measured: CPU time of durable writes of 4 KiB and 1 MiB to the log, including checksum and sync; a line through both";

    /// <inheritdoc/>
    public double Substitute => 0.1;

    /// <inheritdoc/>
    public double Sample() => _times.Sample().PerByteNs;

    /// <inheritdoc/>
    public void Dispose()
    {
        // The log belongs to the caller.
    }
}
