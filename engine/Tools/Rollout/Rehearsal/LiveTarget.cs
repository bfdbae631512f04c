using Aurigraph.Experiment;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Network;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Testbed.Workers;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>Rehearses live on this machine. Each run starts a new network with one process per node. Networks that differ from the scenario
/// file run in this process. The first run also tests the HTTP endpoints, and only it exports to PostgreSQL.</summary>
/// <param name="scenario">The scenario to rehearse.</param>
/// <param name="output">Folder for the data of the nodes. Files that an error names are kept.</param>
/// <param name="display">Shows the progress and what nodes report.</param>
public sealed class LiveTarget(LoadedScenario scenario, string output, IProgressDisplay display) : IRehearsalTarget
{
    private EndpointSurvey? _survey;
    private int _runs;

    /// <summary>The coordinator whose workers run the nodes; null to run them on this machine.</summary>
    public HostCluster? Cluster { get; init; }

    /// <inheritdoc/>
    public string Mode => "live";

    /// <inheritdoc/>
    public RehearsalPace Pace => RehearsalPace.Real;

    /// <inheritdoc/>
    /// <exception cref="LiveRunException">Before the first run, a service of the scenario cannot be used.</exception>
    public RehearsalObservation Run(ExperimentDefinition experiment, bool isGrown, CancellationToken cancellation)
    {
        string folder = Path.GetFullPath(Path.Combine(output, $".{scenario.Experiment.Name}-rehearsal-{Environment.ProcessId}-{++_runs}"));
        EndpointSurvey? survey = _survey is null && !isGrown ? new EndpointSurvey(experiment) : null;
        try
        {
            ExportUse export = _runs == 1 ? ExportUse.Export : ExportUse.None;
            var live = new LiveArguments(isGrown, null, null) { Cluster = Cluster, Export = export };
            var request = new LiveRequest(scenario, folder, live, display)
            {
                Experiment = experiment,
                NodeFolder = folder,
                WhileRunning = survey is null ? null : survey.AskAsync,
            };
            RunResult result = LiveSession.Run(request, cancellation);
            cancellation.ThrowIfCancellationRequested();
            if (result.Cluster.FirstOrDefault(h => h.LostAtMs is not null) is { } lost && result.Safety.Violations.Count == 0)
                throw new LiveRunException($"Host {lost.Id} was lost during the run.");
            _survey ??= survey;
            return new RehearsalObservation(result, _survey?.Given ?? [], survey?.Answers);
        }
        catch (LiveRunException refused) when (Cluster is not null && refused.IsRefusal && _runs == 1)
        {
            // A host that cannot take part is bad input, and no finding about the design.
            throw new ClusterException(refused.Message, refused);
        }
        catch (LiveRunException refused) when (refused.IsAboutServices && _runs == 1)
        {
            throw; // Bad input, too.
        }
        catch (Exception broken) when (broken is LiveRunException or ConnectionException or ListenException or DataFolderException
            or StorageException or EndpointsUnavailableException)
        {
            throw new RehearsalRunException(broken.Message, broken);
        }
    }
}
