using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Live.Load;

/// <summary>What a driver has learned from signing its first transactions in advance.</summary>
/// <param name="Prepared">How many it has signed.</param>
/// <param name="CpuSeconds">The CPU time that they took.</param>
/// <param name="Cores">The cores of its machine.</param>
internal sealed record SigningPace(long Prepared, double CpuSeconds, int Cores)
{
    /// <summary>Sentences on why the driver cannot offer its part of a load; null if it can.</summary>
    /// <param name="stages">The load.</param>
    /// <param name="share">The driver's part of it, in (0, 1].</param>
    public string? Shortage(IEnumerable<LoadStage> stages, double share)
    {
        (double due, double peakTps) = (0, 0);
        foreach (LoadStage stage in stages)
        {
            due += share * (stage.From.PerSecond + stage.To.PerSecond) / 2 * (stage.End - stage.Start).Seconds;
            if (due > Prepared)
                peakTps = Math.Max(peakTps, share * Math.Max(stage.From.PerSecond, stage.To.PerSecond));
        }
        double needed = Math.Ceiling(peakTps * CpuSeconds / Math.Max(1, Prepared));
        return needed <= Cores ? null
            : $"The load driver cannot offer {NumberFormat.Short(peakTps)} signed TPS once it has sent the {NumberFormat.Short(Prepared)} "
                + $"that it signed in advance. That takes {NumberFormat.Count(needed)} cores, and its machine has "
                + $"{NumberFormat.Count(Cores)}. Use more machines, or a slowdown.";
    }
}
