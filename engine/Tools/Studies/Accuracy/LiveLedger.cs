using Aurigraph.Calibration.Machines;
using Aurigraph.Capacity.Accuracy;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Runs;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Fills a ledger: projects each design, runs it live, and saves its rows at once. Which metrics a design has is decided before
/// it runs live. No measurement reaches its projection, and only the speed of the machine reaches the corrected one.</summary>
/// <param name="folder">The ledger, with its cost table.</param>
/// <param name="machine">The machine.</param>
/// <param name="worlds">Runs the designs.</param>
/// <param name="say">Receives a line for each design and each failure.</param>
public sealed class LiveLedger(LedgerFolder folder, LedgerMachine machine, ILedgerWorlds worlds, Action<string> say)
{
    /// <summary>Disk reads are compared from so many projected blocks for a transaction on.</summary>
    private const double ReadsMin = 0.02;

    private readonly List<MeasuredRow> _rows = [];
    private readonly List<string> _failures = [];

    /// <summary>The runs that failed so far, each with its design and the cause.</summary>
    public IReadOnlyList<string> Failures => _failures;

    /// <summary>Whether a run violated a safety property.</summary>
    public bool IsUnsafe { get; private set; }

    /// <summary>Adds the rows of a design, or a failure.</summary>
    /// <param name="drawn">The design.</param>
    /// <param name="repeats">Whether it runs live a second time. Errors are those of the first run.</param>
    /// <exception cref="OperationCanceledException">A run was cancelled. All rows before it are saved.</exception>
    public void Add(DrawnDesign drawn, bool repeats)
    {
        string stage = drawn.Name;
        try
        {
            (DrawnDesign design, long tps) = new DrawnLoad(machine, Project).Of(drawn);
            (LoadedScenario scenario, RunResult projected, RunResult measured) = Compare(design, tps);
            LedgerMetric[] metrics = MetricsOf(design, projected);
            // An overload keeps the cores busy in every second, so only their mean speed matters.
            MachineSpeed? speed = design.IsOverloaded && measured.MachineSpeed is { } all ? all with { Rows = [] } : measured.MachineSpeed;
            RunResult? corrected = AtSpeed(speed, scenario);
            MeasuredRow[] rows = [.. metrics.Select(m => Row(design, m, projected, measured) with
            {
                WorkShare = FinalityWork.ShareOf(m, projected, scenario.Experiment),
                Corrected = corrected is null ? null : Figure(corrected, m),
            })];
            _rows.AddRange(rows);
            folder.Save(_rows);
            string load = $"{NumberFormat.Short(measured.Throughput.OfferedTps)} TPS";
            say($"{design.Name} at {load} over {design.Protocol.Name()}: " + string.Join(", ",
                rows.Zip(metrics, (row, m) => $"{m.Key} {NumberFormat.Change(new PredictedRow(row, row.Projected).Error)}")));
            if (!repeats)
                return;
            stage += ", second run";
            RunResult again = Measure(scenario);
            MeasuredRow[] repeated = [.. rows.Zip(metrics, (row, m) => row with { Repeated = Measured(again, m) })];
            _rows.RemoveRange(_rows.Count - rows.Length, rows.Length);
            _rows.AddRange(repeated);
            folder.Save(_rows);
        }
        catch (PredictionException problem)
        {
            IsUnsafe |= problem.IsUnsafe;
            _failures.Add($"{stage}: {problem.Message.ReplaceLineEndings(" ")}");
            folder.SaveFailures(_failures);
            say($"failed: {_failures[^1]}");
        }
    }

    private static LedgerMetric[] MetricsOf(DrawnDesign design, RunResult projected) => design switch
    {
        // The relative error of a few reads says nothing.
        { Records: not null } when projected.Storage.ReadsPerTransaction >= ReadsMin =>
            [LedgerMetric.Memory, LedgerMetric.Throughput, LedgerMetric.DiskReads, LedgerMetric.WrittenBytes],
        { Records: not null } => [LedgerMetric.Memory, LedgerMetric.Throughput, LedgerMetric.WrittenBytes],
        { IsOverloaded: true } => [LedgerMetric.CpuPerTransaction, LedgerMetric.Memory, LedgerMetric.Throughput],
        _ => [LedgerMetric.P50, LedgerMetric.P95, LedgerMetric.CpuPerTransaction, LedgerMetric.Memory],
    };

