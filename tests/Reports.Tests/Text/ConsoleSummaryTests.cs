using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Text;

public class ConsoleSummaryTests
{
    [Fact]
    public void The_summary_has_the_number_of_checked_operations_and_who_answered_reads()
    {
        string text = string.Join('\n',
            TerminalWriter.Lines(
                RunReport.Of(SampleResult.Result with { Operations = SampleResult.Operations }, SampleResult.Experiment, "")));

        Assert.Contains(
            "  operations  6,328 operations of 5 clients on a register: linearizable; 6,127 completed, 196 failed, 5 unknown; 2,425 of 3,079 reads answered by followers\n",
            text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_summary_has_the_peak_memory_of_the_process_if_known()
    {
        string known = string.Join('\n', TerminalWriter.Lines(RunReport.Of(SampleResult.Result, SampleResult.Experiment, "",
            new RunReportOptions { PeakMemory = 2_345_678_901, HasDetails = true })));
        string unknown = string.Join('\n', TerminalWriter.Lines(RunReport.Of(SampleResult.Result, SampleResult.Experiment, "",
            new RunReportOptions { HasDetails = true })));

        Assert.Contains("; peak memory 2,345 MB; trace", known, StringComparison.Ordinal);
        Assert.DoesNotContain("peak memory", unknown, StringComparison.Ordinal);
    }

    [Fact]
    public void The_summary_never_exceeds_twelve_lines()
    {
        RunResult result = SampleResult.Result with
        {
            Warnings = Enumerable.Range(1, 200).Select(i => new Warning($"w{i}", "text")).ToList(),
            Thresholds = Enumerable.Range(1, 50).Select(i => new ThresholdOutcome($"metric{i} < 1", 2, false, false)).ToList(),
            Operations = SampleResult.Operations,
            Safety = new SafetyFigures(["a"], Enumerable.Repeat("broken", 30).ToList()),
        };
        IReadOnlyList<string> lines = TerminalWriter.Lines(RunReport.Of(result, SampleResult.Experiment, ""));

        Assert.InRange(lines.Count, 10, ConsoleSummary.LinesMax);
        Assert.Contains(lines, l => l.Contains("200 in the report", StringComparison.Ordinal));
        Assert.Contains(lines, l => l.Contains("50 do not, among them", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(8)]
    public void Missing_limits_are_shown_however_many_warnings_come_first(int place)
    {
        List<Warning> warnings = [.. Enumerable.Range(1, 8).Select(i => new Warning($"w{i}", "text"))];
        warnings.Insert(place, new Warning("live.budgets-not-enforced", "No limits."));

        IReadOnlyList<string> lines =
            TerminalWriter.Lines(RunReport.Of(SampleResult.Result with { Warnings = warnings }, SampleResult.Experiment, ""));

        Assert.Single(lines, l => l.Contains("live.budgets-not-enforced: No limits.", StringComparison.Ordinal));
        int shown = lines.Count(l => l.Contains(": text", StringComparison.Ordinal));
        Assert.Single(lines, l => l.Contains($"{8 - shown} more in the report", StringComparison.Ordinal));
        Assert.InRange(lines.Count, 1, ConsoleSummary.LinesMax);
    }

    [Fact]
    public void Scenario_text_cannot_control_the_terminal()
    {
        RunResult result = SampleResult.Result with { Warnings = [new Warning("x", "red\u001b[31m\nnext line")] };

        Assert.DoesNotContain(TerminalWriter.Lines(RunReport.Of(result, SampleResult.Experiment, "")), l => l.Any(char.IsControl));
    }
}
