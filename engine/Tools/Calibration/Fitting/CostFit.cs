using System.Collections.Concurrent;
using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Fitting;

/// <summary>Finds the costs with which simulations use what real nodes used. The measurements come from an <see cref="ICostSource"/>:
/// reference runs, or Prometheus.
/// <para>CPU time and memory are sums of counts times costs. Simulations give the counts, the source gives the sums, and priors decide
/// what those leave open. The counts depend a little on the costs, since a slower node wakes less often, so counting and solving take
/// turns. Only the delay of a wake-up is fitted to finality.</para></summary>
internal sealed class CostFit
{
    /// <summary>Limits the memory of a fit on a machine with many cores.</summary>
    private const int SimulationsAtOnceMax = 4;

    private readonly CancellationToken _cancellation;
    private readonly WakeUpDelay _delay;

    // A cost keeps its estimate through a round in which no simulation pays it.
    private readonly OrderedDictionary<CostKey, CostEstimate> _solved = [];

    private int _recounts;

    private CostFit(ICostSource source, CancellationToken cancellation)
    {
        (_cancellation, _delay) = (cancellation, new WakeUpDelay(cancellation));
        Costs = [.. source.Expected, .. source.Measured];
        Runs = Count(source);
    }

    /// <summary>The costs that were measured, and those that some observation pays. CPU times come first, then delays, then
    /// sizes.</summary>
    public IReadOnlyList<CostEstimate> Costs { get; private set; }

    /// <summary>The simulations from whose counts the costs were solved.</summary>
    public IReadOnlyList<CountedRun> Runs { get; private set; }

    /// <summary>Fits costs, starting from their priors.</summary>
    /// <param name="source">The measurements.</param>
    /// <param name="recounts">How often the work is counted again with the latest costs; at least 1.</param>
    /// <param name="cancellation">Cancels this fit and later ones.</param>
    /// <exception cref="OperationCanceledException">The fit was cancelled.</exception>
    public static CostFit Of(ICostSource source, int recounts, CancellationToken cancellation)
    {
        var fit = new CostFit(source, cancellation);
        fit.Refit(source, recounts);
        return fit;
    }

    /// <summary>Goes on from the latest counts.</summary>
    /// <param name="source">Measurements with the same experiments as before.</param>
    /// <param name="recounts">How often the work is counted again with the latest costs; may be 0.</param>
    /// <exception cref="OperationCanceledException">The fit was cancelled.</exception>
    public void Refit(ICostSource source, int recounts)
    {
        Costs = Solve(source);
        for (int round = 0; round < recounts; round++)
        {
            Runs = Count(source);
            _recounts++;
            Costs = Solve(source);
        }
    }

    private CountedRun[] Count(ICostSource source)
    {
        IReadOnlyList<ExperimentDefinition> experiments = source.Experiments(Costs);
        var runs = new CountedRun[experiments.Count];
        // The highest loads take longest, so they start first.
        IEnumerable<int> order = Enumerable.Range(0, runs.Length).OrderByDescending(i => experiments[i].Workload.PeakRate);
        var options = new ParallelOptions
        {
            CancellationToken = _cancellation,
            MaxDegreeOfParallelism = Math.Min(SimulationsAtOnceMax, Environment.ProcessorCount),
        };
        Parallel.ForEach(Partitioner.Create(order, EnumerablePartitionerOptions.NoBuffering), options,
            i => runs[i] = new CountedRun(experiments[i], _cancellation));
        return runs;
    }

    private CostEstimate[] Solve(ICostSource source)
    {
        foreach (CostEstimate estimate in source.Observe(Runs).SelectMany(group => group.Solve()))
            _solved[estimate.Cost] = estimate;
        CostEstimate delay = _recounts >= source.RecountsBeforeDelay
            ? _delay.Fit(source, Runs) : Costs.Single(estimate => estimate.Cost == WakeUpDelay.Expected.Cost);
        return [.. _solved.Values.Append(delay).Concat(source.Measured).OrderBy(estimate => estimate.Cost.Unit)];
    }
}
