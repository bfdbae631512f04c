using System.Text.Json.Nodes;
using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Learning;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Learning;

public sealed class LearnedReportTests
{
    private static string Page(LearnedNetwork learned) =>
        HtmlWriter.Page(LearnedReport.Of(learned, SampleNetwork.Files)).Replace('\u00a0', ' ');

    private static string Text(LearnedNetwork learned) =>
        string.Join('\n', TerminalWriter.Lines(LearnedReport.Of(learned, SampleNetwork.Files)));

    private static JsonNode Document(LearnedNetwork learned) => JsonNode.Parse(LearnedDocument.Text(learned, SampleNetwork.Files))!;

    private static void BeginsWith(string verdict, LearnedNetwork learned)
    {
        Assert.Contains($"</ul>\n<h1 class=\"verdict\">{verdict}", Page(learned), StringComparison.Ordinal);
        Assert.StartsWith(verdict, Text(learned).Split('\n')[1], StringComparison.Ordinal);
        Assert.StartsWith(verdict, (string?)Document(learned)["verdict"], StringComparison.Ordinal);
    }

    [Fact]
    public void The_load_that_was_read_comes_first()
    {
        const string Load = "Check the load that was read: a mean of 80 TPS, from 40 to 120.";
        LearnedNetwork learned = SampleNetwork.Short with
        {
            Steps = [.. SampleNetwork.Short.Steps.Take(3)
                .Select((step, i) => step with { Measured = step.Measured with { Tps = 40 * (i + 1) } })],
        };

        Assert.StartsWith(Load, Text(learned), StringComparison.Ordinal);
        Assert.Contains($"<main>\n<ul class=\"load\">\n<li>{Load}", Page(learned), StringComparison.Ordinal);
        Assert.Equal(80, (double)Document(learned)["load"]!["meanTps"]!);
    }

    [Fact]
    public void A_network_whose_load_is_in_doubt_is_not_called_well_described()
    {
        LoadOrigin origin = new("the sum of `done` over 3 nodes", "Add `combine`.");

        IReadOnlyList<string> lines = TerminalWriter.Lines(LearnedReport.Of(SampleNetwork.Short, SampleNetwork.Files, origin));

        Assert.EndsWith("It is the sum of `done` over 3 nodes. Warning: Add `combine`.", lines[0], StringComparison.Ordinal);
        Assert.DoesNotContain("well described", lines[1], StringComparison.Ordinal);
        Assert.Null(JsonNode.Parse(LearnedDocument.Text(SampleNetwork.Short, SampleNetwork.Files, origin))!["wellDescribed"]);
    }

    [Fact]
    public void Large_errors_make_the_verdict_with_the_worst_figure_first()
    {
        BeginsWith("This network is not well described: projected CPU time is off by 42 % and finality is off by 30 %.",
            SampleNetwork.Long);
        Assert.False((bool)Document(SampleNetwork.Long)["wellDescribed"]!);
    }

    [Fact]
    public void A_good_verdict_names_the_largest_error_and_how_many_costs_are_determined() => BeginsWith(
        "This network is well described: the largest mean error is 11 %, in finality. The data determines 2 of 3 costs.",
        SampleNetwork.Short);

    [Fact]
    public void A_fit_that_nothing_checked_is_not_called_good()
    {
        LearnedNetwork untested = SampleNetwork.Short with { Errors = [] };

        BeginsWith("It is unknown how well this network is described", untested);
        Assert.Null(Document(untested)["wellDescribed"]);
    }

    [Theory]
    [InlineData("stands in for etcd")]
    [InlineData("18 us to 25.1 us")]
    [InlineData("no; mixed with hashPerByte and applyPerTransaction")]
    [InlineData("All requests had one size")]
    [InlineData("The scrapes have one gap.")]
    [InlineData("60 steps from 2031-03-02 14:30:00 to 2031-03-02 14:35:00 UTC; 3 with a gap")]
    [InlineData("fitted until 2031-03-02 14:33:20")]
    [InlineData("aurigraph-sim capacity etcd.yaml --set costs=costs.yaml")]
    public void Page_and_terminal_say_the_same(string expected) => Assert.All([Page(SampleNetwork.Short), Text(SampleNetwork.Short)],
        report => Assert.Contains(expected, report, StringComparison.Ordinal));

