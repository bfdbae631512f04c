using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>Finds the memory costs of a cost table from live runs: the prices of the parts of <see cref="ProcessFootprint"/> that explain
/// the peak memory of their containers best.</summary>
public static class MemoryFit
{
    /// <summary>How far the peak of a container is from the model, as a share of it: a standard deviation.</summary>
    private const double PeakError = 0.04;

    private const double StepSeconds = 0.2;

    /// <summary>Guesses of the orders of magnitude, in bytes. They decide only what the runs leave open.</summary>
    private static readonly (NodeCost Cost, double Bytes)[] Expected =
    [
        (NodeCost.MemoryPerProcess, 50e6), (NodeCost.MemoryPerNode, 2e6), (NodeCost.MemoryPerConnection, 50e3),
        (NodeCost.MemoryPerLogEntry, 450), (NodeCost.MemoryPerQueuedTransaction, 500), (NodeCost.MemoryBodyGarbage, 10e6),
        (NodeCost.MemoryLedgerGarbage, 10e6),
    ];

    /// <summary>Solves for the costs, in bytes.</summary>
    /// <param name="runs">At least one live run, with a process of its own for each container or node, a constant load and no faults.
    /// Their containers must have memory to spare, so that it does not limit their heaps.</param>
    /// <exception cref="ArgumentException">The runs measured no memory.</exception>
    public static IReadOnlyList<MeasuredCost> Of(IEnumerable<(ExperimentDefinition Experiment, RunResult Live)> runs)
    {
        Observation[] peaks = [.. runs.SelectMany(run => run.Experiment.Deployment.Containers.Zip(run.Live.Containers)
            .Where(c => c.Second.MemoryPeak > 0).Select(c => Peak(run.Experiment, run.Live, c.First, c.Second)))];
        if (peaks.Length == 0)
            throw new ArgumentException("The runs have no container whose memory was measured.", nameof(runs));
        UnknownCost[] unknowns = [.. Expected.Select(e => new UnknownCost(NodeCostKey.NameOf(e.Cost), e.Bytes, e.Bytes))];
        return [.. NonNegativeFit.Solve(unknowns, peaks).Costs.Select(cost => Measured(cost, peaks.Length))];
    }

    private static MeasuredCost Measured(FittedCost cost, int containers)
    {
        double uncertainty = Math.Clamp(cost.HalfWidth / Math.Max(1, cost.Value), Calibrator.UncertaintyMin, CostTable.UncertaintyMax);
        string mixed = cost.MixedWith.Count == 0 ? "" : $"; hard to tell from {string.Join(" and ", cost.MixedWith)}";
        return new MeasuredCost(cost.Key, cost.Value, uncertainty, null,
            FormattableString.Invariant($"measured: fitted to the peak memory of {containers} containers of live runs{mixed}"), containers);
    }

    /// <summary>The peak of a container, less the bytes that have no price, as a sum of costs.</summary>
    private static Observation Peak(ExperimentDefinition experiment, RunResult live, Container container, ContainerFigures figures)
    {
        FootprintParts parts = Most(experiment, live, container, figures);
        Dictionary<string, double> counts = Expected.ToDictionary(
            e => NodeCostKey.NameOf(e.Cost),
            e => container.Processes * Priced(parts, NodeCosts.None.With(e.Cost, 1)),
            StringComparer.Ordinal);
        double priced = figures.Memory.Runtime - (container.Processes * Unpriced(parts));
        return new Observation($"{container.Id} of {experiment.Name}", counts, priced, PeakError * figures.MemoryPeak);
    }

    /// <summary>Passes the load of a run through one process of a container, and returns its parts when they are largest.</summary>
    private static FootprintParts Most(ExperimentDefinition experiment, RunResult live, Container container, ContainerFigures figures)
    {
        var footprint = new ProcessFootprint(experiment, container);
        int nodes = container.Nodes.Count / container.Processes;
        int steps = (int)Math.Ceiling(experiment.LoadTime.Seconds / StepSeconds);
        double entries = live.Nodes.Max(n => n.AppliedIndex);
        NodeCosts rough = Expected.Aggregate(NodeCosts.None, (costs, e) => costs.With(e.Cost, e.Bytes));
        // The heap keeps its size when a mempool shrinks, so the peak of memory may come after that of the mempool.
        long mempool = live.Resources.Where(s => s.Container == container.Id).SelectMany(s => s.Rows).Select(r => r.Memory.Mempool)
            .Append(figures.Memory.Mempool).Max();
        var load = new ProcessLoad(experiment.LoadTime.Seconds / steps, nodes, (double)live.Throughput.Final / steps, entries / steps)
        {
            MempoolBytes = (double)mempool / container.Processes,
        };
        double logged = container.Role == NodeRole.Validator ? nodes * load.Batches : 0;
        return Enumerable.Range(1, steps).Select(step => footprint.Advance(load with { LogEntries = logged * step }))
            .MaxBy(parts => Priced(parts, rough) + Unpriced(parts));
    }

    private static double Priced(FootprintParts parts, NodeCosts costs) => parts.IdleBytes(costs) + parts.HeapBytes(costs);

    private static double Unpriced(FootprintParts parts) => parts.StateBytes + parts.BufferBytes + parts.CopyBytes;
}
