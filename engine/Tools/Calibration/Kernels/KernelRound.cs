using System.Diagnostics;

namespace Aurigraph.Calibration.Kernels;

/// <summary>Runs all kernels in turn. Cost tables and machine comparisons both use it: the time of a kernel depends on what ran before it,
/// so only times measured in the same order can be compared.</summary>
internal static class KernelRound
{
    /// <summary>Measures all kernels repeatedly.</summary>
    /// <param name="time">How long to measure. Each kernel runs at least once.</param>
    /// <param name="progress">Receives the share of the time that has passed.</param>
    /// <param name="cancellation">Stops the measurement early.</param>
    /// <returns>Times of one unit of each kernel, nanoseconds, by name and in the order of measurement.</returns>
    /// <exception cref="OperationCanceledException">The measurement was cancelled.</exception>
    public static SortedDictionary<string, List<double>> Run(TimeSpan time, Action<double> progress, CancellationToken cancellation)
    {
        using var check = new CheckKernel();
        IKernel[] kernels = [new Sha256Kernel(), new CopyKernel(), new LookupKernel(), check];
        SortedDictionary<string, List<double>> times = new(StringComparer.Ordinal);
        foreach (IKernel kernel in kernels)
        {
            kernel.Sample();
            times[kernel.Key] = [];
        }
        var spent = Stopwatch.StartNew();
        do
        {
            progress(time > TimeSpan.Zero ? Math.Min(1, spent.Elapsed / time) : 0);
            foreach (IKernel kernel in kernels)
            {
                cancellation.ThrowIfCancellationRequested();
                times[kernel.Key].Add(kernel.Sample());
            }
        }
        while (spent.Elapsed < time);
        return times;
    }
}
