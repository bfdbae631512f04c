using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Sweeps;
using Aurigraph.Fuzzing;
using Aurigraph.Live.Load;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Checks;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Comparison.Builds;
using Aurigraph.Reports.Comparison.Changes;
using Aurigraph.Reports.Learning;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Rehearsal;
using Aurigraph.Reports.Replay;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Sweeps;
using Aurigraph.Reports.Tests.Capacity;
using Aurigraph.Reports.Tests.Learning;
using Aurigraph.Reports.Tests.Rehearsal;
using Aurigraph.Reports.Tests.Replay;
using Aurigraph.Reports.Trends;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Simulation.Elections;
using Aurigraph.Studies.Elections;
using Aurigraph.Studies.Metastability;
using Aurigraph.Testbed.Driving;
using Aurigraph.Units;

namespace Aurigraph.Reports.Tests.Model;

/// <summary>A report of every kind, from made-up results whose cost table has these values of <c>software</c> and
/// <c>failedCheck</c>.</summary>
internal sealed class SampleReports(string? software = null, string? failedCheck = null)
{
    private const string Tps = "throughput.committedTps", P95 = "finality.p95";

    private static readonly Dictionary<string, Func<SampleReports, Report>> Samples = new(StringComparer.Ordinal)
    {
        [nameof(AccuracyReport)] = of => of.Accuracy(),
        [nameof(AttributionReport)] = of => of.Attribution(),
        [nameof(BuildReport)] = of => of.Builds(),
        [nameof(CampaignReport)] = of =>
            CampaignReport.Of(new CampaignResult(40, 8, 120, new Coverage(), [], 2, "no load"), [], of.Caveats),
        [nameof(CapacityReport)] = of => CapacityReport.Of(of.Study(SampleStudies.Options)),
        [nameof(CheckReport)] = of =>
            CheckReport.Of("b.yaml", of.Experiment, "differs from b.golden.json", "figure elections: was 0, is 1"),
        [nameof(ComparisonReport)] = of => of.Comparison(),
        [nameof(DriveReport)] = of => of.Drive(),
        [nameof(ElectionReport)] = _ => Elections(),
        [nameof(EventPage)] = of => EventPage.Of(of.Result),
        [nameof(LearnedReport)] = of => of.Learned(),
        [nameof(MetastabilityReport)] = of => of.Metastability(),
        [nameof(PlanReport)] = of => PlanReport.Of(SampleDecisions.Searched(of.Study(SampleStudies.Options)).Search!, "1M/s"),
        [nameof(RehearsalReport)] = of => RehearsalReport.Of(RehearsalReportTests.Sample with { Caveats = of.Caveats }, "results"),
        [nameof(ReplayPage)] = of => ReplayPage.Of(SampleWindow.Window, of.Caveats),
        [nameof(RunReport)] = of => RunReport.Of(of.Result, of.Experiment, "name: option-b-lan\n"),
        [nameof(SweepReport)] = of => of.Sweep(),
        [nameof(TrendReport)] = of => of.Trend(),
    };

    /// <summary>The kinds, each named after the type that builds it.</summary>
    public static IEnumerable<string> Kinds => Samples.Keys;

    private ExperimentDefinition Experiment => WithCosts(SampleResult.Experiment);

    private RunResult Result => ResultCompletion.Complete(SampleResult.Result, Experiment);

    private RunResult Slower => Result with { Finality = Result.Finality with { P95 = 116.1 } };

    private Caveats Caveats => Caveats.Of(Experiment);

    public Report Of(string kind) => Samples[kind](this);

    private static ResultFile Stored(string name, RunResult result) => ResultFile.Of(name, name, SummaryDocument.Text(result));

    private static Report Elections()
    {
        var settings = new ElectionSettings { Trials = 10 };
        ElectionDistribution times = ElectionStudy.Run(settings, CancellationToken.None);
        return ElectionReport.Of(settings, times, TimeoutAdvice.For(settings, CancellationToken.None));
    }

    private ExperimentDefinition WithCosts(ExperimentDefinition experiment) =>
        experiment with { Costs = experiment.Costs with { Software = software, FailedCheck = failedCheck } };

    private CapacityStudy Study(CapacityStudy study) =>
        study with { Scenarios = [.. study.Scenarios.Select(s => s with { Experiment = WithCosts(s.Experiment) })] };

