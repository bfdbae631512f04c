using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Scaling;

/// <summary>The load of pilots.</summary>
internal static class SteadyLoad
{
    /// <summary>Returns an experiment with a constant load and without faults. Validators that join later stay away.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="share">The load, relative to the highest of the experiment.</param>
    /// <param name="idle">Time before the load begins.</param>
    /// <param name="warmup">Time under load before the window.</param>
    /// <param name="window">Length of the measurement window.</param>
    public static ExperimentDefinition Of(ExperimentDefinition experiment, double share, Duration idle, Duration warmup, Duration window)
    {
        var rate = new Rate(new LiveDemand(experiment).PeakRate * share);
        var load = new LoadStage(idle, idle + warmup + window, rate, rate);
        return experiment with
        {
            Warmup = idle + warmup,
            Duration = window,
            Drain = Duration.Zero,
            Faults = [.. experiment.Faults.OfType<JoinFault>().Select(join => join with { At = ScaleModel.RunTimeMax })],
            Workload = experiment.Workload with
            {
                Burst = null,
                Trace = null,
                Stages = idle > Duration.Zero ? [new LoadStage(Duration.Zero, idle, new Rate(0), new Rate(0)), load] : [load],
            },
        };
    }
}
