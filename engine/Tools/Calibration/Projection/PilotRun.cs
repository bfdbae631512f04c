using Aurigraph.Calibration.Scaling;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Projection;

/// <summary>Runs a design live for a short time at a low load, and fits the CPU costs of its projection to that.</summary>
internal static class PilotRun
{
    /// <summary>Share of the scenario's highest rate.</summary>
    private const double LoadShare = 0.3;

    /// <summary>A simulation has a leader after this many of the longest election timeouts.</summary>
    private const long ElectionTimeouts = 3;

    /// <summary>Shortest real time of the warm-up, and of the window.</summary>
    private static readonly Duration PartMin = Duration.FromSeconds(8);

    /// <summary>Runs the pilot and returns the fit.</summary>
    /// <exception cref="LiveRunException">The pilot cannot be run, or the cost table cannot be read.</exception>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static PilotFit Fit(LoadedScenario scenario, ProjectedScenario projected, string output, LiveArguments live,
        IProgressDisplay display, CancellationToken cancellation)
    {
        _ = projected.Read(); // A wrong cost table is refused before any node starts.
        ExperimentDefinition pilot = PilotOf(scenario.Experiment, Duration.Zero);
        display.Say($"A pilot at {NumberFormat.Percent(LoadShare)} of the load measures the CPU time of the nodes; --no-pilot skips it.");
        LiveOutcome seen = LiveSession.Measure(
            new LiveRequest(scenario, output, live.ForPilot, display) { Experiment = pilot }, cancellation);
        cancellation.ThrowIfCancellationRequested();
        var fit = PilotFit.Of(new RunFigures(seen.Result, pilot).Cores, factor => SimulatedCores(projected, factor, cancellation));
        display.Say(fit.ToString());
        return fit with { MachineSpeed = seen.Result.MachineSpeed?.Relative };
    }

    /// <summary>Cores that the nodes use in a simulation of the pilot.</summary>
    internal static double SimulatedCores(ProjectedScenario projected, double cpuFactor, CancellationToken cancellation)
    {
        ExperimentDefinition experiment = projected.Read(cpuFactor).Experiment!;
        // A live run waits for its leader. In a scale model, the election of a simulation can take longer than the whole pilot.
        Duration election = experiment.Consensus.ElectionTimeoutMax * ElectionTimeouts;
        double cores = LiveProjection.Simulate(PilotOf(experiment, election), cancellation).Cores;
        cancellation.ThrowIfCancellationRequested();
        return cores;
    }

    private static ExperimentDefinition PilotOf(ExperimentDefinition experiment, Duration idle)
    {
        // The timers of a scale model can be seconds long.
        var round = Duration.Max(experiment.Consensus.Heartbeat, experiment.Batching.MaxDelay + experiment.Consensus.AppendDelay);
        var part = Duration.Max(PartMin, round * 2L);
        return PilotLoad.Of(experiment, LoadShare, idle, part, part);
    }
}