    private Report Builds()
    {
        BuildRun Run(bool isOfThisBuild, double cpuMs, double speed) =>
            new(isOfThisBuild, Stored("run", Result with { Cpu = new CpuFigures(cpuMs) }), new MachineSpeed(speed, speed, speed, 0));

        BuildRun[] runs = [Run(false, 0.2, 0.5), Run(true, 0.11, 1), Run(true, 0.138, 0.8), Run(false, 0.25, 0.4)];
        return BuildReport.Of(new BuildComparison("old", runs, [ChangeRule.Parse("cpu.perTransactionMs rises 5%")]), Caveats, "builds.html");
    }

    private Report Learned() => LearnedReport.Of(SampleNetwork.Short with { Software = software }, SampleNetwork.Files);

    private Report Accuracy()
    {
        var row = new MeasuredRow
        {
            Table = "etcd", Id = "three", Scenario = "etcd.yaml", Set = [], Metric = P95, Measured = 20, Unit = "ms", Use = RowUse.HeldOut,
            Source = "made up",
        };
        var result = new AccuracyResult("validation", "1", [new PredictedRow(row, 22)], []) { Caveats = Caveats };
        return AccuracyReport.Of(result, new Fact("page", "accuracy.html"));
    }

    private Report Attribution()
    {
        TriedRun[] a = [TriedRun.Of(Result)], b = [TriedRun.Of(Slower)];
        TriedChange change = new(["batching.maxDelay"], [], "5ms", "9ms", a, b);
        return AttributionReport.Of(new ChangeAttribution("a", "b", [1], a, b, [change]) { Caveats = Caveats }, [], "compare.html");
    }

    private Report Comparison()
    {
        var comparison = ResultComparison.Of(Stored("a", SampleResult.Result), Stored("b", Slower));
        return ComparisonReport.Of(comparison, [.. ChangeRule.Parse("finality.p95 rises 10%").Judge(comparison)], "compare.html");
    }

    private Report Drive()
    {
        ScenarioReading reading = ScenarioReader.ReadText("schema: aurigraph.sim/1", "unused.yaml");
        var targets = new Dictionary<NodeId, NodeAddress> { [NodeId.Validator(1)] = new("localhost", 1) };
        var figures = new DriverFigures
        {
            Submitted = 1_000, Acknowledged = 990, Refused = new Dictionary<string, long> { ["overloaded"] = 10 }, WindowSeconds = 2,
            OfferedTps = 500, AcknowledgedTps = 495, Finality = Result.Finality, LatenessMs = 80,
        };
        var request = new DriveRequest(new LoadedScenario("b.yaml", [], Experiment, reading), targets, null, 1);
        return DriveReport.Of(request, figures, partial: false, "drive.json");
    }

    private Report Metastability()
    {
        Duration second = Duration.FromSeconds(1), longest = Duration.FromSeconds(10);
        Workload retrying = Experiment.Workload with { Retry = new RetryPolicy(second, 3) { Timeout = second } };
        StormEdge[] edges = [new(StormTrigger.Outage, 500, second), new(StormTrigger.SlowDisks, 500, null)];
        var result = new MetastabilityResult(500, longest, longest, edges, [new("workload.retry.max=1", null)]);
        return MetastabilityReport.Of(Experiment with { Workload = retrying }, result);
    }

    private Report Sweep()
    {
        SweptRun Run(int number, RunResult result) =>
            new(number, new PlannedRun(number, [new($"{number}ms", number)], 1, ""), $"job-{number}", SummaryDocument.Build(result));
        SweptRun[] runs = [Run(1, Result), Run(2, Slower)];
        var plan = new SweepPlan
        {
            Name = "delays", Description = "", Scenario = "b", ScenarioFile = "b.yaml", Keys = [new("batching.maxDelay", "")],
            Figures = [Tps, P95], Pareto = [new(Tps, IsMaximised: true), new(P95, IsMaximised: false)], Runs = [.. runs.Select(r => r.Run)],
        };
        return SweepReport.Of(new SweepResult(plan, "1.0+0", runs), "");
    }

    private Report Trend()
    {
        var noon = new DateTimeOffset(new DateTime(2031, 3, 2, 12, 0, 0, DateTimeKind.Local));
        double[] values = [100, 101, 99, 150];
        TrendPoint[] points = [.. values.Select((value, i) => new TrendPoint(i + 1, noon, i < 3 ? "1.0" : "1.1", "b", "h", 1, value))];
        return TrendReport.Of(new Trend("b", P95, points, Stored("b", Result).Caveats));
    }
}
