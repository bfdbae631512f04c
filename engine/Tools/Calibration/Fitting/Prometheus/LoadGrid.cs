using System.Collections.Concurrent;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>A few loads and sizes that span those of a history. Only they are simulated, however long the history is, and each step lies
/// between them.</summary>
internal sealed class LoadGrid
{
    /// <summary>Loads as shares of the highest.</summary>
    private static readonly double[] Shares = [0, 0.04, 0.12, 0.3, 0.6, 1];

    private readonly long _signature;

    /// <summary>Spans some steady steps.</summary>
    public LoadGrid(IReadOnlyList<HistoryStep> steps, ExperimentDefinition network)
    {
        _signature = network.Crypto.SignatureSize.Bytes;
        double top = Coarse(Math.Max(0.01, steps.Max(s => s.Tps!.Value)), Math.Ceiling), lowest = steps.Min(s => s.Tps!.Value);
        Rates = [.. Shares[Array.FindLastIndex(Shares[..^1], share => share * top <= lowest)..].Select(share => share * top)];
        double[] sizes = [.. steps.Where(s => s.Tps >= top / 100).Select(SizeOf).OfType<double>()];
        (double small, double large) = sizes.Length == 0 ? default : (Quantile.Of(sizes, 0.1), Quantile.Of(sizes, 0.9));
        double stated = network.Workload.TransactionSize.Bytes;
        Sizes = sizes.Length == 0 || (small > stated / 1.2 && large < stated * 1.2) ? [stated]
            : large < 1.5 * small ? [Coarse(Quantile.Median(sizes), Math.Round)] : [Coarse(small, Math.Round), Coarse(large, Math.Round)];
    }

    /// <summary>Transactions per second, rising; at least two.</summary>
    public IReadOnlyList<double> Rates { get; }

    /// <summary>One or two sizes of transactions in bytes, rising.</summary>
    public IReadOnlyList<double> Sizes { get; }

    /// <summary>Simulates all points, by size and then by rate.</summary>
    public LevelRun[] Simulate(ExperimentDefinition network, ContainerKinds kinds, CancellationToken cancellation)
    {
        var runs = new LevelRun[Sizes.Count * Rates.Count];
        // The highest loads take longest, so they start first.
        Parallel.ForEach(Partitioner.Create(Enumerable.Range(0, runs.Length).Reverse(), EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { CancellationToken = cancellation, MaxDegreeOfParallelism = Math.Min(4, Environment.ProcessorCount) },
            i => runs[i] = Simulate(i, network, kinds, cancellation));
        return runs;
    }

    /// <summary>Simulates one point.</summary>
    public LevelRun Simulate(int point, ExperimentDefinition network, ContainerKinds kinds, CancellationToken cancellation) =>
        LevelRun.Of(network, kinds, Rates[point % Rates.Count], new ByteCount((long)Math.Ceiling(Sizes[point / Rates.Count])),
            cancellation);

    /// <summary>The points around a step, with weights that add up to 1.</summary>
    /// <param name="step">A step with a load.</param>
    /// <param name="runs">If given, the rates are those that the runs carried, and the weights extrapolate beyond them.</param>
    public IEnumerable<(int Point, double Weight)> Around(HistoryStep step, LevelRun[]? runs = null)
    {
        double large = Sizes.Count == 1 ? 0 : Math.Clamp(((SizeOf(step) ?? Sizes[0]) - Sizes[0]) / (Sizes[1] - Sizes[0]), 0, 1);
        for (int size = 0; size < Sizes.Count; size++)
        {
            int first = size * Rates.Count;
            int below = first + Math.Clamp(Rates.Count(rate => rate <= step.Tps) - 1, 0, Rates.Count - 2);
            (double low, double high) = (Rates[below - first], Rates[below - first + 1]);
            if (runs is not null && runs[below + 1].Tps - runs[below].Tps > (high - low) / 4)
                (low, high) = (runs[below].Tps, runs[below + 1].Tps);
            double up = Math.Clamp((step.Tps!.Value - low) / (high - low), runs is null ? 0 : -0.5, runs is null ? 1 : 2);
            double share = size == 0 ? 1 - large : large;
            yield return (below, share * (1 - up));
            yield return (below + 1, share * up);
        }
    }

    /// <summary>Rounds to steps of 9 %, so that a little more or less data leaves the grid as it is.</summary>
    private static double Coarse(double value, Func<double, double> round) => Math.Pow(2, round(8 * Math.Log2(value)) / 8);

    private double? SizeOf(HistoryStep step) => step.TransactionBytes is > 0 and var bytes ? Math.Max(1, bytes - _signature) : null;
}
