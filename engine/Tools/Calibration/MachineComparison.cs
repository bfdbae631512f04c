using Aurigraph.Calibration.Kernels;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration;

/// <summary>Compares this machine with the one that a cost table was measured on, by running the table's kernels.</summary>
public static class MachineComparison
{
    private const string Crypto = "verifyEd25519";

    /// <summary>A time that is enough to measure.</summary>
    public static TimeSpan UsualTime { get; } = TimeSpan.FromSeconds(15);

    /// <summary>The names of the kernels that a table needs.</summary>
    public static IReadOnlyList<string> KernelNames { get; } = ["sha256PerByte", "copyPerByte", "lookup", Crypto];

    /// <summary>Runs the kernels in turn, and compares the 10th percentile of each with the table.</summary>
    /// <param name="reference">Time of one unit of each kernel on the other machine, nanoseconds; above 0.</param>
    /// <param name="time">How long to measure.</param>
    /// <param name="progress">Receives the progress.</param>
    /// <param name="cancellation">Stops the measurement early.</param>
    /// <exception cref="ArgumentException">The table lacks a kernel.</exception>
    /// <exception cref="OperationCanceledException">The measurement was cancelled.</exception>
    public static MeasuredMachine Run(
        IReadOnlyDictionary<string, double> reference, TimeSpan time, Action<CalibrationProgress> progress, CancellationToken cancellation)
    {
        if (KernelNames.FirstOrDefault(k => !(reference.GetValueOrDefault(k) > 0)) is { } missing)
            throw new ArgumentException(
                $"The table has no time for the kernel `{missing}`. Use a table made by `{ProgramName.Text} calibrate`.",
                nameof(reference));
        return Compare(reference, KernelRound.Run(time, share => progress(new CalibrationProgress(share, "kernels")), cancellation));
    }

    /// <summary>Compares the measured times of each kernel with its time in a table. Both are nanoseconds for one unit.</summary>
    internal static MeasuredMachine Compare(IReadOnlyDictionary<string, double> reference, SortedDictionary<string, List<double>> times)
    {
        SortedDictionary<string, double> speeds = new(StringComparer.Ordinal);
        foreach ((string kernel, List<double> taken) in times)
            speeds[kernel] = reference[kernel] / Quantile.Of(taken, Calibrator.Best);
        return Factors(speeds, times.Values.Max(Noise));
    }

    /// <summary>Derives the machine factors from the speeds of the kernels. The speed of a core is the geometric mean of all kernels but
    /// the signature check. The uncertainty is the disagreement between these kernels, or the noise if that is larger.</summary>
    internal static MeasuredMachine Factors(SortedDictionary<string, double> speeds, double noise)
    {
        double[] core = [.. speeds.Where(s => s.Key != Crypto).Select(s => s.Value)];
        double mean = Math.Exp(core.Average(Math.Log));
        double disagreement = Math.Max(core.Max() / mean, mean / core.Min()) - 1;
        return new MeasuredMachine(
            mean, speeds[Crypto], Math.Clamp(Math.Max(disagreement, noise), Calibrator.UncertaintyMin, CostTable.UncertaintyMax), speeds);
    }

    /// <summary>How far the median of the samples is above their 10th percentile, relative to the latter.</summary>
    private static double Noise(List<double> times) => (Quantile.Median(times) / Quantile.Of(times, Calibrator.Best)) - 1;
}
