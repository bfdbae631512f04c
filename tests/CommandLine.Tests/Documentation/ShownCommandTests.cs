namespace Aurigraph.CommandLine.Tests.Documentation;

[Collection(nameof(ReferencePage))]
public sealed class ShownCommandTests
{
    private static readonly bool WithLong = Environment.GetEnvironmentVariable("AURIGRAPH_LONG_EXAMPLES") == "1";
    private static readonly IReadOnlyList<string> Documents = RepositoryFolder.Files("", "*.md");

    public static TheoryData<string> WithCommands => [.. Documents.Where(d => CodeBlock.In(d).Any(b => DocumentSession.Runs(b, WithLong)))];

    [Theory]
    [MemberData(nameof(WithCommands))]
    [Trait("Category", "slow")]
    public Task Commands_end_and_print_as_shown(string document) => DocumentSession.FollowAsync(document, WithLong);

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
    public void Every_output_follows_commands_that_run() => Assert.All(Documents, document =>
    {
        CodeBlock[] blocks = [.. CodeBlock.In(document)];
        Assert.DoesNotContain(blocks.Index(), b => b.Item.Is("output") && !DocumentSession.Runs(blocks[b.Index - 1], withLong: true));
    });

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
}
