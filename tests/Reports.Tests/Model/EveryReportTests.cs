using System.Reflection;
using Aurigraph.Reports.Learning;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Writers;
using Aurigraph.Studies.Elections;

namespace Aurigraph.Reports.Tests.Model;

public sealed class EveryReportTests
{
    private const string Software = "Ledger 7", Failed = "projected memory is far off";

    public static TheoryData<string> Kinds => [.. SampleReports.Kinds];

    /// <summary>An election study uses no cost table.</summary>
    public static TheoryData<string> KindsWithCosts => [.. SampleReports.Kinds.Except([nameof(ElectionReport)])];

    /// <summary>The report of a fit has the failed check as its verdict, and a driver projects nothing.</summary>
    public static TheoryData<string> KindsThatProject =>
        [.. SampleReports.Kinds.Except([nameof(ElectionReport), nameof(LearnedReport), "DriveReport"])];

    [Fact]
    public void Every_type_that_builds_a_report_has_a_sample()
    {
        const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.Instance
            | BindingFlags.DeclaredOnly;
        IEnumerable<Assembly> product = Directory.EnumerateFiles(AppContext.BaseDirectory, "Aurigraph.*.dll").Select(Assembly.LoadFrom)
            .Where(assembly => assembly != typeof(EveryReportTests).Assembly);

        IEnumerable<string> builders = product.SelectMany(assembly => assembly.GetTypes())
            .Where(type => type != typeof(Report) && type.GetMethods(Declared).Any(method => method.ReturnType == typeof(Report)))
            .Select(type => type.Name);

        Assert.Equal(SampleReports.Kinds.Order(StringComparer.Ordinal), builders.Order(StringComparer.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_new_caveat_is_in_every_format_before_the_sections(string kind)
    {
        Report report = new SampleReports().Of(kind);
        report = report with { Caveats = report.Caveats.With(new Caveat("new", "Mind the gap.")) };

        Assert.Contains("  new         Mind the gap.", TerminalWriter.Lines(report).Take(3));
        Assert.Contains("Mind the gap.", MarkdownWriter.Text(report).Split("\n## ")[0], StringComparison.Ordinal);
        Assert.Contains("Mind the gap.", HtmlWriter.Page(report).Split("<section")[0], StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(KindsWithCosts))]
    public void Costs_of_other_software_are_a_caveat(string kind) =>
        Assert.Contains(Software, Assert.Single(new SampleReports(Software).Of(kind).Caveats.All).Text, StringComparison.Ordinal);

    [Theory]
    [MemberData(nameof(KindsThatProject))]
    public void Costs_that_failed_their_check_are_a_caveat(string kind) =>
        Assert.Contains(Failed, Assert.Single(new SampleReports(null, Failed).Of(kind).Caveats.All).Text, StringComparison.Ordinal);

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_words_are_the_approved_ones(string kind)
    {
        Report report = new SampleReports().Of(kind);

        string terminal = string.Join('\n', TerminalWriter.Lines(report)).Replace('\\', '/');
        Snapshot.Matches(kind, $"== terminal\n{terminal}\n\n== Markdown\n{MarkdownWriter.Text(report).TrimEnd()}\n");
    }
}
