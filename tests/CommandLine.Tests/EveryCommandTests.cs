using System.CommandLine;

namespace Aurigraph.CommandLine.Tests;

public sealed class EveryCommandTests
{
    [Fact]
    public void Every_command_can_print_json() =>
        Assert.Equal([], Leaves(Program.Root(), [], []).Where(c => !c.Options.Contains("--json")).Select(c => c.Words[^1]));

    [Theory]
    [InlineData("x")]
    [InlineData("-1")]
    [InlineData("1e999")]
    [InlineData("")]
    public void No_value_of_an_option_makes_the_parser_throw(string value)
    {
        RootCommand root = Program.Root();
        IEnumerable<string[]> lines = Leaves(root, [], []).SelectMany(c => c.Options.SelectMany<string, string[]>(option =>
            [[.. c.Words, option], [.. c.Words, option, value], [.. c.Words, option, value, option, value]]));

        Assert.All(lines, line => Assert.Null(Record.Exception(() => root.Parse(line))));
    }

    private static IEnumerable<(string[] Words, string[] Options)> Leaves(Command command, string[] words, string[] inherited) =>
        command.Subcommands.Count == 0
            ? [(words, [.. inherited, .. command.Options.Select(o => o.Name)])]
            : command.Subcommands.SelectMany(c =>
                Leaves(c, [.. words, c.Name], [.. command.Options.Where(o => o.Recursive).Select(o => o.Name)]));
}
