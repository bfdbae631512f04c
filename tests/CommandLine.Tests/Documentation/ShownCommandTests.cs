using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Documentation;

[Collection(nameof(ReferencePage))]
public sealed class ShownCommandTests
{
    private static readonly bool WithLong = Environment.GetEnvironmentVariable("AURIGRAPH_LONG_EXAMPLES") == "1";
    private static readonly IReadOnlyList<string> Documents = RepositoryFolder.Files("", "*.md");

    public static TheoryData<string> WithShortExamples => [.. Documents.Where(d => CodeBlock.In(d).Any(b => b.IsScenario || IsShort(b)))];

    public static TheoryData<string> WithLongExamples => [.. Documents.Where(d => CodeBlock.In(d).Any(IsLong))];

    [Theory]
    [MemberData(nameof(WithShortExamples))]
    [Trait("Category", "slow")]
    [Trait("Suite", "promises")]
    public Task Short_commands_end_and_print_as_shown(string document) => DocumentSession.FollowAsync(document, IsShort);

    /// <summary>The short commands run too, because the long ones may need their files.</summary>
    [Theory]
    [MemberData(nameof(WithLongExamples))]
    [Trait("Category", "slow")]
    public Task Long_commands_end_and_print_as_shown(string document) =>
        DocumentSession.FollowAsync(document, block => IsShort(block) || IsLong(block));

    [Fact]
    public void Every_command_in_a_block_parses() => Assert.All(Documents, document => Assert.All(CodeBlock.In(document), block =>
        Assert.All(block.Commands, command => Assert.Empty(block.Is("syntax") ? command.UnknownNames() : command.Errors()))));

    [Fact]
    public void Commands_in_sentences_and_samples_name_options_that_exist() =>
        Assert.All(Documents.Concat(RepositoryFolder.Files("", "*.y*ml")), file => Assert.Empty(
            TextSearch.All(File.ReadAllText(RepositoryFolder.PathOf(file)), @"(`|: +|^[ #]+)(?<it>aurigraph-sim [a-z-][^`\n]*)")
                .SelectMany(line => ShownCommand.Of(line)!.UnknownNames())));

    [Fact]
    public void Projects_that_commands_name_exist() => Assert.All(Documents, document => Assert.DoesNotContain(
        TextSearch.All(File.ReadAllText(RepositoryFolder.PathOf(document)),
            @"dotnet (run --project|test|build|pack|publish) (?<it>\w+[./][\w./-]+)"),
        project => !Path.Exists(RepositoryFolder.PathOf(project))));

    [Fact]
    public void Every_shown_output_is_checked() =>
        Assert.Empty(Documents.SelectMany(d => ShownOutput.Unchecked(CodeBlock.In(d)).Select(block => $"{d}:{block.Start}")));

    [Theory]
    [InlineData("sh", "run a.yaml", "text output", true)]
    [InlineData("sh long", "capacity a.yaml", "text output", true)]
    [InlineData("sh manual", "run a.yaml --live", "text live", true)]
    [InlineData("sh manual", "run a.yaml", "text output", false)]
    [InlineData("sh long", "sweep a.yaml --cluster", "text output", false)]
    [InlineData("sh", "run a.yaml", "text", false)]
    [InlineData("sh", "run a.yaml", "text manual", false)]
    [InlineData("sh", "run a.yaml", "", false)]
    public void An_output_that_nothing_checks_is_noticed(string commandMarks, string arguments, string outputMarks, bool isAccepted)
    {
        string[] page = ["```" + commandMarks, "aurigraph-sim " + arguments, "```", "```" + outputMarks, "a carried 5K TPS", "```"];
        Assert.Equal(isAccepted, !ShownOutput.Unchecked(CodeBlock.Of(page)).Any());
    }

    [Fact]
    public void Every_whole_scenario_has_a_file_name_and_so_is_simulated() =>
        Assert.Empty(Documents.SelectMany(d =>
            CodeBlock.In(d).Where(b => b.IsScenario && b.FileName is null).Select(b => $"{d}:{b.Start}")));

    [Theory]
    [InlineData("100us", true)]
    [InlineData("5ms", false)]
    [Trait("Category", "slow")]
    public void A_scenario_that_does_not_carry_its_load_is_noticed(string timeToApply, bool carries)
    {
        using var folder = ScenarioFolder.WithSmall($"costs: {{ base: free, applyPerTransaction: {timeToApply} }}");
        Assert.Equal(carries, ShownScenario.CarriesItsLoad(folder["small.yaml"]));
    }

    [Theory]
    [InlineData("aurigraph-sim rum a.yaml")]
    [InlineData("aurigraph-sim validate a.yaml --sed")]
    [InlineData("$ aurigraph-sim run a.yaml --seed many   # a comment")]
    public void A_wrong_command_is_noticed(string line) => Assert.NotEmpty(ShownCommand.Of(line)!.Errors());

    [Theory]
    [InlineData("carried 5.1K ...|lost 0", "carried 4.98K ...|lost 0")]
    [InlineData("lost 0|carried ...", null)]
    [InlineData("carried 4.98K", null)]
    public void Shown_output_gets_new_numbers_but_must_keep_its_words_and_order(string shown, string? renewed) =>
        Assert.Equal(renewed?.Split('|'), ShownOutput.Renewed(shown.Split('|'), "carried 4.98K TPS\nfinal\n  lost   0\n"));

    private static bool IsShort(CodeBlock block) => !block.Is("long") && DocumentSession.Runs(block, WithLong);

    private static bool IsLong(CodeBlock block) => block.Is("long") && DocumentSession.Runs(block, WithLong);
}
