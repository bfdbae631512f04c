using Aurigraph.Calibration.Monitoring;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>The mean finality in any steady step of a history, as the network's timer would show it.</summary>
/// <param name="grid">The simulations.</param>
internal sealed class FinalityModel(CountedGrid grid)
{
    /// <summary>Guess: a timer that sees this share of finality can be compared with a simulation.</summary>
    private const double SeenShareMin = 0.7;

    /// <summary>Guess: a change of finality by less than this share is noise.</summary>
    private const double NoiseShare = 0.05;

    /// <summary>The finality of a simulation in milliseconds, as the timer of a history would show it; null without load.</summary>
    public static double? AsTimed(CountedRun run, NetworkHistory history) =>
        run.Result.Finality.Mean - (history.IsTimedFromAdmission ? run.Result.Phases.Admission.Mean ?? 0 : 0);

    /// <summary>The finality at the load of a step, in milliseconds; null without load.</summary>
    public double? At(HistoryStep step) => grid.At(step, run => AsTimed(run, grid.Network.History));

    /// <summary>Compares the medians of the steps nearest to each point of the grid. The delay of a wake-up is a small difference of two
    /// noisy times, and would jump with every step. So nothing is compared if the timer sees finality in under a quarter of the
    /// steps.</summary>
    /// <param name="steps">Steady steps.</param>
    public FinalityComparison Compare(HistoryStep[] steps)
    {
        HistoryStep[] timed = [.. steps.Where(step => step.FinalityMs > 0)];
        HistoryStep[] seen = [.. timed.Where(step => SeenShare(step) >= SeenShareMin)];
        if (seen.Length == 0 || 4 * seen.Length < timed.Length)
            return new FinalityComparison([], NoiseMs: 0);
        // Wake-ups are counted at the lowest load, which has least of a queue.
        int lowest = grid.Runs.Index().First(run => run.Item.Result.Finality.Mean is not null).Index;
        ComparedFinality[] loads = [.. seen.GroupBy(NearestPoint).OrderBy(near => near.Key)
            .Select(near => new ComparedFinality(Median(near, step => step.FinalityMs), Median(near, At), lowest))];
        return new FinalityComparison(loads, NoiseShare * Median(seen, step => step.FinalityMs));
    }

    /// <summary>Says in how many steps the timer misses much of finality; null if in none.</summary>
    public string? Warning(HistoryStep[] steps) =>
        steps.Count(step => step.FinalityMs > 0 && SeenShare(step) < SeenShareMin) is > 0 and var blind
            ? $"At the loads of {blind} of {steps.Length} steps, simulated transactions wait long before they are admitted, as at a CPU "
                + "quota. If the real ones do, the network's timer misses an unknown part of that wait: the check of finality is then "
                + "rough, and clients wait longer than the page shows."
            : null;

    private static double Median(IEnumerable<HistoryStep> steps, Func<HistoryStep, double?> figure) =>
        Quantile.Median([.. steps.Select(step => figure(step)!.Value)]);

    private int NearestPoint(HistoryStep step) => grid.Network.Grid.Around(step).MaxBy(at => at.Weight).Point;

    private double? SeenShare(HistoryStep step) => At(step) / grid.At(step, run => run.Result.Finality.Mean);
}
