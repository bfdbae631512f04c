using System.Diagnostics;
using Aurigraph.Calibration.Kernels;
using Aurigraph.Calibration.Probes;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration;

/// <summary>Measures the costs of a node on this machine.
/// <para>The reference kernel runs before and after each sample of a CPU cost, and the sample is divided by its time: what slows the
/// machine for a moment slows both. A cost is the 10th percentile of these ratios, times the 10th percentile of the kernel's times. Medians
/// would be too high, since other programs' use of the caches slows most code more than the kernel.</para></summary>
public sealed class Calibrator
{
    /// <summary>The smallest relative uncertainty of a measurement.</summary>
    public const double UncertaintyMin = 0.02;

    /// <summary>The smallest relative uncertainty of a single sample. It falls with the square root of the number of samples.</summary>
    private const double UncertaintyOfOne = 0.4;

    /// <summary>The quantile that counts as the best time. It does not depend on a single lucky sample.</summary>
    internal const double Best = 0.1;

    /// <summary>These rounds are measured however long the preparation took. In the first ones, some code is not optimised yet.</summary>
    private const int RoundsMin = 8;

    private const double CpuShare = 0.75;
    private const double DiskShare = 0.85;

    private readonly CalibrationEffort _effort;
    private readonly Action<CalibrationProgress> _progress;
    private readonly CancellationToken _cancellation;

    /// <summary>Prepares a calibration.</summary>
    /// <param name="effort">The time limits.</param>
    /// <param name="progress">Receives the progress, on the calling thread.</param>
    /// <param name="cancellation">Stops the calibration early.</param>
    public Calibrator(CalibrationEffort effort, Action<CalibrationProgress> progress, CancellationToken cancellation) =>
        (_effort, _progress, _cancellation) = (effort, progress, cancellation);

    /// <summary>Measures all costs, and the facts that have no key in cost tables.</summary>
    /// <param name="folder">The folder on the disk to measure. All files written there are deleted.</param>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the folder is denied.</exception>
    /// <exception cref="OperationCanceledException">The calibration was cancelled.</exception>
    public CalibrationResult Run(string folder)
    {
        // Count preparation, too, so that a busy machine does not take longer.
        var spent = Stopwatch.StartNew();
        using var probes = ProbeSet.Create(folder);
        return Run(probes.Processor, probes.Disk, spent);
    }

    private CalibrationResult Run(IReadOnlyList<ICostProbe> cpu, IReadOnlyList<ICostProbe> disk, Stopwatch spent)
    {
        var kernel = new ReferenceKernel();
        // Warm up, so that no sample includes compilation or loading.
        kernel.Sample();
        foreach (ICostProbe probe in cpu)
            probe.Sample();
        List<double>[] ratios = [.. cpu.Select(_ => new List<double>())];
        for (int round = 0; round < _effort.Rounds && (round < RoundsMin || spent.Elapsed < _effort.ProcessorTime); round++)
        {
            double share = Math.Min(1, Math.Max((double)round / _effort.Rounds, spent.Elapsed / _effort.ProcessorTime));
            _progress(new CalibrationProgress(CpuShare * share, "processor"));
            Round(kernel, cpu, ratios, round, () => round >= RoundsMin && spent.Elapsed >= _effort.ProcessorTime);
        }
        double kernelNs = Quantile.Of(kernel.Times, Best);
        List<(ICostProbe Probe, MeasuredCost Cost)> all = [.. cpu.Select((probe, i) => (probe, Cost(probe, ratios[i], kernelNs)))];
        SortedDictionary<string, double> kernels = Kernels();
        all.AddRange(DiskCosts(disk));
        return new CalibrationResult(kernelNs, kernels, [.. all.Where(m => m.Probe is not IFactProbe).Select(m => m.Cost)])
        {
            Facts = [.. all.Where(m => m.Probe is IFactProbe).Select(m => Fact((IFactProbe)m.Probe, m.Cost))],
        };
    }

    private SortedDictionary<string, double> Kernels()
    {
        SortedDictionary<string, double> best = new(StringComparer.Ordinal);
        foreach ((string kernel, List<double> times) in KernelRound.Run(
            _effort.KernelTime, share => _progress(new CalibrationProgress(CpuShare + ((DiskShare - CpuShare) * share), "kernels")),
            _cancellation))
            best[kernel] = Quantile.Of(times, Best);
        return best;
    }

    private void Round(ReferenceKernel kernel, IReadOnlyList<ICostProbe> probes, List<double>[] ratios, int round, Func<bool> isLate)
    {
        double before = kernel.Sample();
        for (int i = 0; i < probes.Count && !isLate(); i++)
        {
            _cancellation.ThrowIfCancellationRequested();
            if (round % probes[i].Period != 0)
                continue;
            double cost = probes[i].Sample();
            double after = kernel.Sample();
            ratios[i].Add(cost / ((before + after) / 2));
            before = after;
        }
    }

    private static MeasuredCost Cost(ICostProbe probe, List<double> ratios, double kernelNs)
    {
        double ratio = Quantile.Of(ratios, Best);
        return new MeasuredCost(probe.Key, ratio * kernelNs, Uncertainty(probe, ratios), ratio, probe.Source, ratios.Count);
    }

    private static MeasuredFact Fact(IFactProbe probe, MeasuredCost cost) =>
        new(cost.Key, cost.Value, probe.Unit, cost.Uncertainty, cost.Ratio, cost.Source, cost.Samples);

    /// <summary>Samples these costs in rounds, so that a temporary load on the disk affects all of them.</summary>
    private IEnumerable<(ICostProbe Probe, MeasuredCost Cost)> DiskCosts(IReadOnlyList<ICostProbe> probes)
    {
        List<double>[] samples = [.. probes.Select(_ => new List<double>())];
        var spent = Stopwatch.StartNew();
        for (int round = 0; round < _effort.DiskSamples && (round == 0 || spent.Elapsed < _effort.DiskTime); round++)
        {
            double share = Math.Min(1, Math.Max((double)round / _effort.DiskSamples, spent.Elapsed / _effort.DiskTime));
            _progress(new CalibrationProgress(DiskShare + ((1 - DiskShare) * share), "disk"));
            for (int i = 0; i < probes.Count; i++)
            {
                _cancellation.ThrowIfCancellationRequested();
                samples[i].Add(probes[i].Sample());
            }
        }
        return probes.Select((probe, i) => (probe, new MeasuredCost(
            probe.Key, Quantile.Median(samples[i]), Uncertainty(probe, samples[i]), null, probe.Source, samples[i].Count)));
    }

    private static double Uncertainty(ICostProbe probe, List<double> samples) =>
        Math.Min(Math.Max(SampleStatistics.Spread(samples), Least(samples.Count)) + probe.Substitute, CostTable.UncertaintyMax);

    private static double Least(int samples) => Math.Max(UncertaintyMin, UncertaintyOfOne / Math.Sqrt(samples));
}
