using System.Globalization;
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
            .Concat(LiveSupport.OfAccountSecret(scenario.Experiment))
            .Concat(onCluster ? HostFit.Unplaced(scenario.Experiment.Deployment).Concat(LiveSupport.OnCluster(scenario.Experiment)) : [])
            .Select(f => $"{scenario.File}: {f}"),
    ];

    /// <summary>Runs a scenario, and judges the result.</summary>
    /// <exception cref="LiveRunException">The scenario cannot be run on this machine.</exception>
    /// <exception cref="IOException">A folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to a folder is denied.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled before anything was measured. The files of the nodes are
    /// deleted, unless they were to be kept.</exception>
    public static RunResult Run(LiveRequest request, CancellationToken cancellation)
    {
        EnsureKeepable(request.Live.Keep);
        return Complete(request, Measure(request, cancellation).Result);
    }

    /// <summary>Runs a scenario and returns the bare measurements.</summary>
    /// <exception cref="LiveRunException">The scenario cannot be run on this machine.</exception>
    internal static LiveOutcome Measure(LiveRequest request, CancellationToken cancellation)
    {
        Exception? failure = null;
        try
        {
            return RunKept(request, cancellation);
        }
        catch (Exception problem)
        {
            failure = problem;
            throw;
        }
        finally
        {
            if (request.Live.Keep is null)
                new RunFolder(request.NodeFolder).Clear(failure);
        }
    }

    /// <summary>Whether a scenario is closed by credentials that only its rollout will have. A run, whose ledger is thrown away, does
    /// without them.</summary>
    internal static bool LeavesCredentialsToRollout(LiveSettings live) =>
        live.NeedsCredentials && (live.Token is null || live.Certificates is null);

    /// <summary>Checks before a run that the files of the nodes can be kept in a folder, and creates it. Null is no folder.</summary>
    internal static void EnsureKeepable(string? folder)
    {
        if (folder is null)
            return;
        if (File.Exists(folder))
            throw new LiveRunException($"--keep: {folder} is a file; name a new folder.") { IsRefusal = true };
        if (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any())
            throw new LiveRunException($"--keep: {folder} is not empty; name a new folder, " +
                "so that nodes do not read data of another run.") { IsRefusal = true };
        AtomicFile.CreateWritableFolder(folder);
    }

    private static LiveOutcome RunKept(LiveRequest request, CancellationToken cancellation)
    {
        (LoadedScenario scenario, _, LiveArguments live, IProgressDisplay display) = request;
        (ExperimentDefinition experiment, string folder) = (request.Experiment, request.NodeFolder);
        if (live.Cluster is null)
            MachineCode.Ensure(display.Say, cancellation);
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
            IdleTime = request.Idle,
            Progress = request.Observer,
            WhileRunning = request.WhileRunning,
            Events = request.Log,
            JournalsMessages = request.Log is { IsFull: true },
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

    /// <summary>Adds the warnings about the scenario to bare measurements, and judges them.</summary>
    internal static RunResult Complete(LiveRequest request, RunResult measured)
    {
        // The terminal shows only the first warnings, and a lost host or a busy machine spoils every figure.
        IEnumerable<Warning> warnings = request.Scenario.Reading.Warnings.Select(w => new Warning(w.Code, w.Text))
            .Union(measured.Warnings)
            .OrderByDescending(w => w.Code is "live.host-lost" or "live.audit-incomplete")
            .ThenByDescending(w => w.Code == ForeignLoad.WarningCode);
        return request.Scenario.Diagnosed(ResultCompletion.Complete(measured with { Warnings = [.. warnings] }, request.Experiment));
    }

    /// <summary>Whether nodes find each other by the names of their containers, as in the scenario of a rollout. Only its container
    /// engine knows those names.</summary>
    private static bool NamesContainers(ExperimentDefinition experiment) => experiment.Live.Addresses.Values.Any(
        address => experiment.Deployment.Containers.Any(container => container.Id == address.Host));

    /// <summary>Sets free ports, unless the scenario has its own live settings. Draws a secret for the run, unless the scenario has one or
    /// certificates: other users of this machine can connect to its ports.</summary>
    private static ScenarioReading WithConnections(LoadedScenario scenario, int nodes, string secretFile)
    {
        var changes = new List<string>();
        if (NamesContainers(scenario.Experiment))
            changes.AddRange(["live.addresses=[]", "live.listen=127.0.0.1"]);
        if (scenario.Reading.LeavesPortsOpen || NamesContainers(scenario.Experiment))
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
        if (LeavesCredentialsToRollout(scenario.Experiment.Live))
            changes.Add("live.access=open");
        if (changes.Count == 0)
            return scenario.Reading;
        ScenarioReading reading = ScenarioReader.Read(scenario.File, [.. scenario.Overrides, .. changes]);
        return reading.IsValid
            ? reading : throw new LiveRunException($"{scenario.File} cannot be read again for this run: {reading.Errors[0]}");
    }
}
