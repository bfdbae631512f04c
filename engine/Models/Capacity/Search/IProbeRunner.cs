using Aurigraph.Capacity.SteadyStates;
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

    /// <summary>Runs an experiment, but may stop as soon as it has shown what it must. Runs to the end by default.</summary>
    /// <param name="experiment">An experiment with a steady load.</param>
    /// <param name="end">What the run must show.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    Task<RunResult> RunAsync(ExperimentDefinition experiment, EarlyEnd end, CancellationToken cancellation) =>
        RunAsync(experiment, cancellation);

    /// <summary>Returns a runner whose runs count for a purpose; this one by default.</summary>
    /// <param name="purpose">What the runs are for.</param>
    IProbeRunner For(ProbePurpose purpose) => this;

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
