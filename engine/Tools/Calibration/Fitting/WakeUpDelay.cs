using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Fitting;

/// <summary>Fits the delay of a wake-up. Finality is that delay times the wake-ups that a transaction waits for, plus what the other
/// costs explain.</summary>
/// <param name="cancellation">Cancels the simulations that count wake-ups.</param>
internal sealed class WakeUpDelay(CancellationToken cancellation)
{
    /// <summary>Guess: the error of a simulated finality, as a share.</summary>
    private const double ModelError = 0.1;

    /// <summary>Wake-ups are counted by how much finality grows when the delay grows by this.</summary>
    private const double StepNs = 100e3;

    // Chance moves a long finality by more than the step does. A transaction passes at least three threads, and at most some twenty.
    private const double WakeUpsMin = 3;
    private const double WakeUpsMax = 20;

    /// <summary>Guess, in nanoseconds. The reference table has the expected value.</summary>
    private static readonly NormalPrior Prior = new(NodeCost.WakeUpLatency, Expected: 0, Spread: 150e3);

    // By the index of the run. The path of a transaction does not depend on the costs, so each is counted once.
    private readonly Dictionary<int, double> _wakeUps = [];

    /// <summary>The delay before any fit.</summary>
    public static CostEstimate Expected => CostEstimate.Around(Prior.Cost, Prior.Expected);

    /// <summary>Estimates the delay, in nanoseconds.</summary>
    public CostEstimate Fit(ICostSource source, IReadOnlyList<CountedRun> runs)
    {
        FinalityComparison finality = source.CompareFinality(runs);
        foreach (int run in finality.Loads.Select(load => load.Run).Where(run => !_wakeUps.ContainsKey(run)))
            _wakeUps[run] = CountWakeUps(source, runs[run]);
        Observation[] observations = [.. finality.Loads.Select(load => Observe(load, runs[load.Run]))];
        CostEstimate fitted = NonNegativeFit.Solve([Prior], observations).Costs[0];
        bool isNoise = finality.Loads.All(load => Math.Abs(fitted.Value - Prior.Expected) * _wakeUps[load.Run] <= 1e6 * finality.NoiseMs);
        return isNoise ? fitted with { Value = Prior.Expected, Low = Math.Min(fitted.Low, Prior.Expected) } : fitted;
    }

    private double CountWakeUps(ICostSource source, CountedRun run)
    {
        CostTable costs = run.Experiment.Costs;
        var slower = new CountedRun(run.Experiment with { Costs = Prior.Cost.Set(costs, Prior.Cost.In(costs) + StepNs) }, cancellation);
        double longerNs = 1e6 * (source.FinalityMs(slower) - source.FinalityMs(run)).GetValueOrDefault();
        return Math.Clamp(longerNs / StepNs, WakeUpsMin, WakeUpsMax);
    }

    /// <summary>Where the residual is large, a queue or a disturbance is the cause. So it adds to the error, and such a load counts
    /// little.</summary>
    private Observation Observe(ComparedFinality load, CountedRun run)
    {
        (double measured, double simulated, double wakeUps) = (1e6 * load.MeasuredMs, 1e6 * load.SimulatedMs, _wakeUps[load.Run]);
        double error = (ModelError * Math.Max(measured, simulated)) + (Math.Abs(simulated - measured) / 2);
        return new Observation($"finality of `{run.Experiment.Name}`", new CostCounts([(Prior.Cost, wakeUps)]), measured, error)
        {
            Known = simulated - (wakeUps * Prior.Cost.In(run.Experiment.Costs)),
        };
    }
}
