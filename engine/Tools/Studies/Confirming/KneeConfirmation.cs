using Aurigraph.Calibration.Scaling;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Accuracy;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Studies.Confirming;

/// <summary>Puts the knees of a study to real processes on emulated hardware: at full speed if they fit this machine, and otherwise in
/// slow motion. A projection takes nothing from a live run but the speed of the machine.</summary>
/// <param name="worlds">Makes the runs.</param>
/// <param name="machineSpeed">Measures the speed of this machine before a run; 1 is the reference core.</param>
/// <param name="say">Receives what is about to happen, and how long it takes.</param>
public sealed class KneeConfirmation(ILedgerWorlds worlds, Func<double> machineSpeed, Action<string> say)
{
    /// <summary>Enough for an overload even if the machine speeds up, or the projection is far too low.</summary>
    private const double OverloadShare = 2;

    /// <summary>Returns the study with a confirmation for each knee. It is partial if the user cancels a run.</summary>
    /// <param name="study">The study.</param>
    /// <param name="scenarios">Its scenarios.</param>
    public CapacityStudy AddTo(CapacityStudy study, IReadOnlyList<LoadedScenario> scenarios)
    {
        ArgumentNullException.ThrowIfNull(study);
        var byName = scenarios.ToDictionary(scenario => scenario.Experiment.Name, StringComparer.Ordinal);
        ScenarioCapacity[] all = [.. study.Scenarios];
        try
        {
            for (int i = 0; i < all.Length && !study.Partial; i++)
            {
                LiveConfirmation confirmation = all[i].Knee is { } knee ? Confirm(byName[all[i].Name], knee.Mid)
                    : new LiveConfirmation { Obstacle = "The study found no highest load." };
                all[i] = all[i] with { Confirmation = confirmation };
            }
            return study with { Scenarios = all };
        }
        catch (OperationCanceledException)
        {
            return study with { Scenarios = all, Partial = true };
        }
    }

    /// <summary>Overloads a design, and then runs it just below its knee.</summary>
    /// <exception cref="OperationCanceledException">A run was cancelled.</exception>
    internal LiveConfirmation Confirm(LoadedScenario scenario, double knee)
    {
        ExperimentDefinition design = scenario.Experiment;
        double speed = machineSpeed();
        var load = new ConfirmingLoad(design, OverloadShare * KneeAt(design, knee, speed), Slowdown: 1);
        // A shared machine can be much slower under load than while idle. A cost table states its speed under load.
        double slowest = Math.Min(speed, design.Costs.MachineSpeed ?? speed);
        load = load with { Slowdown = SlowMotion.Factor(SlowMotion.AtSpeed(load.Simulated, slowest), Environment.ProcessorCount) };
        string pace = load.Slowdown > 1 ? Invariant($"{load.Slowdown} times slower") : "at full speed";
        say($"{design.Name}: {NumberFormat.Plural(design.Deployment.AllNodes.Count(), "real node")} run twice, {pace}. "
            + $"Their loads take {NumberFormat.Span(2 * load.RealTime.Seconds)}.");
        ConfirmingRun? overload = null;
        try
        {
            overload = Compare(scenario, load, mayRepeat: true);
            double steadyTps = LiveConfirmation.SteadyShare * KneeAt(design, knee, overload.MachineSpeed);
            ConfirmingRun steady = Compare(scenario, load with { Tps = steadyTps, Slowdown = overload.Slowdown }, mayRepeat: true);
            return new LiveConfirmation { Overload = overload, Steady = steady };
        }
        catch (PredictionException problem)
        {
            return new LiveConfirmation { Overload = overload, Obstacle = $"{problem.Message.TrimEnd('.')}.", IsUnsafe = problem.IsUnsafe };
        }
    }

    /// <summary>The knee moves with the lowest ceiling, so a design that its disks limit keeps it on other cores.</summary>
    private static double KneeAt(ExperimentDefinition design, double knee, double speed) =>
        knee * ((CeilingLadder.Lowest(SlowMotion.AtSpeed(design, speed))?.Tps / CeilingLadder.Lowest(design)?.Tps) ?? 1);

    /// <summary>A void run is repeated once, twice as slowly. Its error has no part in that choice.</summary>
    private ConfirmingRun Compare(LoadedScenario scenario, ConfirmingLoad load, bool mayRepeat)
    {
        RunResult blind = worlds.Project(scenario with { Experiment = load.Simulated });
        RunResult live = Measure(scenario, load);
        bool hasLimits = !live.Warnings.Any(w => w.Code is Warning.NoBudgets);
        if (live.Warnings.FirstOrDefault(w => w.Code is Warning.Void) is { } invalid)
        {
            if (!mayRepeat || !hasLimits)
                throw new PredictionException($"The run is void. {invalid.Text}");
            ConfirmingLoad slower = load with { Slowdown = 2 * load.Slowdown };
            say($"The run is void, so it is repeated twice as slowly. Its load takes {NumberFormat.Span(slower.RealTime.Seconds)}.");
            return Compare(scenario, slower, mayRepeat: false);
        }
        if (live is not { MachineSpeed.Relative: var speed, Throughput.CommittedTps: > 0 })
            throw new PredictionException("The real nodes committed nothing.");
        RunResult projected = worlds.Project(scenario with { Experiment = SlowMotion.AtSpeed(load.Simulated, speed) });
        if (!hasLimits && projected.Bottleneck.Resource is "cpu" or "apply" or "memory")
            throw new PredictionException(live.Warnings.First(w => w.Code is Warning.NoBudgets).Text);
        return new ConfirmingRun
        {
            Slowdown = load.Slowdown,
            Seconds = load.RealTime.Seconds / load.Slowdown,
            MachineSpeed = speed,
            OfferedTps = load.Tps,
            CommittedTps = live.Throughput.CommittedTps * load.Slowdown,
            RejectedShare = (double)live.Throughput.Rejected / Math.Max(1, live.Throughput.Submitted),
            IsSustained = load.IsSustained(live.Throughput),
            BlindTps = blind.Throughput.CommittedTps,
            ProjectedTps = projected.Throughput.CommittedTps,
            Bottleneck = live.Bottleneck,
            ProjectedBottleneck = projected.Bottleneck,
            HasSameBottleneck = load.AreSame(live.Bottleneck, projected.Bottleneck),
            Gaps = [.. live.Warnings.Where(w => w.Code is Warning.NotEmulated or Warning.NoBudgets).Select(w => w.Text)],
        };
    }

    private RunResult Measure(LoadedScenario scenario, ConfirmingLoad load)
    {
        string[] overrides = [.. scenario.Overrides, .. load.Overrides];
        ScenarioReading reading = ScenarioReader.Read(scenario.File, overrides);
        if (!reading.IsValid)
            throw new PredictionException($"The scenario cannot run with a steady load: {reading.Errors[0].Message}");
        RunResult live = worlds.Measure(new LoadedScenario(scenario.File, overrides, reading.Experiment with { Faults = [] }, reading));
        return live.Safety.Violations is [var violation, ..]
            ? throw new PredictionException($"The real nodes violated safety: {violation}") { IsUnsafe = true } : live;
    }
}
