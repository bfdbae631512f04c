using System.Globalization;
using Aurigraph.Calibration.Projection;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Reports.Output;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Simulation.Elections;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Processes;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Testbed.Sessions;

/// <summary>Runs scenarios live, on this machine or on a cluster. Chooses ports and a folder for the files of the nodes, and adds
/// warnings about the scenario to the result.</summary>
public static class LiveSession
{
    /// <summary>The scenario for the processes of the nodes, in the folder of a run.</summary>
    internal const string ScenarioName = "scenario.yaml";

    /// <summary>The secret that was drawn for a run, in its folder.</summary>
    internal const string SecretName = "cluster.secret";

    /// <summary>Errors for everything in the scenario that live runs do not support.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="inProcess">Whether all nodes run in this process.</param>
    /// <param name="onCluster">Whether they run on the hosts of a cluster.</param>
    public static IReadOnlyList<string> Refusals(LoadedScenario scenario, bool inProcess = false, bool onCluster = false) =>
    [
        .. LiveSupport.Faults(scenario.Experiment, inProcess).Concat(LiveSupport.MemoryShortages(scenario.Experiment))
            .Concat(onCluster ? HostFit.Unplaced(scenario.Experiment.Deployment) : []).Select(f => $"{scenario.File}: {f}"),
    ];

    /// <summary>Runs a scenario, after a projection if requested.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="output">Folder for the results.</param>
    /// <param name="live">Options of the live run.</param>
    /// <param name="log">Receives all events; null for none.</param>
    /// <param name="display">Shows the progress and what nodes report.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <param name="observer">Receives the figures of each second as the run goes on; null for none.</param>
    /// <exception cref="LiveRunException">The scenario cannot be run on this machine.</exception>
    /// <exception cref="IOException">A folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to a folder is denied.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled before anything was measured. The files of the nodes are
    /// deleted, unless they were to be kept.</exception>
    public static RunResult Run(
        LoadedScenario scenario, string output, LiveArguments live, EventLogFile? log, IProgressDisplay display,
        CancellationToken cancellation, Action<RunProgress>? observer = null)
    {
        if (live.Keep is not null)
            EnsureKeepable(live.Keep);
        LiveProjection? projection = live.Compare is null ? null : LiveProjection.Of(scenario, output, live, display, cancellation);
        if (projection is not null)
            live = live with { Leader = projection.Leader };
        RunResult measured =
            Run(scenario, scenario.Experiment, output, live, Duration.Zero, log, display, cancellation, observer).Result;
        if (projection is not null && !measured.Partial)
            measured = projection.AddTo(measured, scenario.Experiment);
        return Completed(scenario, scenario.Experiment, measured);
    }

    /// <summary>Runs a scenario and returns the bare measurements.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="experiment">Its experiment, or a variant of it with another load and other faults.</param>
    /// <param name="output">Folder for the results. Nodes write their files there, too, unless <paramref name="live"/> names another
    /// folder.</param>
    /// <param name="live">Options of the live run.</param>
    /// <param name="idle">How long the nodes run without load first.</param>
    /// <param name="log">Receives all events; null for none.</param>
    /// <param name="display">Shows the progress and what nodes report.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <param name="observer">Receives the figures of each second as the run goes on; null for none.</param>
    /// <exception cref="LiveRunException">The scenario cannot be run on this machine.</exception>
    internal static LiveOutcome Run(
        LoadedScenario scenario, ExperimentDefinition experiment, string output, LiveArguments live, Duration idle,
        EventLogFile? log, IProgressDisplay display, CancellationToken cancellation, Action<RunProgress>? observer = null)
    {
        string folder = Path.GetFullPath(live.Keep ?? Path.Combine(output, $".{scenario.Experiment.Name}-live-{Environment.ProcessId}"));
        return RunIn(folder, scenario, experiment, live, idle, null, log, display, cancellation, observer);
    }

    /// <summary>Runs a scenario, or a variant of it with another load and other faults.</summary>
    /// <param name="scenario">The scenario that node processes read.</param>
    /// <param name="experiment">The variant. It must have the network of the scenario, unless all nodes run in this process.</param>
    /// <param name="folder">Folder for the files of the nodes. It is deleted, except for files that an error names.</param>
    /// <param name="inProcess">Whether all nodes run in this process.</param>
    /// <param name="whileRunning">Called once before the load starts; may be null.</param>
    /// <param name="display">Shows the progress and what nodes report.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <param name="cluster">The coordinator whose workers run the nodes; null to run them on this machine.</param>
    /// <param name="export">What the run does with the database of <c>live.postgres</c>.</param>
    /// <exception cref="LiveRunException">The scenario cannot be run on this machine.</exception>
    public static RunResult Execute(LoadedScenario scenario, ExperimentDefinition experiment, string folder, bool inProcess,
        Func<AddressBook, CancellationToken, Task>? whileRunning, IProgressDisplay display, CancellationToken cancellation,
        HostCluster? cluster = null, ExportUse export = ExportUse.Export) =>
        Completed(scenario, experiment,
            RunIn(folder, scenario, experiment, new LiveArguments(inProcess, null, null) { Cluster = cluster, Export = export },
                Duration.Zero, whileRunning, null, display, cancellation).Result);

    /// <summary>Checks before a run that the files of the nodes can be kept in a folder, and creates it.</summary>
    private static void EnsureKeepable(string folder)
    {
        if (File.Exists(folder))
            throw new LiveRunException($"--keep: {folder} is a file; name a new folder.") { IsRefusal = true };
        if (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any())
            throw new LiveRunException($"--keep: {folder} is not empty; name a new folder, " +
                "so that nodes do not read data of another run.") { IsRefusal = true };
        AtomicFile.CreateWritableFolder(folder);
    }

