using System.Text;
using System.Text.RegularExpressions;
using CsvHelper;

namespace Aurigraph.Scenarios.Tables;

/// <summary>Splits the text of a table into rows of cells, and finds the separator for that.</summary>
internal static partial class TableLines
{
    /// <summary>The separator of a table with one column.</summary>
    public const char NoSeparator = '\u001f';

    /// <summary>Most lines in a file.</summary>
    public const int LinesMax = 2_000_000;

    /// <summary>Most cells in a file, empty ones included.</summary>
    public const int CellsMax = 5_000_000;

    /// <summary>Most cells in a line.</summary>
    public const int ColumnsMax = 2_000;

    /// <summary>Most bytes in a cell.</summary>
    public const int CellBytesMax = 32_767;

    private const int SampleCharacters = 32_000;

    private static readonly string[] SpreadsheetErrors = ["#DIV/0!", "#VALUE!", "#REF!", "#NUM!", "#NAME?", "#N/A"];

    /// <summary>The separator that yields the most whole cells in the first lines. Commas come last, since numbers and names have them,
    /// too.</summary>
    /// <param name="text">The text.</param>
    /// <param name="mayBeOneColumn">Whether a single column is a table of this kind. If not, spaces may separate columns.</param>
    public static char SeparatorOf(string text, bool mayBeOneColumn)
    {
        if (text.AsSpan().TrimStart('"').StartsWith("sep=", StringComparison.OrdinalIgnoreCase)
            && Hint().Match(text) is { Success: true } hint)
            return hint.Groups["separator"].Value[0];
        string sample = text[..Math.Min(text.Length, SampleCharacters)];
        (char separator, int cells) = "\t;|,".Select(s => (s, WholeCells(sample, s))).MaxBy(found => found.Item2);
        if (cells > 0)
            return separator;
        return mayBeOneColumn || !NumbersBetweenSpaces().IsMatch(sample) ? ',' : ' ';
    }

    /// <summary>The rows. Comments, rows without text, rules, code fences and the line <c>sep=</c> are left out.</summary>
    /// <exception cref="TableException">The text is no table, is beyond a limit, or has a quote that is not closed.</exception>
    public static List<Row> Read(string text, char separator)
    {
        CheckSize(text, separator);
        List<Row> rows = [];
        // An error of a spreadsheet at the start of a line is no comment.
        foreach (string error in SpreadsheetErrors)
        {
            text = text.Replace($"\n{error}", $"\n {error}", StringComparison.Ordinal)
                .Replace($"\r{error}", $"\r {error}", StringComparison.Ordinal);
        }
        using CsvReader csv = Open(text, separator);
        while (csv.Read())
        {
            if (RowOf(csv, separator) is { } row && row.Extent > 0 && !IsDecoration(row))
                rows.Add(row);
        }
        return rows;
    }

    /// <summary>The comments above a line, without their <c>#</c>; at most the last 30.</summary>
    public static IReadOnlyList<Cell> CommentsAbove(string text, int line)
    {
        List<Cell> comments = [];
        using var lines = new StringReader(text);
        for (int number = 1; number < line && lines.ReadLine() is { } whole; number++)
        {
            if (number >= line - 30 && whole.Length <= CellBytesMax && whole.TrimStart(' ', '"') is ['#', .. var comment])
                comments.Add(new Cell(number, 1, comment));
        }
        return comments;
    }

    private static CsvReader Open(string text, char separator) => CsvReader.FromText(text, CsvReaderOptions.Default with
    {
        Separator = separator, HasHeader = false, CommentPrefix = '#', TrimWhitespace = separator != ' ', TrackLineNumbers = true,
    });

    private static int WholeCells(string sample, char separator)
    {
        int whole = 0;
        using CsvReader csv = Open(sample, separator);
        while (csv.Read())
        {
            if (csv.FieldCount > 1)
                whole += 1 + Enumerable.Range(0, csv.FieldCount).Count(i => IsWhole(Encoding.UTF8.GetString(csv.GetRawSpan(i)).Trim()));
        }
        return whole;
    }

    private static bool IsWhole(string raw) => raw is ['"', .., '"'] && !raw.AsSpan(1, raw.Length - 2).Contains('"')
        || (raw.Length > 0 && !HasSeparator(raw));

    /// <summary>A comma between digits may be part of a number.</summary>
    private static bool HasSeparator(string raw) => raw.Where((c, i) => c is '\t' or ';' or '|' or '"'
        || (c == ',' && !(i > 0 && i + 1 < raw.Length && char.IsAsciiDigit(raw[i - 1]) && char.IsAsciiDigit(raw[i + 1])))).Any();

