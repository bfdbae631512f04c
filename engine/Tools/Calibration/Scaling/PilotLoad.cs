using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Calibration.Scaling;

/// <summary>The load of pilots.</summary>
internal static class PilotLoad
{
    /// <summary>The highest load of an experiment, with bursts and traces, in transactions per second.</summary>
    public static double PeakTps(ExperimentDefinition experiment) =>
        (experiment.Workload with { Stages = LoadCurve.Of(experiment.Workload) }).PeakRate;

    /// <summary>Returns an experiment with a constant load and without faults. Validators that join later stay away.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="share">The load, relative to the highest of the experiment.</param>
    /// <param name="idle">Time before the load begins.</param>
    /// <param name="warmup">Time under load before the window.</param>
    /// <param name="window">Length of the measurement window.</param>
    public static ExperimentDefinition Of(ExperimentDefinition experiment, double share, Duration idle, Duration warmup, Duration window)
    {
        var load = new SteadyLoad(PeakTps(experiment) * share, warmup, window) { Quiet = idle, Clients = SteadyClients.Even };
        return load.On(experiment) with
        {
            Faults = [.. experiment.Faults.OfType<JoinFault>().Select(join => join with { At = ScaleModel.RunTimeMax })],
        };
    }
}
