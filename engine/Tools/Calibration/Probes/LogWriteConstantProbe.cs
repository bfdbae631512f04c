namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time of a durable write to the log, without its bytes.</summary>
internal sealed class LogWriteConstantProbe(DurableLog log) : IFactProbe
{
    private readonly LogWriteTimes _times = new(log);

    /// <inheritdoc/>
    public string Key => "logWriteConstant";

    /// <inheritdoc/>
    public string Source =>
        "measured: CPU time of a durable write of 4 KiB to the log, including the sync, minus its bytes; " +
        "writes that wait together share it";

    /// <inheritdoc/>
    public double Substitute => 0.1;

    /// <inheritdoc/>
    public double Sample() => _times.Sample().ConstantNs;

    /// <inheritdoc/>
    public void Dispose()
    {
        // The log belongs to the caller.
    }
}
