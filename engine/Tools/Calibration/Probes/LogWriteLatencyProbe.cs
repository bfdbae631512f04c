using Aurigraph.Calibration.Clocks;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Probes;

/// <summary>The latency of a durable write to the log. Elapsed time, so other users of the disk matter.</summary>
internal sealed class LogWriteLatencyProbe(DurableLog log) : IFactProbe
{
    private const int Writes = 20;

    /// <inheritdoc/>
    public string Key => "logWriteLatency";

    /// <inheritdoc/>
    public string Source => $"measured: durable write of 4 KiB to the log, in a file whose blocks are allocated, median of {Writes}";

    /// <inheritdoc/>
    public double Substitute => 0;

    /// <inheritdoc/>
    public double Sample()
    {
        double[] times = new double[Writes];
        for (int i = 0; i < Writes; i++)
            times[i] = RepeatedTiming.ElapsedTime(() => log.Write(DurableLog.Small));
        return Quantile.Median(times);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        // The log belongs to the caller.
    }
}
