using Aurigraph.Calibration.Calibrating;
using Aurigraph.Calibration.CostTables;
using Aurigraph.Calibration.Machines;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Simulation;
using Aurigraph.Simulation.Elections;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Calibration.Projection;

/// <summary>The projection of a live run. It is complete before the run starts, so nothing that the run measures can enter it. A
/// second simulation afterwards takes only the speed of the machine from the run, and its figures are kept apart.</summary>
public sealed class LiveProjection
{
    private readonly RunFigures[] _simulated;
    private readonly double? _latencyMs;
    private readonly double? _speedOfCosts;
    private readonly CancellationToken _cancellation;
    private readonly ProjectionBasis _basis;
    private readonly IReadOnlyList<string> _guesses;
    private readonly Warning[] _warnings;

    /// <summary>Simulates a scenario with its costs, and with all costs at either end of their uncertainty.</summary>
    /// <param name="scenario">The scenario on this machine.</param>
    /// <param name="pilot">What a pilot found; null without one.</param>
    /// <param name="inProcess">Whether all nodes of the live run are in one process.</param>
    /// <param name="cancellation">Cancels the simulations.</param>
    /// <exception cref="LiveRunException">The cost table cannot be read.</exception>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public LiveProjection(ProjectedScenario scenario, PilotFit? pilot, bool inProcess, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        double factor = pilot?.CpuFactor ?? 1;
        ScenarioReading reading = scenario.Read(factor);
        ExperimentDefinition experiment = reading.Experiment!;
        (_speedOfCosts, _cancellation) = (pilot is null ? experiment.Costs.MachineSpeed : pilot.MachineSpeed, cancellation);
        ExperimentDefinition[] variants = [experiment, Scaled(experiment, -1), Scaled(experiment, 1)];
        _simulated = [.. variants.AsParallel().AsOrdered().Select(e =>
            Simulate(e, cancellation) with { ConvertedTo = scenario.EmulatedSlowdown })];
        cancellation.ThrowIfCancellationRequested();
        Leader = scenario.HasDistances ? FirstLeader.Of(experiment, cancellation) : NodeId.None;
        // With emulated hardware, a simulation without costs would still wait for the disks.
        _latencyMs = scenario.EmulatedSlowdown is not null ? null
            : scenario.HasDistances ? LatencyMs(scenario.ReadWithoutCosts().Experiment!, cancellation) : 0;
        _basis = new ProjectionBasis(pilot is not null, factor, _simulated[0].Result.TraceHash, reading.ResolvedYaml);
        _guesses = ProjectionGuesses.Of(experiment, scenario, pilot, inProcess);
        _warnings = [.. reading.Warnings.Where(w => w.Code.StartsWith("costs.", StringComparison.Ordinal))
            .Select(w => new Warning(w.Code, w.Text))];
    }

    /// <summary>The first leader of the projection, if nodes are apart on a network; otherwise none.</summary>
    public NodeId Leader { get; }

    /// <summary>Projects a live run, after a calibration and a pilot if the options ask for them.</summary>
    /// <exception cref="LiveRunException">The pilot cannot be run, or the cost table cannot be read.</exception>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    internal static LiveProjection Of(
        LoadedScenario scenario, string output, LiveArguments live, IProgressDisplay display, CancellationToken cancellation)
    {
        bool calibrates = live.Compare!.Length == 0;
        // A wrong cost table is refused before any worker is awaited.
        if (live.Cluster is not null && !calibrates)
            _ = new ProjectedScenario(scenario, Path.GetFullPath(live.Compare), Environment.ProcessorCount, ThisMachine.Memory).Read();
        MeasuredCluster? cluster = live.Cluster is null ? null
            : MeasuredCluster.OfAsync(live.Cluster, scenario, calibrates, cancellation).GetAwaiter().GetResult();
        string table = calibrates ? Calibrate(scenario.Experiment, cluster, output, display, cancellation) : Path.GetFullPath(live.Compare);
        var projected = new ProjectedScenario(scenario, table,
            cluster?.Hosts[0].Environment.Cores ?? Environment.ProcessorCount, cluster?.Hosts[0].Memory ?? ThisMachine.Memory)
        {
            Cluster = cluster,
        };
        PilotFit? pilot = live.Pilot && projected.EmulatedSlowdown is null
            ? PilotRun.Fit(scenario, projected, output, live, display, cancellation) : null;
        display.Say($"Simulating the run on a model of {(cluster is null ? "this machine" : "the cluster")}.");
        var projection = new LiveProjection(projected, pilot, live.InProcess, cancellation);
        // This process drives the load next, and may hold nodes. The garbage of the simulations must not be measured with them.
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        return projection;
    }

    /// <summary>Returns the result of a live run with the projection beside it.</summary>
    /// <param name="measured">The result.</param>
    /// <param name="experiment">What ran live.</param>
    public RunResult AddTo(RunResult measured, ExperimentDefinition experiment)
    {
        var live = new RunFigures(measured, experiment);
        RunFigures? atSpeed = AtSpeedOf(measured);
        Bottleneck bottleneck = _simulated[0].Result.Bottleneck;
        string machine = measured.Cluster is [var host] ? $"host {host.Id}" : "this machine";
        return measured with
        {
            Projection = Beside(live, atSpeed, run => run.Totals(_latencyMs)),
            ProjectionStages = Beside(live, atSpeed, run => run.Stages()),
            ProjectionBasis = _basis,
            // Live runs have this name for the machine.
            ProjectedBottleneck =
                bottleneck.Where == $"host {ProjectedScenario.HostId}" ? bottleneck with { Where = machine } : bottleneck,
            ProjectionGuesses = _guesses,
            Warnings = [.. _warnings, .. measured.Warnings],
        };
    }

    /// <summary>Simulates without safety checks, which do not change a run. A cancelled simulation has a partial result.</summary>
    internal static RunFigures Simulate(ExperimentDefinition experiment, CancellationToken cancellation) => new(
        SimulationRun.Execute(experiment with { SafetyChecks = false }, new RunIdentity(ThisMachine.Version, ThisMachine.Environment),
            cancellation: cancellation).Result,
        experiment);

    /// <summary>Writes the cost table of this machine, or of the host that a cluster has calibrated. Returns its path.</summary>
    private static string Calibrate(
        ExperimentDefinition experiment, MeasuredCluster? cluster, string output, IProgressDisplay display, CancellationToken cancellation)
    {
        Directory.CreateDirectory(output);
        string name = cluster?.Calibrated is { } of ? $"host-{of.Host.Id}" : "this-machine";
        string path = Path.GetFullPath(Path.Combine(output, $".costs-of-{name}.yaml"));
        MachineCalibration calibration =
            cluster?.Calibrated?.Calibration ?? MachineCalibration.For(experiment, output, display, cancellation);
        foreach (string warning in calibration.Warnings)
            display.Alert(warning);
        File.WriteAllText(path,
            CalibratedTable.Text(calibration.Table(name, cluster?.Calibrated?.Host.Environment ?? ThisMachine.Environment)));
        return path;
    }

    /// <summary>The part of finality that the network accounts for. It depends on where the leader is, so it is unknown if the
    /// simulation without costs elects another one.</summary>
    private double? LatencyMs(ExperimentDefinition withoutCosts, CancellationToken cancellation)
    {
        double? latency = FirstLeader.Of(withoutCosts, cancellation) == Leader
            ? Simulate(withoutCosts, cancellation).Result.Delays?.WithoutTimersP50 : null;
        cancellation.ThrowIfCancellationRequested();
        return latency;
    }

    /// <summary>Null if a speed is not known, or if the user does not wait for the simulation.</summary>
    private RunFigures? AtSpeedOf(RunResult measured) =>
        SpeedChange.Between(_speedOfCosts, measured.MachineSpeed?.Relative) is { } change
        && Simulate(change.On(_simulated[0].Experiment), _cancellation) is { Result.Partial: false } whole
            ? whole with { ConvertedTo = _simulated[0].ConvertedTo } : null;

    private ProjectedFigure[] Beside(
        RunFigures live, RunFigures? atSpeed, Func<RunFigures, IReadOnlyList<(string Name, double? Value)>> figures)
    {
        IReadOnlyList<(string Name, double? Value)>[] projected = [.. _simulated.Select(figures)];
        IReadOnlyList<(string Name, double? Value)>? corrected = atSpeed is null ? null : figures(atSpeed);
        return [.. figures(live).Select((figure, i) => new ProjectedFigure(
            figure.Name, projected[0][i].Value, projected.Min(p => p[i].Value), projected.Max(p => p[i].Value), figure.Value)
        {
            AtMeasuredSpeed = corrected?[i].Value,
        })];
    }

    /// <summary>Raises or lowers all costs by their uncertainty.</summary>
    private static ExperimentDefinition Scaled(ExperimentDefinition experiment, int side)
    {
        CostTable costs = experiment.Costs;
        foreach ((string key, double uncertainty) in costs.Uncertainties)
            costs = costs.Scaled(key, 1 + (side * uncertainty));
        return experiment with { Costs = costs };
    }
}
