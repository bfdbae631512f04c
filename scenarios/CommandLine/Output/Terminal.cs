using Aurigraph.Reports.Model;
using Aurigraph.Reports.Writers;
using Aurigraph.Units;
using Spectre.Console;

namespace Aurigraph.CommandLine.Output;

/// <summary>Prints lines without control characters, so that text from files cannot control the terminal.</summary>
internal static class Terminal
{
    private const int IndentMax = 24;
    private const int WidthMin = 40;

    /// <summary>Columns of standard output; unlimited if it is not a terminal.</summary>
    public static int Width => Console.IsOutputRedirected ? int.MaxValue : AnsiConsole.Profile.Width;

    /// <summary>Prints lines to standard output.</summary>
    public static void Print(params IEnumerable<string> lines)
    {
        foreach (string line in lines)
            Console.Out.WriteLine(PrintableText.Of(line));
    }

    /// <summary>Prints a report to standard output.</summary>
    public static void Print(Report report) => Print(TerminalWriter.Lines(report));

    /// <summary>Prints a report whose lines begin with a label to standard output. On a terminal, the verdict has a colour, and lines are
    /// wrapped between words.</summary>
    /// <param name="report">The report.</param>
    /// <param name="isGood">Whether the verdict is good news.</param>
    public static void PrintSummary(Report report, bool isGood)
    {
        IReadOnlyList<string> lines = TerminalWriter.Lines(report);
        if (Console.IsOutputRedirected)
        {
            Print(lines);
            return;
        }
        foreach ((int index, string text) in lines.Index())
        {
            int indent = Indent(text);
            Style style = index > 0 ? Style.Plain : new Style(isGood ? Color.Green : Color.Red);
            int room = Math.Max(WidthMin, AnsiConsole.Profile.Width - 1) - indent;
            // A line that fits keeps its spaces, which align the columns of a table.
            IReadOnlyList<string> wrapped = text.Length - indent <= room ? [text[indent..]]
                : Reports.Text.Paragraph.Wrap(text[indent..], room);
            foreach ((int row, string part) in wrapped.Index())
                AnsiConsole.Write(new Text((row == 0 ? text[..indent] : new string(' ', indent)) + part + "\n", style));
        }
    }

    /// <summary>Where the text of a line begins, after a label that two spaces or more separate from it.</summary>
    private static int Indent(string line)
    {
        int start = line.Length - line.TrimStart().Length;
        int gap = start == 0 ? -1 : line.IndexOf("  ", start, StringComparison.Ordinal);
        return gap < 0 || gap > IndentMax ? start : line.Length - line[gap..].TrimStart().Length;
    }

    /// <summary>Prints lines to standard error.</summary>
    public static void Warn(params IEnumerable<string> lines)
    {
        foreach (string line in lines)
            Console.Error.WriteLine(PrintableText.Of(line));
    }

    /// <summary>Prints errors in a file or on the command line.</summary>
    /// <returns>The exit code for such errors.</returns>
    public static int Refuse(params IEnumerable<string> lines)
    {
        Warn(lines);
        return ExitCode.Usage;
    }
}