    private static LiveOutcome RunIn(
        string folder, LoadedScenario scenario, ExperimentDefinition experiment, LiveArguments live, Duration idle,
        Func<AddressBook, CancellationToken, Task>? whileRunning, EventLogFile? log, IProgressDisplay display,
        CancellationToken cancellation, Action<RunProgress>? observer = null)
    {
        Exception? failure = null;
        try
        {
            return RunKept(folder, scenario, experiment, live, idle, whileRunning, log, display, cancellation, observer);
        }
        catch (Exception problem)
        {
            failure = problem;
            throw;
        }
        finally
        {
            if (live.Keep is null)
                new RunFolder(folder).Clear(failure);
        }
    }

    private static LiveOutcome RunKept(
        string folder, LoadedScenario scenario, ExperimentDefinition experiment, LiveArguments live, Duration idle,
        Func<AddressBook, CancellationToken, Task>? whileRunning, EventLogFile? log, IProgressDisplay display,
        CancellationToken cancellation, Action<RunProgress>? observer = null)
    {
        Directory.CreateDirectory(folder);
        ScenarioReading reading = live.Cluster is not null ? scenario.Reading
            : WithConnections(scenario, experiment.Deployment.AllNodes.Count(), Path.Combine(folder, SecretName));
        string file = Path.Combine(folder, ScenarioName);
        LiveSettings settings = live.Export.ForNodes(reading.Experiment!.Live);
        File.WriteAllText(file, ExportUses.YamlFor(reading, settings));
        var options = new LiveRunOptions
        {
            Experiment = experiment with { Live = settings },
            RequiredServices = live.Export.Required(reading.Experiment.Live.Services),
            ScenarioFile = file,
            Digest = ScenarioDigest.Of(reading.ResolvedYaml),
            Identity = new RunIdentity(ThisMachine.Version, ThisMachine.Environment),
            WorkFolder = folder,
            KeepsFolder = live.Keep is not null,
            Command = live.InProcess ? null : ThisProgram.Command,
            // Between regions, finality depends on where the leader is. With the simulation's leader, the two can be compared.
            FirstLeader = experiment.Live.EmulateNetwork && live.Leader.IsNone ? FirstLeader.Of(experiment, cancellation) : live.Leader,
            IdleTime = idle,
            Progress = observer,
            WhileRunning = whileRunning,
            Events = log,
            JournalsMessages = log is { IsFull: true },
            Log = display.Say,
        };
        return (live.Cluster is { } cluster
            ? new ClusterRun(scenario, experiment with { Live = experiment.Live with { Services = settings.Services } })
                .RunAsync(cluster, options, run => WatchedAsync(run, display, cancellation), cancellation)
            : WatchedAsync(options, display, cancellation)).GetAwaiter().GetResult();
    }

    private static async Task<LiveOutcome> WatchedAsync(LiveRunOptions run, IProgressDisplay display, CancellationToken cancellation)
    {
        using var progress = new ProgressLine(display, run.Experiment, isLive: true);
        using var watched = new ProgressFile(run.WorkFolder, run.Experiment);
        ForeignLoad[] others = ForeignLoad.Of(run);
        void Sample(RunProgress now) => Array.ForEach(others, machine => machine.Sample(now.Time, run.Experiment));
        LiveOutcome seen = await LiveRun.ExecuteAsync(
            run with { Progress = (Action<RunProgress>)progress.Show + watched.Add + run.Progress + Sample }, cancellation)
            .ConfigureAwait(false);
        return others.Aggregate(seen, (outcome, machine) => machine.AddTo(outcome));
    }

    private static RunResult Completed(LoadedScenario scenario, ExperimentDefinition experiment, RunResult measured)
    {
        // The terminal shows only the first warnings, and a lost host or a busy machine spoils every figure.
        IEnumerable<Warning> warnings = scenario.Reading.Warnings.Select(w => new Warning(w.Code, w.Text)).Union(measured.Warnings)
            .OrderByDescending(w => w.Code is "live.host-lost" or "live.audit-incomplete")
            .ThenByDescending(w => w.Code == ForeignLoad.WarningCode);
        return ResultCompletion.Complete(measured with { Warnings = [.. warnings] }, experiment);
    }

    /// <summary>Sets free ports, unless the scenario has its own live settings. Draws a secret for the run, unless the scenario has one or
    /// certificates: other users of this machine can connect to its ports.</summary>
    private static ScenarioReading WithConnections(LoadedScenario scenario, int nodes, string secretFile)
    {
        var changes = new List<string>();
        if (scenario.Reading.LeavesPortsOpen)
        {
            int port = FreePorts.Find(nodes * LiveSettings.PortsPerNode)
                ?? throw new LiveRunException($"{nodes * LiveSettings.PortsPerNode} consecutive free ports were not found; " +
                    "choose some with `live.basePort`.");
            changes.Add($"live.basePort={port.ToString(CultureInfo.InvariantCulture)}");
        }
        if (scenario.Experiment.Live is { Certificates: null, Secret: null })
        {
            File.Delete(secretFile);
            ClusterSecret.Create(secretFile);
            changes.Add($"live.secret='{secretFile.Replace("'", "''", StringComparison.Ordinal)}'");
        }
        if (changes.Count == 0)
            return scenario.Reading;
        ScenarioReading reading = ScenarioReader.Read(scenario.File, [.. scenario.Overrides, .. changes]);
        return reading.IsValid
            ? reading : throw new LiveRunException($"{scenario.File} cannot be read again for this run: {reading.Errors[0]}");
    }
}
