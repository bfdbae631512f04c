using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Calibration.Machines;

/// <summary>The speed of a machine during its calibration, to which all observations are converted.</summary>
/// <param name="Median">The median speed; above 0, and 1 is the reference core.</param>
/// <param name="Spread">Its 90th percentile divided by its 10th; at least 1.</param>
public sealed record CalibratedSpeed(double Median, double Spread)
{
    /// <summary>Guess: a larger spread exceeds the other errors of a projection.</summary>
    private const double SpreadMax = 1.15;

    /// <summary>A run counts as busy if it used this share of the cores that the busiest run used.</summary>
    private const double BusyShare = 0.5;

    /// <summary>A sentence for the user.</summary>
    internal string Note =>
        Invariant($"The costs apply at a machine speed of {Median:0.00}, the median under load; 1 is the reference core.");

    /// <summary>Sentences for the user; null if the speed was steady.</summary>
    internal string? Warning => Spread <= SpreadMax ? null
        : Invariant($"The speed of this machine changed by {(Spread - 1) * 100:0} % meanwhile. The costs are corrected for that, ")
            + "but a network on it will vary as much. Leave that much headroom, or use cores that no other guest shares.";

    /// <summary>Takes the speed from the busy runs alone. Our own load slows down sibling threads, so only runs under a similar load
    /// show what other guests do, and a projection of capacity needs the speed under load.</summary>
    /// <param name="runs">The speed of each run, and the cores that it used.</param>
    /// <returns>Null if no run has a speed.</returns>
    internal static CalibratedSpeed? Of(IReadOnlyList<(double? Speed, double Cores)> runs)
    {
        double busy = BusyShare * runs.Max(run => run.Cores);
        double[] speeds = [.. runs.Where(run => run.Cores >= busy).Select(run => run.Speed).OfType<double>()];
        return speeds.Length == 0 ? null : new(Quantile.Median(speeds), Quantile.Of(speeds, 0.9) / Quantile.Of(speeds, 0.1));
    }
}
