using Aurigraph.Experiment;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Network;
using Aurigraph.Live.Runs;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Live;
using Aurigraph.Runs.Progress;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;

namespace Aurigraph.Rehearsal;

/// <summary>Rehearses live on this machine. Each run starts a new network with one process per node. Networks that differ from the scenario
/// file run in this process. The first run also tests the HTTP endpoints.</summary>
/// <param name="scenario">The scenario to rehearse.</param>
/// <param name="output">Folder for the data of the nodes. Files that an error names are kept.</param>
/// <param name="display">Shows the progress and what nodes report.</param>
public sealed class LiveTarget(LoadedScenario scenario, string output, IProgressDisplay display) : IRehearsalTarget
{
    private EndpointSurvey? _survey;
    private int _runs;

    /// <inheritdoc/>
    public string Mode => "live";

    /// <inheritdoc/>
    public RehearsalPace Pace => RehearsalPace.Real;

    /// <inheritdoc/>
    public RehearsalObservation Run(ExperimentDefinition experiment, bool isGrown, CancellationToken cancellation)
    {
        string folder = Path.GetFullPath(Path.Combine(output, $".{scenario.Experiment.Name}-rehearsal-{Environment.ProcessId}-{++_runs}"));
        EndpointSurvey? survey = _survey is null && !isGrown ? new EndpointSurvey(experiment) : null;
        try
        {
            RunResult result = LiveSession.Execute(scenario, experiment, folder, isGrown, survey is null ? null : survey.AskAsync,
                display, cancellation);
            cancellation.ThrowIfCancellationRequested();
            _survey ??= survey;
            return new RehearsalObservation(result, _survey?.Given ?? [], survey?.Answers);
        }
        catch (Exception broken) when (broken is LiveRunException or ConnectionException or ListenException or DataFolderException
            or StorageException or EndpointsUnavailableException)
        {
            throw new RehearsalRunException(broken.Message, broken);
        }
    }
}
