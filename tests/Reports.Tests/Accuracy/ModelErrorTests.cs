using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Study;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Tests.Capacity;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Accuracy;

public sealed class ModelErrorTests
{
    /// <summary>Projections that are a quarter too high, of designs with at most five nodes.</summary>
    internal static readonly ErrorLedger Ledger = new(4, [.. LedgerMetric.All.Select(m => new MetricError(m, [0.1, 0.2, 0.3, 0.4]))],
        new ValidatedRange(new DesignSize(2, 1, 1), new DesignSize(5, 1e7, 1e7)));

    private static readonly ErrorFactors Factors = Ledger.Metrics[0].Factors!;

    [Fact]
    public void A_run_shows_its_intervals_and_that_it_is_far_outside_in_terminal_summary_and_page()
    {
        RunResult result = RunIntervals.AddTo(SampleResult.Result, SampleResult.Experiment, Ledger);
        IReadOnlyList<string> lines =
            TerminalWriter.Lines(RunReport.Of(result, SampleResult.Experiment, "", new RunReportOptions { HasDetails = true }));
        string page = HtmlWriter.Page(RunReport.Of(result, SampleResult.Experiment, SampleResult.Yaml, RunReportOptions.Default));
        double p50 = result.Finality.P50!.Value;

        Assert.Equal(new ModelInterval("p50", p50, p50 * Factors.Low, p50 * Factors.High), result.ModelIntervals[0]);
        Assert.Single(lines, l => l.StartsWith("  90 % range  p50 ", StringComparison.Ordinal));
        Assert.Single(lines, l => l.Contains("nodes (validated: 2 nodes to 5 nodes)", StringComparison.Ordinal));
        Assert.Equal(["p50", "p95", "cpu", "memory"],
            SummaryDocument.Build(result)["modelIntervals"]!.AsArray().Select(i => (string)i!["figure"]!));
        Assert.Contains("id=\"model-intervals\"", page, StringComparison.Ordinal);
        Assert.Contains("This design is far outside the validated range", page, StringComparison.Ordinal);
        Assert.Equal(SampleResult.Result.Warnings, result.Warnings);
    }

    [Theory]
    [InlineData(12, false)]
    [InlineData(51, true)]
    public void A_run_says_if_only_scale_models_have_as_many_nodes(int nodes, bool isSaid)
    {
        RunResult result = RunIntervals.AddTo(SampleResult.Result, SampleResult.Experiment, Ledger) with
        {
            Nodes = [.. Enumerable.Repeat(SampleResult.Result.Nodes[0], nodes)],
            OutsideValidated = null,
        };

        Assert.Equal(isSaid, LedgerWords.Untested(result)?.Contains("slow motion", StringComparison.Ordinal) ?? false);
    }

    [Fact]
    public void The_finality_of_an_overloaded_run_has_no_interval()
    {
        Throughput carried = SampleResult.Result.Throughput;
        RunResult overloaded = SampleResult.Result with
        {
            Throughput = carried with { OfferedTps = carried.CommittedTps * 2, Rejected = carried.Submitted / 2 },
        };

        Assert.Equal(["cpu", "memory"],
            RunIntervals.AddTo(overloaded, SampleResult.Experiment, Ledger).ModelIntervals.Select(i => i.Figure));
    }

    [Fact]
    public void A_ledger_without_rows_changes_no_run() => Assert.Equal(SummaryDocument.Text(SampleResult.Result),
        SummaryDocument.Text(RunIntervals.AddTo(SampleResult.Result, SampleResult.Experiment, new ErrorLedger(0, [], null))));

    [Fact]
    public void The_error_of_highest_throughput_widens_the_interval_of_a_knee_and_lowers_the_draws_that_reach_a_rate()
    {
        ScenarioCapacity found = SampleStudies.Drawn(50).Scenarios.First(s => s is { Drawn: not null, Knee: not null });

        ScenarioCapacity known = KneeError.AddTo(found, Ledger);

        Assert.Equal(found.Knee!.Mid, known.Knee!.Mid);
        Assert.True(known.Knee.Low < found.Knee.Low * Factors.Median);
        Assert.True(known.Knee.High >= found.Knee.High);
        Assert.True(known.Drawn!.Reaching(found.Drawn!.Values.Max()) < found.Drawn.Reaching(found.Drawn.Values.Max()));
        Assert.True(known.Drawn.MeasureFirst!.Narrowing < found.Drawn.MeasureFirst!.Narrowing);
    }

    [Fact]
    public void A_capacity_report_states_the_error_of_the_model_and_that_the_design_is_untested()
    {
        CapacityStudy study = SampleStudies.Options with
        {
            Scenarios = [.. SampleStudies.Options.Scenarios.Select(s => KneeError.AddTo(s, Ledger))],
        };

        Assert.Contains(TrustFacts.Of(StudyView.Of(study, CapacityReportOptions.Default)),
            f => f.Name == "Mean error of predictions" && f.Text.Contains("highest throughput 25 %", StringComparison.Ordinal));
        Assert.Single(TerminalWriter.Lines(CapacityReport.Of(study)), l =>
            l.Contains("no network like this one has been measured", StringComparison.Ordinal));
    }
}
