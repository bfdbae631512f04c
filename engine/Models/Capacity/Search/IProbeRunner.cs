using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Search;

/// <summary>Runs the experiments of a search. Calls may overlap; the runner decides how many experiments run in parallel.</summary>
public interface IProbeRunner
{
    /// <summary>Runs an experiment and evaluates its thresholds. The result depends only on the experiment, not on the order of
    /// runs.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    Task<RunResult> RunAsync(ExperimentDefinition experiment, CancellationToken cancellation);

    /// <summary>As <see cref="RunAsync"/>, but may stop with a partial result as soon as <see cref="SteadyStates.HopelessLoad"/> proves
    /// that the load is not sustained. Runs to the end by default.</summary>
    /// <param name="experiment">An experiment with a steady load.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    Task<RunResult> RunUntilHopelessAsync(ExperimentDefinition experiment, CancellationToken cancellation) =>
        RunAsync(experiment, cancellation);

    /// <summary>Told when the search for a scenario enters a stage. Does nothing by default.</summary>
    /// <param name="scenario">Name of the scenario.</param>
    /// <param name="stage">The stage.</param>
    void Entered(string scenario, SearchStage stage)
    {
        // Only progress displays need to know.
    }

    /// <summary>Told when a search has a figure for its knee, or a better one. Does nothing by default.</summary>
    /// <param name="estimate">The figure.</param>
    void Estimated(EarlyKnee estimate)
    {
        // Only progress displays and interrupted studies need to know.
    }
}
