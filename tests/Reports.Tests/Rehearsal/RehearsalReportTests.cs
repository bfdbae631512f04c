using System.Text.Json;
using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Rehearsal;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Rehearsal;

public sealed class RehearsalReportTests
{
    internal static readonly RehearsalResult Sample = new()
    {
        Scenario = "sample",
        Mode = "simulation",
        Seed = 7,
        Version = "1",
        Environment = new MachineEnvironment("os", "cpu", 2, "runtime"),
        Caveats = Caveats.None,
        Partial = false,
        Steps =
        [
            new RehearsalStep(StepKind.Phase, "smoke", StepVerdict.Passed, "10,100 of 10,100 final"),
            new RehearsalStep(StepKind.Test, "failover", StepVerdict.Failed, "<script>alert(1)</script> | [x](y)"),
            new RehearsalStep(StepKind.Test, "api", StepVerdict.Skipped, "no HTTP"),
        ],
        Runs = [new RehearsalRun("light load", "0123456789abcdef", 3.2, 1_000, 990, 32, [])],
        Growth = new NetworkGrowth("sample", "larger", 500,
            [new GrowthStep("3 voters", 3, 4, 500, 20, 0, ""),
                new GrowthStep("4 voters", 4, 5, 400, 22, 0,
                    "400 TPS committed, compared with 500 at the start") { Changed = "validator-4", ChangeMs = 110 }], "A rule.")
        {
            Rollback = new GrowthStep("back to 3 voters", 3, 5, 490, 21, 0, "") { Changed = "validator-4", ChangeMs = 12 },
        },
    };

    [Fact]
    public void The_document_has_verdicts_runs_and_growth()
    {
        JsonElement document = JsonDocument.Parse(RehearsalDocument.Text(Sample)).RootElement;

        Assert.Equal("aurigraph.sim/rehearsal/1", document.GetProperty("schema").GetString());
        Assert.Equal((1, 1, 1), (document.GetProperty("passed").GetInt32(), document.GetProperty("failed").GetInt32(),
            document.GetProperty("skipped").GetInt32()));
        Assert.Equal("skipped", document.GetProperty("tests")[1].GetProperty("verdict").GetString());
        Assert.Equal(3, document.GetProperty("growth").GetProperty("votersKept").GetInt32());
        Assert.Equal("validator-4", document.GetProperty("growth").GetProperty("takenBack").GetProperty("changed").GetString());
        Assert.Equal("0123456789abcdef", document.GetProperty("runs")[0].GetProperty("traceHash").GetString());
    }

    [Fact]
    public void Text_of_a_step_cannot_become_a_tag_or_a_link()
    {
        string page = HtmlWriter.Page(RehearsalReport.Of(Sample, "")), twin = MarkdownWriter.Text(RehearsalReport.Of(Sample, ""));

        Assert.DoesNotContain("<script", page, StringComparison.Ordinal);
        Assert.Contains("&lt;script&gt;", page, StringComparison.Ordinal);
        Assert.Contains("&lt;script&gt;alert(1)&lt;/script&gt; \\| \\[x\\](y)", twin, StringComparison.Ordinal);
    }

    [Fact]
    public void Both_reports_say_which_node_joined_and_how_growth_was_reverted()
    {
        Report report = RehearsalReport.Of(Sample, "");
        foreach (string text in (string[])[HtmlWriter.Page(report).Replace('\u00a0', ' '), MarkdownWriter.Text(report)])
        {
            Assert.Contains("a run for each size, in which its last voter joins under load", text, StringComparison.Ordinal);
            Assert.Contains("validator-4, 110 ms", text, StringComparison.Ordinal);
            Assert.Contains(
                "Rolled back from 4 voters to 3 voters: 400 TPS committed, compared with 500 at the start. validator-4 left within 12 ms, and nothing was lost.",
                text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Growth_that_breaks_only_with_the_new_settings_says_so_last_and_uncut()
    {
        string reason = $"1.04K TPS committed ({new string('x', 200)})";
        GrowthStep kept = new("20 voters", 20, 51, 4_000, 50, 0, "");
        var growth = new NetworkGrowth("b", "c", 4_000,
            [kept, kept with { Name = "30 voters", Voters = 30 }, kept with { Voters = 30, Reason = reason }], "");

        Assert.EndsWith($"All ten new voters joined, but the settings of c broke the network: {reason}. Rolled back to 30 voters with the "
            + "settings of b.",
                TerminalWriter.Lines(RehearsalReport.Of(Sample with { Growth = growth, Runs = [] }, "report")).SkipLast(1).Last(),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Live_runs_have_no_virtual_time_column_and_no_promise_of_equal_traces()
    {
        string page =
            HtmlWriter.Page(RehearsalReport.Of(Sample with { Mode = "live", Runs = [Sample.Runs[0] with { Seconds = null }] }, ""));

        Assert.DoesNotContain("Seconds", page, StringComparison.Ordinal);
        Assert.DoesNotContain("Trace hashes are the same", page, StringComparison.Ordinal);
        Assert.Contains("0123456789abcdef", page, StringComparison.Ordinal);
    }

    [Fact]
    public void A_reverted_size_or_a_violation_fails_the_rehearsal()
    {
        RehearsalResult passed = Sample with { Steps = [Sample.Steps[0]], Growth = null };

        Assert.True(passed.Holds);
        Assert.False((passed with { Growth = Sample.Growth }).Holds);
        Assert.False((passed with { Runs = [Sample.Runs[0] with { Violations = ["two leaders"] }] }).Holds);
    }
}
