using Aurigraph.Calibration.Clocks;

namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time of durable writes to the log, as a line through small and large writes. Includes the CPU time of the sync, but not
/// waiting for the disk.</summary>
internal sealed class LogWriteTimes(DurableLog log)
{
    private const int SmallWrites = 12;
    private const int LargeWrites = 2;

    /// <summary>Measures the constant and the time per byte of a write, nanoseconds.</summary>
    public (double ConstantNs, double PerByteNs) Sample()
    {
        double small = Time(DurableLog.Small, SmallWrites);
        double large = Time(DurableLog.Large, LargeWrites);
        double perByte = Math.Max(0, (large - small) / (DurableLog.Large - DurableLog.Small));
        return (Math.Max(0, small - (DurableLog.Small * perByte)), perByte);
    }

    private double Time(int bytes, int writes)
    {
        long start = ThreadClock.Nanoseconds;
        for (int i = 0; i < writes; i++)
            log.Write(bytes);
        return (double)(ThreadClock.Nanoseconds - start) / writes;
    }
}
