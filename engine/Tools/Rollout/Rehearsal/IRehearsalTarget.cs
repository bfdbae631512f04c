using Aurigraph.Experiment;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>An environment for rehearsals: the simulation, or this machine. It receives an experiment with containers, load and
/// faults.</summary>
public interface IRehearsalTarget
{
    /// <summary>Name of the environment: "simulation" or "live".</summary>
    string Mode { get; }

    /// <summary>Length of the runs.</summary>
    RehearsalPace Pace { get; }

    /// <summary>Starts the network, applies load and faults, stops it, and returns the observations.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="isGrown">Whether the network differs from that of the scenario file.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <exception cref="RehearsalRunException">The run failed.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    RehearsalObservation Run(ExperimentDefinition experiment, bool isGrown, CancellationToken cancellation);
}
