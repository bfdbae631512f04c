using System.Globalization;
using Aurigraph.Calibration;
using Aurigraph.Calibration.CostTables;
using Aurigraph.Experiment;
using Aurigraph.Live.Runs;
using Aurigraph.Runs.Live;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Units;

namespace Aurigraph.Runs.Projection;

/// <summary>Prepares the projection of a live run. Costs come from a table or a calibration, and the parameters in <see cref="PilotFit"/>
/// from a pilot run at 10 % and then 30 % of the load. The pilot is short and its load is small, so the full load is still a genuine
/// projection.</summary>
public static class PilotRun
{
    private static readonly Duration Warmup = Duration.FromSeconds(8);
    private static readonly Duration IdleTime = Duration.FromSeconds(5);

    /// <summary>Measured time at each of the two loads.</summary>
    internal static readonly Duration StageTime = Duration.FromSeconds(4);

    /// <summary>The two loads, relative to the highest rate of the scenario.</summary>
    internal static readonly (double Low, double High) Shares = (0.1, 0.3);

    /// <summary>Runs the pilot and creates the projection.</summary>
    /// <exception cref="LiveRunException">The pilot cannot be run, or the cost table cannot be read.</exception>
    public static LiveProjection Project(LoadedScenario scenario, string output, LiveArguments live, IProgressDisplay display,
        CancellationToken cancellation)
    {
        string table = live.Compare!.Length > 0 ? Path.GetFullPath(live.Compare) : Calibrate(output, display, cancellation);
        ScenarioReading reading = ScenarioReader.Read(scenario.File, [.. scenario.Overrides, $"costs={table}"]);
        if (!reading.IsValid)
            throw new LiveRunException($"--costs: {reading.Errors[0]}") { IsRefusal = true };
        ExperimentDefinition experiment = reading.Experiment;
        LoadedScenario pilot = PilotOf(scenario);
        (LiveOutcome seen, PilotTail? passedOver) = CalmOf(
            () => LiveSession.Run(pilot, pilot.Experiment, output, live with { Keep = null }, IdleTime, null, display, cancellation),
            display);
        PilotFit fit = new PilotFitting(pilot.Experiment, experiment.Costs, seen, cancellation).Fit(experiment)
            with { Tail = PilotTail.Of(seen.Result), PassedOver = passedOver };
        display.Say(fit.ToString());
        return new LiveProjection(experiment, experiment.Costs, fit);
    }

    /// <summary>Runs the pilot, and runs it again if it was disturbed. Returns the less disturbed run, and the tail of the other one for
    /// the report.</summary>
    private static (LiveOutcome Seen, PilotTail? PassedOver) CalmOf(Func<LiveOutcome> run, IProgressDisplay display)
    {
        LiveOutcome first = run();
        if (PilotTail.Of(first.Result) is not { IsDisturbed: true } tail)
            return (first, null);
        display.Say($"The pilot was disturbed ({tail}) and runs again.");
        LiveOutcome second = run();
        return PilotTail.Of(second.Result) is { } again && again.IsLessDisturbedThan(tail) ? (second, tail)
            : (first, PilotTail.Of(second.Result));
    }

    private static string Calibrate(string output, IProgressDisplay display, CancellationToken cancellation)
    {
        Directory.CreateDirectory(output);
        string path = Path.GetFullPath(Path.Combine(output, ".costs-of-this-machine.yaml"));
        using var progress = new CalibrationProgressLine(display);
        CalibrationResult result = new Calibrator(CalibrationEffort.Full, progress.Show, cancellation).Run(output);
        File.WriteAllText(path, CalibratedTable.Text(CalibratedTable.Of(
            result, CostTableFile.Reference, "this-machine", DateTime.UtcNow, ThisMachine.Environment)));
        return path;
    }

    /// <summary>Creates the pilot: the scenario with small loads, without faults, for a short time. Containers have all their cores,
    /// because otherwise the processes would still compile code at the end of the pilot. The pilot of a scale model has the
    /// same slowdown, and takes the same real time as any other.</summary>
    private static LoadedScenario PilotOf(LoadedScenario scenario)
    {
        // Overrides state times and rates at full speed.
        double slowdown = scenario.Experiment.Live.Slowdown;
        double peak = Math.Max(200, scenario.Experiment.Workload.PeakRate * slowdown);
        string Time(Duration real) => $"{Text(real.Milliseconds / slowdown)}ms";
        string[] overrides =
        [
            .. scenario.Overrides, $"warmup={Time(Warmup)}", $"duration={Time(StageTime * 2)}", "faults=[]",
            "thresholds=[]", "live.coreShare=1",
            $"workload.stages=[{{rate: {Text(peak * Shares.Low)}/s, for: {Time(Warmup + StageTime)}}}, " +
            $"{{rate: {Text(peak * Shares.High)}/s, for: rest}}]",
        ];
        ScenarioReading reading = ScenarioReader.Read(scenario.File, overrides);
        return reading.IsValid ? new LoadedScenario(scenario.File, overrides, reading.Experiment, reading)
            : throw new LiveRunException($"A pilot of {scenario.File} cannot be created: {reading.Errors[0]}");
    }

    private static string Text(double value) => value.ToString("0.###", CultureInfo.InvariantCulture);
}
