using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Commands;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Generates the reference of commands from their declarations. An option that several commands share is explained once.</summary>
internal static class CommandPage
{
    private const int FewestSharingCommands = 3;

    /// <summary>The lines of the page before its table of exit codes.</summary>
    public static IEnumerable<string> Lines()
    {
        IReadOnlyList<CommandGroup> groups = CommandGroup.All();
        (string Name, Command Command)[] commands = [.. groups.SelectMany(g => g.Commands).SelectMany(c => WithSubcommands(c.Name, c))];
        Entry[] shared = [.. Shared(commands.SelectMany(c => Entries(c.Command)))];
        return
        [
            "# Commands", "",
            "This page is generated from the code; `--help` after a command prints the same. The [exit codes](#exit-codes) are at its end.",
            "",
            .. groups.Select(g => $"- **{g.Title}:** {string.Join(", ", g.Commands.Select(c => $"[{c.Name}](#{c.Name})"))}"),
            "", "## Shared options", "",
            "All commands take `--quiet`. Where a command below only names an argument or option, it has this meaning:",
            .. Items([EntryOf(CommonArguments.Quiet()), .. shared]),
            .. commands.SelectMany(c => Section(c.Name, c.Command, shared)),
            "",
        ];
    }

    private static IEnumerable<(string Name, Command Command)> WithSubcommands(string name, Command command) =>
        [(name, command), .. command.Subcommands.SelectMany(c => WithSubcommands($"{name} {c.Name}", c))];

    /// <summary>Only the most frequent meaning of a name is shared, so that the name alone finds its meaning.</summary>
    private static IEnumerable<Entry> Shared(IEnumerable<Entry> entries) => entries.CountBy(entry => entry)
        .Where(uses => uses.Value >= FewestSharingCommands)
        .GroupBy(uses => uses.Key.Name, StringComparer.Ordinal)
        .Select(meanings => meanings.MaxBy(uses => uses.Value).Key)
        .OrderBy(entry => entry.Name, StringComparer.Ordinal);

    private static IEnumerable<string> Section(string name, Command command, Entry[] shared)
    {
        Entry[] own = [.. Entries(command).Except(shared)];
        string[] names = [.. Entries(command).Intersect(shared).Select(entry => $"`{entry.Name}`")];
        string takes = (names.Length, own.Length) switch
        {
            (0, _) => "",
            (_, 0) => $" It takes {Enumeration(names)}.",
            _ => $" It takes {Enumeration([.. names, "the following"])}:",
        };
        return ["", $"## {name}", "", Description(command) + takes, .. Items(own)];
    }

    private static string Enumeration(string[] parts) =>
        parts.Length == 1 ? parts[0] : $"{string.Join(", ", parts[..^1])} and {parts[^1]}";

    private static IEnumerable<string> Items(Entry[] entries) =>
        entries.Length == 0 ? [] : ["", .. entries.Select(entry => $"- `{entry.Usage}`: {entry.Meaning}")];

    private static IEnumerable<Entry> Entries(Command command) =>
        [.. command.Arguments.Select(EntryOf), .. command.Options.Where(o => !o.Hidden).Select(EntryOf)];

    private static Entry EntryOf(Option option)
    {
        string usage = option.ValueType == typeof(bool) ? option.Name : $"{option.Name} {option.HelpName ?? "VALUE"}";
        return new Entry(option.Name, usage, Meaning(option, option.Required, option.HasDefaultValue ? option.GetDefaultValue() : null));
    }

    private static Entry EntryOf(Argument argument)
    {
        string usage = argument.Name + (argument.Arity.MaximumNumberOfValues > 1 ? "..." : "");
        bool isRequired = !argument.HasDefaultValue && argument.Arity.MinimumNumberOfValues > 0;
        return new Entry(usage, usage, Meaning(argument, isRequired, argument.HasDefaultValue ? argument.GetDefaultValue() : null));
    }

    private static string Meaning(Symbol symbol, bool isRequired, object? defaultValue)
    {
        if (isRequired)
            return Description(symbol) + " Required.";
        return defaultValue is null or false or Array ? Description(symbol) : $"{Description(symbol)} Default: `{defaultValue}`.";
    }

    private static string Description(Symbol symbol)
    {
        Assert.False(string.IsNullOrWhiteSpace(symbol.Description), $"{symbol.Name} needs a description.");
        // Markdown would hide a placeholder such as <name> as a tag.
        return symbol.Description.ReplaceLineEndings(" ").Replace("<name>", "NAME", StringComparison.Ordinal);
    }

    /// <summary>An argument or option, as the page shows it.</summary>
    private sealed record Entry(string Name, string Usage, string Meaning);
}