    [Theory]
    [InlineData("The query `up{a=\"<b>\"}` is empty.", "The query <code>up{a=&quot;&lt;b&gt;&quot;}</code> is empty.")]
    [InlineData("One ` stays <b>.", "One ` stays &lt;b&gt;.")]
    public void Keys_and_queries_are_shown_as_code_and_stay_text(string note, string html) =>
        Assert.Contains($"<li>{html}</li>", Page(SampleNetwork.Short with { Notes = [note] }), StringComparison.Ordinal);

    [Fact]
    public void Our_own_node_stands_in_for_nothing()
    {
        LearnedNetwork own = SampleNetwork.Short with { Software = null };

        Assert.DoesNotContain("stands in", Page(own) + Text(own) + Document(own).ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_line_of_each_chart_is_interrupted_at_the_gap_which_is_marked()
    {
        string[] lines = Page(SampleNetwork.Short).Split('\n');
        string[] paths = [.. lines.Where(line => line.StartsWith("<path class=\"line\"", StringComparison.Ordinal))];

        // Four figures at two widths, measured and projected. The legend has a mark, too.
        Assert.Equal(16, paths.Length);
        Assert.All(paths, path => Assert.Equal(2, path.Count(c => c == 'M')));
        Assert.Equal(16, lines.Count(line => line.StartsWith("<rect class=\"unsteady\"", StringComparison.Ordinal)));
        Assert.Equal(8, lines.Count(line => line.EndsWith(">held out</text>", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_figure_that_was_not_measured_has_no_chart_and_no_error()
    {
        LearnedNetwork learned = SampleNetwork.Short with
        {
            Steps = [.. SampleNetwork.Short.Steps.Select(step => step with
            {
                Measured = step.Measured with { MemoryBytes = null }, Projected = step.Projected with { MemoryBytes = double.NaN },
            })],
            Errors = [.. SampleNetwork.Short.Errors.SkipLast(1)],
        };

        Assert.Contains("Memory was not measured", Page(learned), StringComparison.Ordinal);
        Assert.Equal(3, Page(learned).Split("<svg class=\"wide\"").Length - 1);
        Assert.Null(Document(learned)["steps"]![0]!["projected"]!["memoryBytes"]);
    }

    [Fact]
    public void Two_days_make_a_page_of_about_the_size_of_five_minutes() =>
        Assert.InRange(Page(SampleNetwork.Long).Length - Page(SampleNetwork.Short).Length, 0, 50_000);

    [Fact]
    public void Text_of_users_and_servers_stays_text()
    {
        const string Hostile = "<script>\u001b[2J";
        LearnedNetwork learned = SampleNetwork.Short with { Scenario = Hostile, Software = Hostile, Open = [Hostile], Notes = [Hostile] };
        var files = new LearnedFiles(Hostile, Hostile, new ObservedLoad(Hostile, learned, 1), Hostile);
        string page = HtmlWriter.Page(LearnedReport.Of(learned, files));

        Assert.DoesNotContain("<script", page, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', page + string.Concat(TerminalWriter.Lines(LearnedReport.Of(learned, files))));
    }

    [Fact]
    public void The_document_has_every_cost_and_step()
    {
        JsonNode document = Document(SampleNetwork.Short);
        JsonNode cost = document["costs"]![1]!;

        Assert.Equal(("messagePerByte", 0.05, 14.0, false),
            ((string)cost["key"]!, (double)cost["low"]!, (double)cost["high"]!, (bool)cost["determined"]!));
        Assert.Equal("2031-03-02T14:33:20Z", (string?)document["fittedUntil"]);
        Assert.Equal(57, document["steps"]!.AsArray().Count(step => (bool)step!["steady"]!));
        Assert.Equal("etcd", (string?)document["standIn"]!["software"]);
    }
}
