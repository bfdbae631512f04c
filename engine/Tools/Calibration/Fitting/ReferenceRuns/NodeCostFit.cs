using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>The costs with which simulations of the reference networks use what their live runs used.
/// <para>CPU time is a sum of counts times costs. The counts depend a little on the costs, since a slower node wakes less often, so
/// simulating and solving take turns. Only the delay of a wake-up is fitted to finality.</para></summary>
public sealed class NodeCostFit
{
    private const int Rounds = 4;
    private const double FirstLatencyNs = 30e3;
    private const double LatencyStepNs = 40e3;
    private const double LatencyMaxNs = 1e6;
    private const string Source = "measured: fitted to live reference networks";

    private readonly IReadOnlyList<ReferenceRun> _runs;
    private readonly CancellationToken _cancellation;
    private readonly Dictionary<string, FittedCost> _fitted = new(StringComparer.Ordinal);
    private (string Name, double Error)[] _errors = [];

    /// <summary>Fits the costs. It takes some seconds for each run.</summary>
    /// <param name="runs">The live runs, at least one.</param>
    /// <param name="timed">The costs as they were timed in loops, with that of Ed25519 signatures.</param>
    /// <param name="cancellation">Cancels the fit.</param>
    /// <exception cref="OperationCanceledException">The fit was cancelled.</exception>
    public NodeCostFit(IReadOnlyList<ReferenceRun> runs, CostTable timed, CancellationToken cancellation)
    {
        (_runs, _cancellation) = (runs, cancellation);
        UnknownCost[] ofNodes = [.. FittedCosts.Nodes(timed)];
        Table = FittedCosts.With(timed, ofNodes.Concat(FittedCosts.Driver).Concat(FittedCosts.Allocation).Select(u => (u.Key, u.Expected)));
        MeasureRuntime();
        Set(NodeCost.WakeUpLatency, FirstLatencyNs, FirstLatencyNs);
        for (int round = 0; round < Rounds; round++)
        {
            CountedRun[] counted = Count(Table);
            if (round >= Rounds - 2)
                FitLatency(counted);
            Solve(FittedCosts.Allocation, [.. counted.SelectMany(c => c.Allocation)]);
            Solve(FittedCosts.Driver, [.. counted.Select(c => c.Driver)]);
            Observation[] nodes = [.. counted.SelectMany(c => c.Nodes)];
            IReadOnlyList<double> residuals = Solve(ofNodes, [.. nodes.Select(WithoutKnown)]);
            _errors = [.. nodes.Zip(residuals, (o, residual) => (o.Name, residual / Math.Max(o.Measured, 5 * o.Error)))];
        }
    }

    /// <summary>The timed costs, with the fitted ones in their place.</summary>
    public CostTable Table { get; private set; }

    /// <summary>The fitted costs. Those that no run paid are left out. The key of signatures is <c>verifySignature</c>.</summary>
    public IReadOnlyList<MeasuredCost> Costs => [.. _fitted.Values.Select(c => new MeasuredCost(
        c.Key, c.Value, Math.Clamp(c.HalfWidth / Math.Max(c.Value, 1e-9), Calibrator.UncertaintyMin, CostTable.UncertaintyMax), null,
        c.MixedWith.Count > 0 ? $"{Source}; known only together with {string.Join(", ", c.MixedWith)}" : Source, _runs.Count))];

    /// <summary>The costs that the runs do not determine within a factor of two, or only together with others.</summary>
    public IReadOnlyList<FittedCost> Unsettled => [.. _fitted.Values.Where(c => c.MixedWith.Count > 0 || c.HalfWidth > c.Value)];

    /// <summary>For each measured CPU time, by how much the costs overstate it, as a share.</summary>
    public IReadOnlyList<(string Name, double Error)> Errors => _errors;

    /// <summary>Sets what live runs measure directly.</summary>
    private void MeasureRuntime()
    {
        NodeUse[] nodes = [.. _runs.SelectMany(r => r.Nodes.Values)];
        double allocated = nodes.Sum(n => (double)n.InWindow.Runtime.AllocatedBytes);
        double paused = nodes.Sum(n => (double)n.InWindow.Runtime.PauseNanoseconds);
        double collection = paused / Math.Max(1, allocated) * NodeCosts.CollectionBytes;
        Set(NodeCost.Collection, collection, collection / 2);
        double[] starts = [.. _runs.SelectMany(r => r.Experiment.Deployment.Containers
            .Select(c => c.Nodes.Sum(n => (double)r.Nodes[n].ToStart.Nanoseconds) / c.Processes))];
        Set(NodeCost.StartCpu, Quantile.Median(starts), (Quantile.Of(starts, 0.95) - Quantile.Of(starts, 0.05)) / 2);
    }

    private CountedRun[] Count(CostTable costs) =>
        [.. _runs.AsParallel().AsOrdered().WithCancellation(_cancellation).Select(run => new CountedRun(run, costs, _cancellation))];

    /// <summary>Takes a step of Newton's method for the least absolute error, which one disturbed run cannot move far.</summary>
    private void FitLatency(CountedRun[] now)
    {
        double latency = Table.Node.Of(NodeCost.WakeUpLatency);
        CountedRun[] slower = Count(Table with { Node = Table.Node.With(NodeCost.WakeUpLatency, latency + LatencyStepNs) });
        (double Error, double Slope)[] lines = [.. now.Zip(slower).Where(p => !p.First.IsOverloaded)
            .Select(p => (p.First.FinalityError, (p.Second.FinalityError - p.First.FinalityError) / LatencyStepNs))];
        double best = Enumerable.Range(0, 1_001).Select(i => i * LatencyMaxNs / 1_000)
            .MinBy(tried => lines.Sum(l => Math.Abs(l.Error + (l.Slope * (tried - latency)))));
        Set(NodeCost.WakeUpLatency, best, LatencyStepNs);
    }

    private Observation WithoutKnown(Observation all) =>
        all with { Measured = all.Measured - FittedCosts.Known(Table).Sum(k => k.Value * all.Counts.GetValueOrDefault(k.Key)) };

    private IReadOnlyList<double> Solve(IEnumerable<UnknownCost> unknowns, Observation[] observations)
    {
        FitResult fit = NonNegativeFit.Solve(
            [.. unknowns.Where(u => observations.Any(o => o.Counts.GetValueOrDefault(u.Key) > 0))], observations);
        foreach (FittedCost cost in fit.Costs)
            Set(cost);
        return fit.Residuals;
    }

    private void Set(NodeCost cost, double value, double halfWidth) => Set(new FittedCost(NodeCostKey.NameOf(cost), value, halfWidth, []));

    private void Set(FittedCost cost)
    {
        _fitted[cost.Key] = cost;
        Table = FittedCosts.With(Table, [(cost.Key, cost.Value)]);
    }
}
