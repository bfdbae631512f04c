using System.Diagnostics;
using Aurigraph.Calibration.Kernels;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Machines;

/// <summary>Finds out whether the cores that the system shows are threads that share cores. A virtual machine may hide that, so it is
/// measured: such threads slow each other down.</summary>
public static class SiblingThreads
{
    /// <summary>Below this yield, threads share cores. Separate cores lose less, to shared caches and a lower clock.</summary>
    public const double SharedBelow = 0.8;

    private const int Rounds = 7;

    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(100);

    /// <summary>The speed of a thread while all others are busy, relative to running alone; in (0, 1]. It takes under 2 s.</summary>
    public static double Yield() => Math.Min(1, Quantile.Median(
        [.. Enumerable.Range(0, Rounds).Select(_ => CpuTime(1) / CpuTime(Environment.ProcessorCount))]));

    /// <summary>The CPU time of a signature check while a number of threads do nothing else.</summary>
    private static double CpuTime(int threads)
    {
        Task<double>[] checking =
            [.. Enumerable.Range(0, threads).Select(_ => Task.Factory.StartNew(
                Check, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default))];
        return checking.Average(t => t.GetAwaiter().GetResult());
    }

    private static double Check()
    {
        using var kernel = new CheckKernel();
        var times = new List<double>();
        var spent = Stopwatch.StartNew();
        do
            times.Add(kernel.Sample());
        while (spent.Elapsed < Slice);
        return Quantile.Median(times);
    }
}
