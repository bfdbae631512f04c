using System.Text.RegularExpressions;
using Aurigraph.Measurement;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Writers;
using Aurigraph.Units;

namespace Aurigraph.Reports.Tests.Page;

public partial class EventPageTests
{
    private static readonly RunResult Violated = SampleResult.Result with
    {
        Safety = new SafetyFigures(["log matching"], ["validator-2 committed <other> entries"]),
        LastEvents =
        [
            new RunEvent(new VirtualTime(1_250_000_000), NodeId.Validator(1), "votes for validator-2 in term 3", IsDetail: false),
            new RunEvent(new VirtualTime(1_250_004_000), NodeId.Validator(2), "receives <append>", IsDetail: true),
        ],
    };

    [Fact]
    public void The_page_lists_the_events_in_order_and_dims_details()
    {
        string html = HtmlWriter.Page(EventPage.Of(Violated));
        Assert.Equal(
            [
                """<tr><td class="num">1.250000</td><td>validator-1</td><td>votes for validator-2 in term 3</td></tr>""",
                """<tr class="muted"><td class="num">1.250004</td><td>validator-2</td><td>receives &lt;append&gt;</td></tr>""",
            ],
            Rows().Matches(html).Select(m => m.Value));
        Assert.Contains("The last 2 events before the first violation", html, StringComparison.Ordinal);
        Assert.Contains("validator-2 committed &lt;other&gt; entries", html, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_violation_the_events_explain_a_standstill() =>
        Assert.Contains("2 events around the start of the standstill in which the run ended",
            HtmlWriter.Page(EventPage.Of(SampleResult.Result with { LastEvents = Violated.LastEvents })), StringComparison.Ordinal);

    [Fact]
    public void Readers_can_select_each_node_that_has_events()
    {
        string html = HtmlWriter.Page(EventPage.Of(Violated));
        Assert.Equal(["validator-1", "validator-2", "details"], Choices().Matches(html).Select(m => m.Groups["node"].Value));
    }

    [Fact]
    public void The_run_report_links_to_the_events()
    {
        Assert.Contains("<a href=\"events.html\">The last 2 events before the first violation</a>",
            HtmlWriter.Page(RunReport.Of(Violated, SampleResult.Experiment, SampleResult.Yaml, RunReportOptions.Default)),
                StringComparison.Ordinal);
        Assert.DoesNotContain("events.html",
            HtmlWriter.Page(RunReport.Of(SampleResult.Result, SampleResult.Experiment, SampleResult.Yaml, RunReportOptions.Default)),
                StringComparison.Ordinal);
    }

    [Fact]
    public void The_text_has_one_line_per_event() =>
        Assert.Equal(
            "   1.250000  validator-1   votes for validator-2 in term 3\n   1.250004  validator-2   receives <append>\n", EventPage.Text(Violated));

    [GeneratedRegex("<tr[^>]*><td class=\"num\">.*</tr>", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Rows();

    [GeneratedRegex("value=\"(?<node>[^\"]+)\"", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Choices();
}
