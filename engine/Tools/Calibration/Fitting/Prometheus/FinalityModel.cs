using Aurigraph.Calibration.Fitting.Solvers;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>Compares the finality of simulations with that of a history. The delay of a wake-up is the only cost that is fitted to
/// it.</summary>
/// <param name="isTimedFromAdmission">Whether the network's timer leaves out the time until a transaction is admitted.</param>
internal sealed class FinalityModel(bool isTimedFromAdmission)
{
    /// <summary>Key of the delay of a wake-up.</summary>
    public const string Waking = "wakeUpLatency";

    /// <summary>Guess: a timer that sees this share of finality can be compared with a simulation.</summary>
    private const double Seen = 0.7;

    /// <summary>Guess: a change of finality by less than this share is noise.</summary>
    private const double Noise = 0.05;

    /// <summary>Guesses in nanoseconds: the delay, as in the reference table; how far it may be from that; the step for its
    /// effect.</summary>
    private static readonly (double Expected, double Spread, double Step) Delay = (0, 150e3, 100e3);

    private double? _wakeUps;

    /// <summary>The delay before any fit.</summary>
    public static BoundedCost Guess => Fixed(Delay.Expected);

    /// <summary>Whether <see cref="CountWakeUps"/> has run.</summary>
    public bool KnowsWakeUps => _wakeUps is not null;

    /// <summary>A delay in nanoseconds, without an interval.</summary>
    public static BoundedCost Fixed(double delay) => new(Waking, delay, delay, delay, []);

    /// <summary>The mean finality of a simulation in milliseconds, as the network's timer would show it; null without load.</summary>
    public double? Of(LevelRun run) => run.FinalityMs - (isTimedFromAdmission ? run.AdmissionMs : 0);

    /// <summary>Finds how many wake-ups a transaction waits for, at the load that has least of a queue.</summary>
    public void CountWakeUps(ExperimentDefinition network, CpuModel model, HistoryStep[] steps, CancellationToken cancellation)
    {
        _wakeUps = 0;
        int point = Array.FindIndex(model.Runs, run => run.FinalityMs is not null);
        if (point < 0 || !Array.Exists(steps, step => step.FinalityMs is not null))
            return;
        NodeCosts slower = network.Costs.Node.With(NodeCost.WakeUpLatency, network.Costs.Node.Of(NodeCost.WakeUpLatency) + Delay.Step);
        LevelRun later =
            model.Grid.Simulate(point, network with { Costs = network.Costs with { Node = slower } }, model.Kinds, cancellation);
        // Chance moves a long finality by more than the step does. A transaction passes at least three threads, and at most some twenty.
        _wakeUps = Math.Clamp((Of(later) - Of(model.Runs[point])).GetValueOrDefault() * 1e6 / Delay.Step, 3, 20);
    }

    /// <summary>Fits the delay. Where the model is far off, a queue is the cause, so such loads count little. The delay is a small
    /// difference of two noisy times, and would jump with every step. So it keeps its guess if the timer sees finality in under a
    /// quarter of the steps, or if the fit would hardly change finality.</summary>
    /// <param name="steps">Steady steps.</param>
    /// <param name="model">Simulations.</param>
    /// <param name="delay">The delay in those, in nanoseconds.</param>
    public BoundedCost FitDelay(HistoryStep[] steps, CpuModel model, double delay)
    {
        double wakeUps = _wakeUps.GetValueOrDefault();
        HistoryStep[] timed = [.. steps.Where(step => step.FinalityMs > 0)];
        HistoryStep[] seen = [.. timed.Where(step => SeenShare(step, model) >= Seen)];
        Observation[] finality = [.. (4 * seen.Length < timed.Length ? [] : seen)
            .GroupBy(step => model.Grid.Around(step).MaxBy(at => at.Weight).Point).OrderBy(level => level.Key).Select(level =>
            {
                double measured = 1e6 * Quantile.Median([.. level.Select(step => step.FinalityMs!.Value)]);
                double simulated = 1e6 * Quantile.Median([.. level.Select(step => model.At(step, Of)!.Value)]);
                return new Observation($"{level.Key}", new Dictionary<string, double> { [Waking] = wakeUps },
                    measured - simulated + (wakeUps * delay), (0.1 * Math.Max(measured, simulated)) + (Math.Abs(measured - simulated) / 2));
            })];
        FittedCost fitted = NonNegativeFit.Solve([new UnknownCost(Waking, Delay.Expected, Delay.Spread)], finality).Costs[0];
        double changeMs = Math.Abs(fitted.Value - Delay.Expected) * wakeUps / 1e6;
        double value = seen.Length > 0 && changeMs > Noise * Quantile.Median([.. seen.Select(step => step.FinalityMs!.Value)])
            ? fitted.Value : Delay.Expected;
        return new BoundedCost(Waking, value, Math.Clamp(fitted.Value - fitted.HalfWidth, 0, value),
            Math.Max(value, fitted.Value + fitted.HalfWidth), []);
    }

    /// <summary>Says in how many steps the timer misses much of finality; null if in none.</summary>
    public string? Warning(HistoryStep[] steps, CpuModel model) =>
        steps.Count(step => step.FinalityMs > 0 && SeenShare(step, model) < Seen) is > 0 and var blind
            ? $"At the loads of {blind} of {steps.Length} steps, simulated transactions wait long before they are admitted, as at a CPU "
                + "quota. If the real ones do, the network's timer misses an unknown part of that wait: the check of finality is then "
                + "rough, and clients wait longer than the page shows."
            : null;

    private double? SeenShare(HistoryStep step, CpuModel model) => model.At(step, Of) / model.At(step, run => run.FinalityMs);
}