    private static void CheckSize(string text, char separator)
    {
        if (text.StartsWith("PK\u0003\u0004", StringComparison.Ordinal) || text.Contains('\0', StringComparison.Ordinal))
            throw new TableException(new TableError(1, 1, "the file is not text; save a workbook as CSV, and unpack an archive"));
        int lines = Math.Max(text.AsSpan().Count('\n'), text.AsSpan().Count('\r'));
        if (lines > LinesMax)
            throw new TableException(new TableError(1, 1, $"the file has {lines} lines; at most {LinesMax} are allowed: keep a part"));
        if (lines + text.AsSpan().Count(separator) > CellsMax)
            throw new TableException(
                new TableError(1, 1, $"the file has more than {CellsMax} cells; remove the columns that are not needed"));
    }

    private static Row? RowOf(CsvReader csv, char separator)
    {
        int line = (int)csv.LineNumber;
        if (csv.FieldCount > ColumnsMax)
            throw new TableException(new TableError(line, 1, $"the line has {csv.FieldCount} cells; at most {ColumnsMax} are allowed"));
        var cells = new Cell[csv.FieldCount];
        TableError? flaw = null;
        for (int i = 0, column = 1; i < cells.Length; i++)
        {
            ReadOnlySpan<byte> raw = csv.GetRawSpan(i), bare = raw.Trim(" \t"u8);
            var at = new Cell(line, column + (bare.IsEmpty ? 0 : raw.Length - raw.TrimStart(" \t"u8).Length), "");
            bool isQuoted = bare is [(byte)'"', ..], isClosed = bare is [_, .., (byte)'"'];
            // An open quote takes all lines up to the next quote, which would be lost without a word.
            if (isQuoted && (isClosed ? bare.Count((byte)'"') % 2 == 1 : bare.Count((byte)'"') == 1 || bare.ContainsAny("\r\n"u8)))
                throw new TableException(
                    at.Error("the quote at the start of the cell is not closed; close it, and double any quotes within"));
            if (isQuoted && !isClosed)
                flaw ??= at.Error("text follows the closing quote; put the whole cell in quotes, and double any quotes within it");
            if (raw.Length > CellBytesMax)
                throw new TableException(at.Error($"the cell has {raw.Length} bytes; at most {CellBytesMax} are allowed"));
            cells[i] = at with { Text = Unguarded(Narrow(csv.GetString(i).Trim())) };
            column += Encoding.UTF8.GetCharCount(raw) + 1;
        }
        cells = separator == ' ' ? [.. cells.Where(c => c.Text.Length > 0)] : cells;
        return cells.Length == 0 ? null : new Row(cells) { Flaw = flaw };
    }

    /// <summary>Replaces the wide digits and letters of East Asian keyboards.</summary>
    private static string Narrow(string text) => !text.AsSpan().ContainsAnyInRange('\uff01', '\uff5e') ? text
        : string.Concat(text.Select(c => c is >= '\uff01' and <= '\uff5e' ? (char)(c - 0xfee0) : c));

    /// <summary>Removes the apostrophe that keeps a spreadsheet from taking a text as a formula.</summary>
    private static string Unguarded(string text) =>
        text is ['\'', '=' or '+' or '-' or '@' or ' ' or '\t', ..] ? text[1..].TrimStart() : text;

    private static bool IsDecoration(Row row)
    {
        string first = row[0].Text;
        return first.StartsWith("```", StringComparison.Ordinal) || (first is ['#', ' ', ..] && row.Extent == 1)
            || (row.Line == 1 && first.StartsWith("sep=", StringComparison.OrdinalIgnoreCase))
            || (first is "" or ['-' or ':' or '=', ..] && row.Filled.All(c =>
                c.Text.Length > 2 && !c.Text.AsSpan().ContainsAnyExcept("-:=")));
    }

    [GeneratedRegex("\\A\"?(?i:sep)=(?<separator>[\t ,;|:~^])\"?[,;\t]*(?:\r|\n|\\z)", RegexOptions.NonBacktracking)]
    private static partial Regex Hint();

    [GeneratedRegex("[0-9a-z] +[0-9][0-9.]* *(?:\r|\n|\\z)", RegexOptions.NonBacktracking)]
    private static partial Regex NumbersBetweenSpaces();
}
