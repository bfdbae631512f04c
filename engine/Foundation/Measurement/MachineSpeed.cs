using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>How fast the cores of a real machine were in the measurement window. Other guests of a host can halve that speed without
/// taking any CPU time. All speeds are above 0, and 1 is the core of the reference cost table.</summary>
/// <param name="Relative">The mean speed.</param>
/// <param name="Slowest">The 10th percentile of the speeds of single rows.</param>
/// <param name="Fastest">Their 90th percentile.</param>
/// <param name="StolenShare">The share of the machine's time that a hypervisor withheld, from 0 to 1; null if it is not known.</param>
public sealed record MachineSpeed(double Relative, double Slowest, double Fastest, double? StolenShare)
{
    /// <summary>The speed over the whole load, including the warm-up.</summary>
    public IReadOnlyList<SpeedRow> Rows { get; init; } = [];

    /// <summary>Sums up the rows that lie in a window, wholly or in part; null if none does.</summary>
    /// <param name="rows">The rows of a run.</param>
    /// <param name="from">The start of the window, counted from the start of the load.</param>
    /// <param name="until">Its end.</param>
    public static MachineSpeed? Of(IReadOnlyList<SpeedRow> rows, Duration from, Duration until)
    {
        double Overlap(SpeedRow row) => Math.Min(row.Second + row.Seconds, until.Seconds) - Math.Max(row.Second, from.Seconds);
        SpeedRow[] inside = [.. rows.Where(row => Overlap(row) > 0)];
        if (inside.Length == 0)
            return null;
        double[] speeds = [.. inside.Select(row => row.Relative)];
        double mean = inside.Sum(row => row.Relative * Overlap(row)) / inside.Sum(Overlap);
        double? stolen = inside.Average(row => row.StolenShare);
        return new MachineSpeed(mean, Quantile.Of(speeds, 0.1), Quantile.Of(speeds, 0.9), stolen) { Rows = rows };
    }
}

/// <summary>The <see cref="MachineSpeed"/> in one second of a run, or in several seconds of a long run.</summary>
/// <param name="Second">Its start, counted from the start of the load.</param>
/// <param name="Seconds">Its length.</param>
/// <param name="Relative">The mean speed; above 0.</param>
/// <param name="StolenShare">The share of the machine's time that a hypervisor withheld; null if it is not known.</param>
public sealed record SpeedRow(int Second, int Seconds, double Relative, double? StolenShare);
