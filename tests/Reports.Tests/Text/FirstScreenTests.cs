using Aurigraph.Measurement;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Text;

/// <summary>What terminal and page show first about scale models and projections.</summary>
public sealed class FirstScreenTests
{
    private static readonly RunResult Compared = SampleResult.Result with
    {
        Projection =
        [
            new("throughput.committedTps", 990, null, null, 1_000), new("finality.p50", 12, null, null, 10),
            new("finality.p95", 15, null, null, 100), new("finality.p99", 20, null, null, 200),
            new("node.cpuUtilisation.mean", 0.1, null, null, 0.2), new("node.memoryPeak.mean", 163e6, null, null, 100e6),
        ],
        ProjectionStages =
        [
            new("admission", 0.1, null, null, 1), new("ordering", 12, null, null, 15), new("disk", null, null, null, 90),
        ],
        ProjectionBasis = new(Pilot: false, 1, "0", ""),
    };

    [Fact]
    public void The_terminal_has_projected_measured_and_error()
    {
        IEnumerable<string> table = Lines(Compared).SkipWhile(l => !l.StartsWith("  compared", StringComparison.Ordinal)).Take(4);

        Assert.Equal(
            [
                "compared|TPS|p50|p95|CPU per node|memory per node", "projected|990 TPS|12 ms|15 ms|10 %|163.0 MB",
                "measured|1.0K TPS|10 ms|100 ms|20 %|100.0 MB", "error|\u22121.0 %|+20.0 %|\u221285.0 %|\u221250.0 %|+63.0 %",
            ],
            table.Select(l => string.Join('|', l.Split("  ", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))));
    }

    [Fact]
    public void The_terminal_names_the_stage_that_is_off_by_the_most_time() => Assert.Contains(
        "  stages      largest difference in ordering: projected 12 ms, measured 15 ms; projected without a pilot", Lines(Compared));

    [Fact]
    public void The_page_has_errors_and_the_meaning_of_a_scale_model_above_its_charts()
    {
        string page = HtmlWriter.Page(RunReport.Of(Compared with { Slowdown = 12 }, SampleResult.Experiment, "", RunReportOptions.Default));
        string top = page[..page.IndexOf("<section", StringComparison.Ordinal)];

        Assert.Contains("<b>\u221285.0 %</b>", top, StringComparison.Ordinal);
        Assert.Contains("Scale model, slowed 12 times: ", top, StringComparison.Ordinal);
        Assert.Contains("It does not show throughput at full speed.", top, StringComparison.Ordinal);
    }

    [Fact]
    public void A_scale_model_that_is_not_carried_does_not_judge_the_plan()
    {
        RunResult result = SampleResult.Result with
        {
            Slowdown = 12,
            Throughput = SampleResult.Result.Throughput with { CommittedTps = 1, Rejected = 1_000 },
            Thresholds = [new ThresholdOutcome("finality.p95 < 20ms", 300, false, false) { ScaledLimit = 240 }],
        };
        IReadOnlyList<string> lines = Lines(result);

        Assert.StartsWith("Scale model, slowed 12 times: ", lines[0], StringComparison.Ordinal);
        Assert.Contains("shows function, memory and CPU per message at the true size", lines[1], StringComparison.Ordinal);
        Assert.Contains("    fails: finality.p95 < 20ms (240 ms in this model), measured 300 ms", lines);
    }

    [Fact]
    public void A_compared_scale_model_fits_fifteen_lines() => Assert.Equal(15, Lines(Compared with
    {
        Slowdown = 12,
        Warnings = [.. Enumerable.Range(1, 9).Select(i => new Warning($"w{i}", "text"))],
        Thresholds = [.. Enumerable.Range(1, 9).Select(i => new ThresholdOutcome($"metric{i} < 1", 2, false, false))],
    }).Count);

    private static IReadOnlyList<string> Lines(RunResult result) => TerminalWriter.Lines(RunReport.Of(result, SampleResult.Experiment, ""));
}
