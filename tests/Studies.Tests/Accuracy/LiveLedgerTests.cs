using Aurigraph.Capacity.Accuracy;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tests;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Studies.Accuracy;

namespace Aurigraph.Studies.Tests.Accuracy;

/// <summary>Fills ledgers from worlds that only state a highest rate and a finality.</summary>
public sealed class LiveLedgerTests : IDisposable
{
    private static readonly LedgerMachine Machine = new(2, 8_000_000_000, "a test, with a comma");
    private static readonly DrawnDesign Loaded =
        DesignDraw.Of(1, 1) with { LoadShare = 0.5, IsSigned = true, IsPostQuantum = false, TransactionBytes = 250 };
    private static readonly DrawnDesign Overloaded = DesignDraw.Of(1, 4) with { IsSigned = true };

    private readonly ScenarioFolder _files = new();
    private readonly StatedWorlds _worlds = new();
    private readonly LedgerFolder _folder;
    private readonly LiveLedger _ledger;

    public LiveLedgerTests()
    {
        _folder = new LedgerFolder(_files["ledger"]);
        _folder.Begin(CostTableFile.Text(CostTableFile.Reference));
        _ledger = new LiveLedger(_folder, Machine, _worlds, _ => { });
    }

    private PredictedRow Throughput => _folder.Rows().Single(r => r.Row.Metric == LedgerMetric.Throughput.Path);

    [Theory]
    [InlineData(1_500)]
    [InlineData(12_000)]
    public void A_stall_or_a_burst_in_the_first_simulation_does_not_decide_the_load(double first)
    {
        _worlds.FirstProjectedTps = first;

        _ledger.Add(Loaded, repeats: false);

        Assert.Equal("measure 5000", _worlds.Calls[^1]);
    }

    [Fact]
    public void A_design_gets_its_share_of_the_projected_highest_rate_and_is_projected_before_it_runs()
    {
        _ledger.Add(Loaded, repeats: false);

        Assert.Equal(["project 5000", "measure 5000"], _worlds.Calls.TakeLast(2));
        Assert.Equal(["design-01-p50", "design-01-p95", "design-01-cpu", "design-01-memory"], _folder.Rows().Select(r => r.Row.Id));
        Assert.Equal(-0.5, _folder.Rows()[0].Error);
    }

    [Fact]
    public void A_busy_design_gets_the_load_at_which_its_busiest_resource_has_the_drawn_use()
    {
        _ledger.Add(Loaded with { Use = 0.8 }, repeats: false);

        Assert.InRange(_folder.Rows()[0].Row.Busiest!.Value, 0.78, 0.82);
    }

    [Fact]
    public void A_void_run_is_a_failure_and_gives_no_row()
    {
        _worlds.Warnings = [new Warning(Warning.Void, "This machine was the limit.")];

        _ledger.Add(Overloaded, repeats: false);

        Assert.Equal(["design-04: the live run is void. This machine was the limit."], _ledger.Failures);
        Assert.Empty(_folder.Rows());
    }

    [Fact]
    public void Cores_and_devices_have_separate_errors_of_throughput()
    {
        _ledger.Add(Overloaded, repeats: false);
        _worlds.MeasuredTpsMax = 12_500;
        _ledger.Add(DesignDraw.Of(1, 3), repeats: false);

        Assert.Contains("  Mean error of throughput that is limited by cores: 25 % in 1 design.", Lines(), StringComparer.Ordinal);
        Assert.Contains("  Mean error of throughput that is limited by a disk or NIC: 20 % in 1 design.", Lines(), StringComparer.Ordinal);
    }

    [Fact]
    public void A_disturbed_run_is_done_once_more_and_its_rows_say_if_that_did_not_help()
    {
        _worlds.Warnings = [new Warning(Aurigraph.Testbed.Sessions.ForeignLoad.WarningCode, "busy")];

        _ledger.Add(Loaded, repeats: false);

        Assert.Equal(["project 5000", "measure 5000", "measure 5000"], _worlds.Calls.TakeLast(3));
        Assert.Equal((30, "(the machine was busy)"), (_folder.Rows()[0].Row.Measured, _folder.Rows()[0].Row.Note));
    }

    [Fact]
    public void An_overloaded_design_has_throughput_in_place_of_finality_and_validates_the_rate_it_committed()
    {
        _ledger.Add(Overloaded, repeats: false);

        Assert.Equal(["design-04-cpu", "design-04-memory", "design-04-throughput"], _folder.Rows().Select(r => r.Row.Id));
        Assert.Equal(0.25, Throughput.Error);
        Assert.Equal(8_000, ErrorLedgerFile.Read(File.ReadAllText(_files["ledger/errors.json"])).Range!.Most.Tps);
    }

    [Fact]
    public void Two_full_machines_differ_in_the_CPU_time_of_a_transaction()
    {
        _ledger.Add(Overloaded, repeats: false);

        Assert.Equal(-0.2, _folder.Summary().ErrorOf(LedgerMetric.CpuPerTransaction)!.Bias, 1e-9);
    }

    [Fact]
    public void A_slower_machine_causes_a_blind_error_but_none_at_the_measured_speed()
    {
        _folder.Begin(CostTableFile.Text(CostTableFile.Reference with { MachineSpeed = 0.5 }));

        _ledger.Add(Overloaded, repeats: false);

        Assert.Equal((10_000, 8_000, 8_000), (Throughput.Row.Projected, Throughput.Row.Corrected, Throughput.Row.Measured));
        Assert.Contains(Lines(), line => line.Contains("at the measured speed", StringComparison.Ordinal));
    }

