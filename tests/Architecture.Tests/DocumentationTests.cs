using System.Text.RegularExpressions;

namespace Aurigraph.Architecture.Tests;

/// <summary>Checks that links, tests and files named in the documents exist.</summary>
public sealed class DocumentationTests
{
    private const string TranscriptFolder = "tests/Conformance.Tests/Cases";

    private static readonly Lazy<string> Tests = new(() =>
        string.Join('\n', RepositoryFolder.Files("tests", "*.cs").Select(f => File.ReadAllText(RepositoryFolder.PathOf(f)))));

    private static readonly string[] Transcripts =
        [.. RepositoryFolder.Files(TranscriptFolder, "*.txt")
            .Select(f => Path.ChangeExtension(Path.GetRelativePath(TranscriptFolder, f), null))];

    public static TheoryData<string> Documents => [.. RepositoryFolder.Files("", "*.md")];

    [Theory]
    [MemberData(nameof(Documents))]
    public void Every_link_leads_to_a_file(string document)
    {
        string folder = Path.GetDirectoryName(RepositoryFolder.PathOf(document))!;
        Assert.DoesNotContain(Matches(document, @"[A-Za-z0-9.]\]\((?<it>[^)#]+)"), link =>
            !link.StartsWith("https://", StringComparison.Ordinal) && !Path.Exists(Path.Combine(folder, link)));
    }

    [Theory]
    [MemberData(nameof(Documents))]
    public void Every_link_into_a_page_leads_to_a_heading(string document) =>
        Assert.DoesNotContain(Matches(document, @"\]\((?<it>([^):#]+\.md)?#[^)]+)").Select(link => link.Split('#')), link =>
            !Anchors(link[0].Length == 0 ? document : Path.Combine(Path.GetDirectoryName(document)!, link[0]))
                .Contains(link[1], StringComparer.OrdinalIgnoreCase));

    [Theory]
    [MemberData(nameof(Documents))]
    public void Every_named_test_exists(string document)
    {
        Assert.DoesNotContain(Matches(document, "`(?<it>[A-Z][A-Za-z0-9]*(_[A-Za-z0-9]+)+)`"),
            name => name.Any(char.IsLower) && !Tests.Value.Contains($" {name}(", StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Documents))]
    public void Every_path_in_backticks_exists(string document)
    {
        string[] roots = ["", "engine", "tests/Simulation.Tests"];
        Assert.DoesNotContain(Matches(document, "`(?<it>(engine|reports|scenarios|samples|tests|docs|network-models)(/[A-Za-z0-9.-]+)+)`"),
            path =>
            !path.EndsWith(".golden.json", StringComparison.Ordinal) &&
                !roots.Any(r => Exists(Path.Combine(r, path)) || Exists(Path.Combine(r, path + ".cs"))));
    }

    [Theory]
    [MemberData(nameof(Documents))]
    public void Every_named_transcript_exists(string document)
    {
        string folders =
            string.Join('|', Transcripts.Select(t => t[..t.IndexOf('/', StringComparison.Ordinal)]).Distinct(StringComparer.Ordinal));
        Assert.DoesNotContain(Matches(document, $"`(?<it>({folders})/[a-z-]+)`"),
            name => !Transcripts.Contains(name, StringComparer.Ordinal));
    }

    [Fact]
    public void Every_transcript_is_listed_with_the_statement_it_proves()
    {
        Assert.NotEmpty(Transcripts);
        string list = File.ReadAllText(RepositoryFolder.PathOf("tests/Consensus.Tests/Paper/README.md"));
        Assert.DoesNotContain(Transcripts, name => !list.Contains($"`{name}`", StringComparison.Ordinal));
    }

    [Fact]
    public void Every_page_is_in_the_index() => Assert.Empty(RepositoryFolder.Files("docs", "*.md")
        .Except(Matches("docs/README.md", @"\]\((?<it>[^)#]+)").Select(link => "docs/" + link).Append("docs/README.md")));

    [Fact]
    public void Every_page_that_code_or_a_scenario_cites_exists() => Assert.Empty(
        "*.cs *.csproj *.y*ml *.csv".Split(' ').SelectMany(pattern => RepositoryFolder.Files("", pattern))
            .SelectMany(file => Matches(file, @"(?<it>docs/[a-z/-]+\.md)").Where(page => !Exists(page)).Select(page => $"{file}: {page}")));

    /// <summary>Messages, help, reports and scripts link to pages by their paths, and some name a section by its title.</summary>
    [Fact]
    public void Every_section_that_code_or_a_script_cites_exists()
    {
        string[] files =
        [
            .. "*.cs *.csproj *.y*ml *.csv *.proto *.sh *.js".Split(' ').SelectMany(pattern => RepositoryFolder.Files("", pattern)),
            .. Directory.EnumerateFiles(RepositoryFolder.PathOf(".ci"), "*", SearchOption.AllDirectories),
        ];
        string[] links = [.. files.SelectMany(f => Matches(f, @"(?<it>(docs|tests|scenarios)/[A-Za-z0-9/.-]+\.md(#[a-z0-9-]+)?)"))];
        string[] titles = [.. files.SelectMany(f => Matches(f, @"""(?<it>[A-Z][a-z ]+)\\?"" in the ("" \+\s+"")?manual"))];
        string[] headings = [.. RepositoryFolder.Files("docs", "*.md").SelectMany(page => Matches(page, "(?m)^#+ (?<it>.+)$"))];

        Assert.Contains(links, link => link.Contains('#', StringComparison.Ordinal));
        Assert.DoesNotContain(links.Select(link => link.Split('#')), link =>
            !Exists(link[0]) || (link.Length > 1 && !Anchors(link[0]).Contains(link[1], StringComparer.OrdinalIgnoreCase)));
        Assert.NotEmpty(titles);
        Assert.Empty(titles.Except(headings, StringComparer.Ordinal));
    }

    [Fact]
    public void The_readme_has_the_standard_commands()
    {
        string[] lines = File.ReadAllLines(RepositoryFolder.PathOf("README.md"));
        // The first scenario succeeds; the second shows what a failure looks like.
        Assert.Equal(
            [
                "dotnet run --project scenarios/CommandLine -c Release -- run samples/quickstart.yaml",
                "dotnet run --project scenarios/CommandLine -c Release -- run scenarios/catalog/option-b.yaml",
            ],
            lines.Where(l => l.StartsWith("dotnet run ", StringComparison.Ordinal)));
        Assert.Equal("dotnet test Aurigraph.Sim.sln -c Release", lines.First(l => l.StartsWith("dotnet test ", StringComparison.Ordinal)));
    }

    private static IEnumerable<string> Anchors(string document) => Matches(document, "(?m)^#+ (?<it>.+)$")
        .Select(heading => string.Concat(heading.Replace(' ', '-').Where(c => char.IsLetterOrDigit(c) || c is '-' or '_')));

    private static bool Exists(string relative) => Path.Exists(RepositoryFolder.PathOf(relative));

    private static IEnumerable<string> Matches(string document, string pattern) =>
        Regex.Matches(File.ReadAllText(RepositoryFolder.PathOf(document)), pattern,
            RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture).Select(m => m.Groups["it"].Value);
}
