using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>Live runs of the reference networks as the source of a fit. Each is simulated as it ran.</summary>
/// <param name="live">The live runs, at least one.</param>
/// <param name="timed">The costs as they were timed in loops, with that of Ed25519 signatures.</param>
internal sealed class ReferenceSource(IReadOnlyList<ReferenceRun> live, CostTable timed) : ICostSource
{
    /// <summary>Guess: the delay of a wake-up, until it is fitted.</summary>
    private const double FirstDelayNs = 30e3;

    private readonly IReadOnlyList<NormalPrior> _nodes = ReferencePriors.Nodes(timed);

    /// <inheritdoc/>
    public IEnumerable<CostEstimate> Expected => _nodes.Concat(ReferencePriors.Driver).Concat(ReferencePriors.Host)
        .Concat(ReferencePriors.Allocation).Select(prior => CostEstimate.Around(prior.Cost, prior.Expected))
        .Append(CostEstimate.Around(NodeCost.WakeUpLatency, FirstDelayNs));

    /// <inheritdoc/>
    public int RecountsBeforeDelay => 2;

    /// <inheritdoc/>
    public IEnumerable<CostEstimate> Measured => [Collection(), Start()];

    /// <summary>The timed costs, with some estimates in their place.</summary>
    public CostTable TableWith(IEnumerable<CostEstimate> costs) =>
        costs.Aggregate(timed, (table, estimate) => estimate.Cost.Set(table, estimate.Value));

    /// <inheritdoc/>
    public IReadOnlyList<ExperimentDefinition> Experiments(IReadOnlyList<CostEstimate> costs)
    {
        CostTable table = TableWith(costs);
        return [.. live.Select(run => run.Speed.On(run.Experiment with { Costs = table }))];
    }

    /// <inheritdoc/>
    public IEnumerable<CostGroup> Observe(IReadOnlyList<CountedRun> runs) =>
    [
        new CostGroup.Normal(_nodes, CpuOfNodes(runs)) { Ties = ReferencePriors.Ties },
        new CostGroup.Normal(ReferencePriors.Driver, [.. Pairs(runs).Select(CpuOfDriver)]),
        // A hypervisor that finds an idle core takes nothing that the machine could see.
        new CostGroup.Normal(ReferencePriors.Host, [.. Pairs(runs).Where(pair => pair.IsOverloaded).Select(pair => pair.Host)]),
        new CostGroup.Normal(ReferencePriors.Allocation, [.. Pairs(runs).SelectMany(pair => pair.Allocation)]),
        new CostGroup.Normal(ReferencePriors.Memory, [.. live.SelectMany(run => run.Memory)]),
    ];

    /// <summary>The CPU times of nodes. Costs without a prior are known from another measurement.</summary>
    public IReadOnlyList<Observation> CpuOfNodes(IReadOnlyList<CountedRun> runs)
    {
        CostTable known = TableWith(Measured);
        double KnownValue(CostKey cost) => _nodes.Any(prior => prior.Cost == cost) ? 0 : cost.In(known);
        return [.. Pairs(runs).SelectMany(pair => pair.Nodes).Select(time => time with { Known = time.Counts.Price(KnownValue) })];
    }

    /// <summary>Compares the medians of the runs that carried their load. Some are short enough to show any delay, so none is taken for
    /// noise.</summary>
    public FinalityComparison CompareFinality(IReadOnlyList<CountedRun> runs)
    {
        List<ComparedFinality> loads = [];
        foreach ((int index, PairedRun pair) in Pairs(runs).Index())
        {
            if (!pair.IsOverloaded && pair.Live.FinalityMs > 0 && FinalityMs(pair.Counted) is { } simulated)
                loads.Add(new ComparedFinality(pair.Live.FinalityMs, simulated, index));
        }
        return new FinalityComparison(loads, NoiseMs: 0);
    }

    /// <inheritdoc/>
    public double? FinalityMs(CountedRun run) => run.Result.Finality.P50;

    /// <summary>The costs that the driver shares with nodes are known from the last round.</summary>
    private static Observation CpuOfDriver(PairedRun pair)
    {
        Observation time = pair.Driver;
        CostCounts shared = time.Counts.Only(cost => ReferencePriors.Driver.All(prior => prior.Cost != cost));
        return time with { Known = shared.Price(cost => cost.In(pair.Counted.Experiment.Costs) * pair.Live.Speed.FactorOf(cost)) };
    }

    private IEnumerable<PairedRun> Pairs(IReadOnlyList<CountedRun> runs) => live.Zip(runs, (run, counted) => new PairedRun(run, counted));

    private CostEstimate Collection()
    {
        NodeUse[] nodes = [.. live.SelectMany(run => run.Nodes.Values)];
        double allocated = nodes.Sum(node => (double)node.InWindow.Runtime.AllocatedBytes);
        double paused = live.Sum(run =>
            run.Speed.FactorOf(NodeCost.Collection) * run.Nodes.Values.Sum(node => node.InWindow.Runtime.PauseNanoseconds));
        double collection = paused / Math.Max(1, allocated) * NodeCosts.CollectionBytes;
        return CostEstimate.Around(NodeCost.Collection, collection, collection / 2);
    }

    private CostEstimate Start()
    {
        double[] starts = [.. live.SelectMany(run => run.Experiment.Deployment.Containers
            .Select(container => container.Nodes.Sum(node => (double)run.Nodes[node].ToStart.Nanoseconds) / container.Processes))];
        double halfWidth = (Quantile.Of(starts, 0.95) - Quantile.Of(starts, 0.05)) / 2;
        return CostEstimate.Around(NodeCost.StartCpu, Quantile.Median(starts), halfWidth);
    }
}