    [Fact]
    public void An_overload_that_the_nodes_carry_is_doubled_so_that_a_large_error_counts()
    {
        _worlds.MeasuredTpsMax = 25_000;

        _ledger.Add(Overloaded, repeats: false);

        Assert.Equal(["project 20000", "measure 20000", "project 40000", "measure 40000"], _worlds.Calls.TakeLast(4));
        Assert.Equal((RowUse.HeldOut, -0.6), (Throughput.Row.Use, Throughput.Error));
    }

    [Fact]
    public void Throughput_does_not_count_if_all_that_the_driver_can_offer_is_committed()
    {
        _worlds.MeasuredTpsMax = 1e6;

        _ledger.Add(Overloaded, repeats: false);

        Assert.DoesNotContain(_folder.Summary().Metrics, m => m.Metric == LedgerMetric.Throughput);
        Assert.Contains("  Not counted, because all that was offered was committed: design-04-throughput.", Lines());
    }

    [Fact]
    public void A_design_that_the_driver_cannot_overload_gets_a_small_quota_and_then_an_ordinary_load()
    {
        _worlds.ProjectedTpsMax = 1e6;

        _ledger.Add(Overloaded with { IsSigned = false }, repeats: false);

        Assert.Contains("cores: 0.25", File.ReadAllText(_files["ledger/design-04.yaml"]), StringComparison.Ordinal);
        Assert.Equal("measure 35000", _worlds.Calls[^1]);
        Assert.Contains(_folder.Rows(), r => r.Row.Metric == LedgerMetric.P50.Path);
    }

    [Fact]
    public void A_failed_run_is_named_and_counted_and_the_others_keep_their_rows()
    {
        _ledger.Add(Loaded, repeats: false);
        _worlds.Failure = new PredictionException("validator-1 did not start");
        _ledger.Add(Loaded with { Number = 2 }, repeats: false);
        _worlds.Failure = new OperationCanceledException();
        Assert.Throws<OperationCanceledException>(() => _ledger.Add(Loaded with { Number = 3 }, repeats: false));

        Assert.Equal(1, _folder.Summary().Designs);
        Assert.Equal("design-02: validator-1 did not start\n", File.ReadAllText(_files["ledger/failures.txt"]));
        Assert.Equal(["  1 run failed:", "    design-02: validator-1 did not start"], Lines().TakeLast(2));
    }

    [Fact]
    public void A_second_run_shows_how_much_runs_differ_and_leaves_the_error_to_the_first()
    {
        _ledger.Add(Loaded, repeats: true);

        Assert.Matches(@"^  finality p50 +1 +50 % +−50 % +−50 % +40 % \(1\) ", Lines()[2]);
    }

    [Theory]
    [InlineData("live")]
    [InlineData("scale")]
    public void The_summary_that_the_program_contains_is_that_of_the_rows_of_its_ledger(string name)
    {
        string folder = Path.Combine(RepositoryFolder.Root, "scenarios", "validation", name);
        string ofRows = ErrorLedgerFile.Text(new LedgerFolder(folder).Summary());
        if (Approval.IsRequested)
            File.WriteAllText(Path.Combine(folder, ErrorLedgerFile.Name), ofRows);

        Assert.Equal(ofRows, File.ReadAllText(Path.Combine(folder, ErrorLedgerFile.Name)));
        Assert.Equal(ofRows, ErrorLedgerFile.Text(name == "live" ? ErrorLedger.Shipped : ErrorLedger.Shipped.ScaleModels!));
    }

    public void Dispose() => _files.Dispose();

    private string[] Lines() =>
        [.. TerminalWriter.Lines(AccuracyReport.Of(
            new AccuracyResult("ledger", "1", _folder.Rows(), []) { Failures = _ledger.Failures, Caveats = Caveats.None }))];

    /// <summary>The projected median is 10 ms; the measured one is 20 ms, and 10 ms more with each run.</summary>
    private sealed class StatedWorlds : ILedgerWorlds
    {
        private double _measuredP50 = 10;

        public List<string> Calls { get; } = [];

        public double ProjectedTpsMax { get; set; } = 10_000;

        public double? FirstProjectedTps { get; set; }

        public double MeasuredTpsMax { get; set; } = 8_000;

        public IReadOnlyList<Warning> Warnings { get; set; } = [];

        public Exception? Failure { get; set; }

        public RunResult Project(LoadedScenario scenario) =>
            Run("project", scenario, Calls.Count == 0 && FirstProjectedTps is { } first ? first
                : ProjectedTpsMax * ((scenario.Experiment.Costs.MachineSpeed / 0.5) ?? 1), 10);

        public RunResult Measure(LoadedScenario scenario) =>
            Failure is null ? Run("measure", scenario, MeasuredTpsMax, _measuredP50 += 10) : throw Failure;

        private RunResult Run(string call, LoadedScenario scenario, double tpsMax, double p50)
        {
            double offered = scenario.Experiment.Workload.PeakRate;
            Calls.Add(FormattableString.Invariant($"{call} {offered}"));
            RunResult sample = SampleResult.Result;
            return sample with
            {
                Throughput = sample.Throughput with { OfferedTps = offered, CommittedTps = Math.Min(offered, tpsMax), Rejected = 0 },
                Finality = sample.Finality with { P50 = p50 },
                Bottleneck = sample.Bottleneck with { Utilisation = Math.Min(1, 0.4 + (0.6 * offered / tpsMax)) },
                Warnings = Warnings,
                Cpu = CpuFigures.Of(2, Math.Min(offered, tpsMax)),
                MachineSpeed = new MachineSpeed(0.4, 0.4, 0.4, 0),
            };
        }
    }
}
