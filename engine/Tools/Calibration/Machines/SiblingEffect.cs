using Aurigraph.Calibration.Fitting;
using Aurigraph.Experiment;
using static System.FormattableString;

namespace Aurigraph.Calibration.Machines;

/// <summary>Makes a cost table hold on a machine whose hardware threads are all busy. Costs that are fitted on a full machine
/// include what threads of one core take from each other. The others lack it.</summary>
/// <param name="Yield">The speed of a thread while all are busy, relative to running alone; in (0, 1].</param>
/// <param name="Busiest">The share of all threads that the busiest reference network used, from 0 to 1.</param>
internal sealed record SiblingEffect(double Yield, double Busiest)
{
    /// <summary>What the fitted CPU times lack; at least 1. A scheduler uses siblings only once every core has a busy thread.</summary>
    public double Factor
    {
        get
        {
            double besideSibling = Busiest <= 0.5 ? 0 : Math.Min(1, ((2 * Busiest) - 1) / Busiest);
            return SharesCores ? (1 - (besideSibling * (1 - Yield))) / Yield : 1;
        }
    }

    /// <summary>Sentences for the user.</summary>
    public string Note => Invariant($"With all cores busy, each has {Yield * 100:0} % of its speed alone: ") + (SharesCores
        ? Invariant($"they are threads that share cores. The table includes that (CPU times are {Factor:0.00} times the fitted ones), ")
            + "so leave `smtYield` at 1 for this machine."
        : "they are separate cores.");

    private bool SharesCores => Yield < SiblingThreads.SharedBelow;

    /// <summary>Returns the costs with all CPU times multiplied by <see cref="Factor"/>. They then apply at a lower speed.</summary>
    public CalibrationResult AddTo(CalibrationResult result) => Factor <= 1 ? result : result with
    {
        Costs = [.. result.Costs.Select(AddTo)],
        Speed = result.Speed is { } speed ? speed with { Median = speed.Median / Factor } : null,
    };

    /// <summary>The same for one cost.</summary>
    public MeasuredCost AddTo(MeasuredCost cost) =>
        CostKey.All.Any(key => key.Unit == NodeCostUnit.Cpu && key.Name == cost.Key.Split('.')[0])
            ? cost with { Value = cost.Value * Factor, Source = Invariant($"{cost.Source}; times {Factor:0.00} for busy siblings") }
            : cost;
}
