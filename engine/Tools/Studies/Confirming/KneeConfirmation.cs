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

    /// <summary>The whole design says more, so a slice must at least halve the slowdown.</summary>
    private const double SliceGainMin = 2;

    private const int SteadyRunsMax = 3;

    /// <summary>Whether all nodes of a design run, even if a slice of it would do.</summary>
    public bool RunsWhole { get; init; }

    /// <summary>The cores of this machine.</summary>
    internal int Cores { get; init; } = Environment.ProcessorCount;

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
        (LoadedScenario running, ConfirmingLoad load) = Prepare(scenario, knee);
        string pace = load.Slowdown > 1 ? Invariant($"{load.Slowdown} times slower") : "at full speed";
        say($"{scenario.Experiment.Name}: {NumberFormat.Plural(running.Experiment.Deployment.AllNodes.Count(), "real node")} run twice, "
            + $"{pace}. Their loads take {NumberFormat.Span(2 * load.RealTime.Seconds)}. The first load is an overload.");
        if (SingleChecksFor(scenario.Experiment) is [var held])
        {
            say($"The cost table has no `verifyGroupSpeedup`, so the real nodes also check signatures one by one ({held}). "
                + "To let them check groups, use a table from `calibrate`.");
        }
        ConfirmingRun? overload = null;
        try
        {
            overload = Compare(running, load, knee, mayRepeat: true);
            return new LiveConfirmation { Overload = overload, Steady = RunBelowKnee(running, load, knee, overload) };
        }
        catch (PredictionException problem)
        {
            return new LiveConfirmation { Overload = overload, Obstacle = $"{problem.Message.TrimEnd('.')}.", IsUnsafe = problem.IsUnsafe };
        }
    }

    /// <summary>Chooses the overload, and whether the whole design or a slice gets it.</summary>
    private (LoadedScenario Running, ConfirmingLoad Load) Prepare(LoadedScenario scenario, double knee)
    {
        ExperimentDefinition design = scenario.Experiment;
        double speed = machineSpeed();
        double kneeHere = KneeAt(design, knee, speed);
        var load = new ConfirmingLoad(design, OverloadShare * kneeHere, Slowdown: 1)
        {
            MergeSeconds = TransactionsPerMerge(design) / kneeHere,
        };
        // A shared machine can be much slower under load than while idle. A cost table states its speed under load.
        double slowest = Math.Min(speed, design.Costs.MachineSpeed ?? speed);
        ExperimentDefinition Here(LoadedScenario part) => SlowMotion.AtSpeed((load with { Design = part.Experiment }).Simulated, slowest);
        LoadedScenario running = RunsWhole ? scenario : SliceOrWhole(scenario, Here);
        return (running, load with { Slowdown = SlowMotion.Factor(Here(running), Cores) });
    }

    /// <summary>Formulas suggest a slice. Only if its simulation disagrees is each step towards it simulated too.</summary>
    /// <param name="whole">The design.</param>
    /// <param name="overloaded">Gives a design the overload, and the cores of this machine.</param>
    private LoadedScenario SliceOrWhole(LoadedScenario whole, Func<LoadedScenario, ExperimentDefinition> overloaded)
    {
        bool SavesTime(LoadedScenario part) =>
            SliceGainMin * SlowMotion.Factor(overloaded(part), Cores) <= SlowMotion.Factor(overloaded(whole), Cores);
        double Committed(LoadedScenario part) => worlds.Project(part with { Experiment = overloaded(part) }).Throughput.CommittedTps;

        LoadedScenario slice = DesignSlice.Of(whole, isAlike: _ => true);
        if (!SavesTime(slice))
            return whole;
        double ofWhole = Committed(whole);
        bool IsAlike(LoadedScenario part) => Math.Abs((Committed(part) / ofWhole) - 1) <= DesignSlice.DifferenceMax;
        slice = IsAlike(slice) ? slice : DesignSlice.Of(whole, IsAlike);
        return SavesTime(slice) ? slice : whole;
    }

    /// <summary>The store that counts is in the limiting container, or else in a validator.</summary>
    private static double TransactionsPerMerge(ExperimentDefinition design)
    {
        IReadOnlyList<Container> all = design.Deployment.Containers;
        ResourcePlace? place = CeilingLadder.Of(design) is [var limit, ..] ? ResourcePlace.Parse(limit.Where) : null;
        Container limiting = all.FirstOrDefault(c => place?.IsAt(c.Id, c.Host, c.Nodes) == true)
            ?? all.First(c => c.Role == NodeRole.Validator);
        return StoreModel.Of(design, limiting).TransactionsPerMerge;
    }

    /// <summary>Each load is chosen for the speed that the machine had in the run before it.</summary>
    private ConfirmingRun RunBelowKnee(LoadedScenario running, ConfirmingLoad load, double knee, ConfirmingRun overload)
    {
        ConfirmingRun last = overload;
        for (int attempt = 1; ; attempt++)
        {
            double tps = LiveConfirmation.SteadyShare * KneeAt(load.Design, knee, last.MachineSpeed);
            say($"The nodes committed {NumberFormat.Short(last.CommittedTps)} TPS. They now start again, to sustain "
                + $"{NumberFormat.Short(tps)} TPS.");
            last = Compare(running, load with { Tps = tps, Slowdown = last.Slowdown }, knee, mayRepeat: true);
            if (last.DecidesSteadyLoad || attempt == SteadyRunsMax)
                return last;
            say($"The machine changed its speed, so that load was {NumberFormat.Percent(last.KneeShare)} of the highest one. "
                + "The run is repeated.");
        }
    }

    /// <summary>The knee moves with the lowest ceiling, so a design that its disks limit keeps it on other cores.</summary>
    private static double KneeAt(ExperimentDefinition design, double knee, double speed) =>
        knee * ((CeilingLadder.Lowest(SlowMotion.AtSpeed(design, speed))?.Tps / CeilingLadder.Lowest(design)?.Tps) ?? 1);

    /// <summary>Runs a scenario live, which may be a slice, and simulates the whole design. A run that is void because this machine
    /// was too slow is repeated once, twice as slowly. Its error has no part in that choice.</summary>
    private ConfirmingRun Compare(LoadedScenario scenario, ConfirmingLoad load, double knee, bool mayRepeat)
    {
        RunResult blind = worlds.Project(scenario with { Experiment = load.Simulated });
        RunResult live = Measure(scenario, load);
        bool hasLimits = !live.Warnings.Any(w => w.Code is Warning.NoBudgets);
        if (live.Warnings.FirstOrDefault(w => w.Code is Warning.Void) is { } invalid)
        {
            if (!mayRepeat || !hasLimits || !invalid.NeedsLargerSlowdown)
                throw new PredictionException($"The run is void. {invalid.Text}");
            ConfirmingLoad slower = load with { Slowdown = 2 * load.Slowdown };
            say("This machine did not keep up, so the run is void. It is repeated twice as slowly, and its load takes "
                + $"{NumberFormat.Span(slower.RealTime.Seconds)}.");
            return Compare(scenario, slower, knee, mayRepeat: false);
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
            Nodes = scenario.Experiment.Deployment.AllNodes.Count(),
            HasYoungStore = load.HasYoungStore,
            MachineSpeed = speed,
            KneeShare = load.Tps / KneeAt(load.Design, knee, speed),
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

    /// <summary>Real nodes must do the work that the simulation charges. If they checked groups and it did not, the overload would
    /// overload nothing, and the slowdown would leave them too little room.</summary>
    private static string[] SingleChecksFor(ExperimentDefinition design) =>
        design.OverstatesSignatures() ? ["live.groupSignatures=false"] : [];

    private RunResult Measure(LoadedScenario scenario, ConfirmingLoad load)
    {
        string[] overrides = [.. scenario.Overrides, .. load.Overrides, .. SingleChecksFor(scenario.Experiment)];
        ScenarioReading reading = ScenarioReader.Read(scenario.File, overrides);
        if (!reading.IsValid)
            throw new PredictionException($"The scenario cannot run with a steady load: {reading.Errors[0].Message}");
        RunResult live = worlds.Measure(new LoadedScenario(scenario.File, overrides, reading.Experiment with { Faults = [] }, reading));
        return live.Safety.Violations is [var violation, ..]
            ? throw new PredictionException($"The real nodes violated safety: {violation}") { IsUnsafe = true } : live;
    }
}
