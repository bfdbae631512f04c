using System.Net;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>What the manual says about Options A, B and C is taken from their report. <c>.ci/findings</c> writes it again.</summary>
[Collection(nameof(ReferencePage))]
public sealed class FindingsTests
{
    private static readonly string[] ReadmeColumns = ["Scenario", "Planned TPS", "Sustained as planned", "Recommended TPS"];

    [Fact]
    [Trait("Category", "slow")]
    [Trait("Suite", "promises")]
    public async Task The_manual_and_the_catalog_have_the_findings_of_the_study_of_the_options()
    {
        using var folder = new ScenarioFolder();
        string study = Environment.GetEnvironmentVariable("AURIGRAPH_FINDINGS") ?? folder["study"];
        CommandOutcome outcome =
            await folder.RunAsync("capacity", "baseline", "option-a", "option-b", "option-c", "--no-history", "--out", study);
        outcome.Exits(3);
        // The paths of the files depend on the folder.
        string[] terminal = outcome.Output.Replace(study, "results/capacity", StringComparison.Ordinal).Split('\n');
        Assert.InRange(terminal.Sum(line => Math.Ceiling(line.Length / 100.0)), 1, 12);
        string[] report = await File.ReadAllLinesAsync(Path.Combine(study, "report.md"));
        string price = Heading(await File.ReadAllTextAsync(Path.Combine(study, "plan.html")));

        var readme = new ReferencePage("README.md");
        readme.HasPart("options", ReadmeOptions(Table(report, "# ")));
        string condition = Sentence(report, "**Conditions:** ");
        string firstDrawback = Sentence(report, "**You give up:** ").Split(". ")[0] + ".";
        readme.HasPart("planned", [Sentence(report, "**Remedy:** ").Split(" [")[0], firstDrawback, condition]);

        var page = new ReferencePage("docs/options.md");
        page.HasPart("verdict", [$"**{Sentence(report, "# ")}**"]);
        page.HasPart("options", Table(report, "# "));
        page.HasPart("cause", [Sentence(report, "**Cause:** ")]);
        page.HasPart("contrast", Table(report, "## Why "));
        page.HasPart("settings", Columns(Table(report, "## The best "),
            ["Scenario", "Highest TPS", "Model’s error", "Recommended", "Settings", "What you give up"]));
        page.HasPart("way", Columns(Table(report, "## The way "), ["Step", "Highest TPS", "Recommended", "Design"]));
        page.HasPart("condition", [condition]);
        page.HasPart("cases", Table(report, "## Option B if "));
        page.HasPart("price", [price]);

        string[] design = await File.ReadAllLinesAsync(Path.Combine(study, "recommended.yaml"));
        new ReferencePage("scenarios/catalog/million-aws.yaml").Is(design.Select(InCatalog));
    }

    /// <summary>README's table: some columns of a table of the options, and the figures that real processes have confirmed.</summary>
    internal static string[] ReadmeOptions(string[] table) => ConfirmedDesigns.AddedTo([.. Columns(table, ReadmeColumns)]);

    private static string InCatalog(string line) => line.Split(' ')[0] switch
    {
        "name:" => "name: million-aws",
        "description:" => "description: The design for 1.0M transactions a second that the capacity report of the four options recommends",
        _ => line,
    };

    private static string Heading(string page) =>
        WebUtility.HtmlDecode(page.Split("<h1 class=\"verdict\">")[1].Split("</h1>")[0]);

    private static string Sentence(string[] report, string start) =>
        report.First(line => line.StartsWith(start, StringComparison.Ordinal))[start.Length..];

    private static string[] Table(string[] report, string heading) =>
    [
        .. report.SkipWhile(line => !line.StartsWith(heading, StringComparison.Ordinal))
            .SkipWhile(line => !line.StartsWith('|')).TakeWhile(line => line.StartsWith('|')),
    ];

    private static IEnumerable<string> Columns(string[] table, string[] names)
    {
        string[] head = ReferencePage.Cells(table[0]);
        return table.Select(ReferencePage.Cells).Select(row => $"| {string.Join(" | ", names.Select(n => row[Array.IndexOf(head, n)]))} |");
    }
}