    private static bool IsDisturbed(RunResult result) => result.Warnings.Any(w => w.Code == ForeignLoad.WarningCode);

    private static RunResult Safe(RunResult result) => result.Safety.Violations is [var violation, ..]
        ? throw new PredictionException($"the {result.Mode} run violated safety ({violation})") { IsUnsafe = true } : result;

    private static double? Figure(RunResult result, LedgerMetric metric) =>
        MetricReading.Of(result, metric.Path) is { } value && Math.Round(value, 6) is > 0 and var rounded ? rounded : null;

    private static double Measured(RunResult result, LedgerMetric metric) =>
        Figure(result, metric) ?? throw new PredictionException($"the live run measured no {metric.Words}");

    /// <summary>Runs live, and once more if others disturbed the run. Its error has no part in that choice.</summary>
    private RunResult Measure(LoadedScenario scenario)
    {
        RunResult first = Safe(worlds.Measure(scenario));
        if (!IsDisturbed(first))
            return first;
        say($"{scenario.Experiment.Name}: other programs or virtual machines took CPU time, so it runs again");
        return Safe(worlds.Measure(scenario));
    }

    /// <summary>Null if the cost table or the run has no speed.</summary>
    private RunResult? AtSpeed(MachineSpeed? speed, LoadedScenario scenario) =>
        SpeedReplay.On(scenario.Experiment, speed) is { } replayed
            ? Safe(worlds.Project(scenario with { Experiment = replayed })) : null;

    private RunResult Project(DrawnDesign design, long tps, string[] times) =>
        Safe(worlds.Project(folder.Put(design.Name, design.Yaml(machine, tps), times)));

    /// <summary>Projects and measures. If the nodes carry what was meant as an overload, the load is doubled: to leave such a design out
    /// would hide the projections that are furthest too low.</summary>
    private (LoadedScenario Scenario, RunResult Projected, RunResult Measured) Compare(DrawnDesign design, long tps)
    {
        LoadedScenario scenario = folder.Put(design.Name, design.Yaml(machine, tps));
        RunResult projected = Safe(worlds.Project(scenario));
        RunResult measured = Measure(scenario);
        if (measured.Warnings.FirstOrDefault(warning => warning.Code is Warning.Void) is { } invalid)
            throw new PredictionException($"the live run is void. {invalid.Text}");
        long most = machine.DriverTpsMax(design);
        return design.IsOverloaded && DrawnLoad.IsCarried(measured) && tps < most ? Compare(design, Math.Min(most, tps * 2))
            : (scenario, projected, measured);
    }

    private MeasuredRow Row(DrawnDesign design, LedgerMetric metric, RunResult projected, RunResult measured)
    {
        bool saysNothing = metric == LedgerMetric.Throughput && DrawnLoad.IsCarried(measured);
        return new MeasuredRow
        {
            Table = LedgerTables.LiveName,
            Id = $"{design.Name}-{metric.Key}",
            Scenario = $"{design.Name}.yaml",
            Set = [],
            Metric = metric.Path,
            Unit = metric.Unit,
            Measured = Measured(measured, metric),
            IsDrawn = true,
            Projected = Figure(projected, metric),
            Busiest = Math.Clamp(Math.Round(projected.Bottleneck.Utilisation, 2), 0.01, 1),
            Use = saysNothing ? RowUse.Compared : RowUse.HeldOut,
            Source = machine.Source,
            Protocol = design.Protocol.Name(),
            Limit = design.IsOverloaded ? (design.HasSlowDevice ? "a disk or NIC" : "cores") : null,
            Note = ((saysNothing ? "all that the driver can offer was committed" : design.IsOverloaded ? "overload" : "")
                + (IsDisturbed(measured) ? " (the machine was busy)" : "")).TrimStart(),
        };
    }
}
