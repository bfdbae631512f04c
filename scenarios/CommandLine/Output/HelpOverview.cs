using System.CommandLine;
using Aurigraph.CommandLine.Commands;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Output;

/// <summary><c>--help</c> without a command: examples, then the commands in groups, each with its first sentence.</summary>
internal static class HelpOverview
{
    private const int LabelWidth = 26;
    private const int TextWidthMin = 30;

    private static readonly string[] Examples =
    [
        $"Run a scenario:       {ProgramName.Text} run quickstart",
        $"Compare the options:  {ProgramName.Text} capacity baseline option-a option-b option-c",
        $"Plan an order:        {ProgramName.Text} plan quickstart --target 5K/s --machines aws",
    ];

    /// <summary>The lines, for a terminal of this many columns.</summary>
    public static IEnumerable<string> Lines(RootCommand root, IReadOnlyList<CommandGroup> groups, int width)
    {
        return
        [
            .. Examples, "",
            .. root.Description!.Split('\n', StringSplitOptions.TrimEntries), "",
            $"Usage: {ProgramName.Text} COMMAND [options]. `--help` after a command lists its options.",
            .. groups.SelectMany(g => Section(g.Title, g.Commands.SelectMany(Rows))),
            .. Section("Options", root.Options.SelectMany(o => Row(o.Name, o.Description!))),
        ];

        IEnumerable<string> Rows(Command command) => Row(
            string.Join(' ', command.Arguments.Select(a => $"<{a.Name}>").Prepend(command.Name)),
            command.Description!.ReplaceLineEndings(" ").Split(". ")[0].TrimEnd('.') + ".");

        IEnumerable<string> Row(string label, string text) => Paragraph.Wrap(text, Math.Max(TextWidthMin, width - LabelWidth - 1))
            .Select((part, i) => (i == 0 ? $"  {label} " : "").PadRight(LabelWidth) + part);
    }

    private static IEnumerable<string> Section(string title, IEnumerable<string> rows) => ["", $"{title}:", .. rows];
}
