using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Thresholds;

namespace Aurigraph.Reports;

/// <summary>Completes the measurements of a run with statistics: the interval of the election rate, and the outcomes of the thresholds.
/// Simulated and live runs both use it before their result is written.</summary>
public static class ResultCompletion
{
    /// <summary>Returns the result with its election rate over the observed window and its evaluated thresholds.</summary>
    public static RunResult Complete(RunResult result, ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(experiment);
        RateInterval rate = PoissonInterval.PerHour(result.Consensus.Elections, ObservedSeconds(result, experiment));
        RunResult rated = result with
        {
            Slowdown = experiment.Live.Slowdown,
            Consensus = result.Consensus with { ElectionsPerHour = rate },
        };
        return rated with { Thresholds = ThresholdEvaluator.Evaluate(rated, experiment) };
    }

    /// <summary>The part of the measurement window that the run covered, in seconds; shorter than the window if the run was
    /// stopped.</summary>
    public static double ObservedSeconds(RunResult result, ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(experiment);
        double window = experiment.Duration.Seconds;
        return result.Partial ? Math.Clamp(RunSeconds(result) - experiment.Warmup.Seconds, 0, window) : window;
    }

    /// <summary>How long the run lasted, in seconds, with its warm-up.</summary>
    public static double RunSeconds(RunResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        return result.Wall.VirtualSeconds ?? result.Timeline.Sum(r => r.Seconds);
    }
}
