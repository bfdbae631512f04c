using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tables;

/// <summary>A table as people, spreadsheets and dashboards save it. It is the only reader of CSV: it finds the separator and the header,
/// and leaves out titles, comments, empty rows and columns, repeated headers and a last row of totals.</summary>
public sealed class Table
{
    private Row? _units;

    private Table(char separator, Row? header, IReadOnlyList<Row> rows) => (Separator, Header, Rows) = (separator, header, rows);

    /// <summary>The names of the columns; null if the table has none.</summary>
    public Row? Header { get; }

    /// <summary>The rows below the header. None has more cells with text than the table has columns.</summary>
    public IReadOnlyList<Row> Rows { get; }

    /// <summary>Number of columns.</summary>
    public int Width => Header?.Extent ?? (Rows.Count == 0 ? 0 : Rows.Take(100).Max(row => row.Extent));

    /// <summary>What separates cells.</summary>
    internal char Separator { get; }

    /// <summary>The titles and comments above the table.</summary>
    internal IReadOnlyList<Heading> Titles { get; private init; } = [];

    /// <summary>The errors of the rows that are not among the <see cref="Rows"/>.</summary>
    internal IReadOnlyList<TableError> LeftOut { get; private init; } = [];

    /// <summary>The first cell, for errors about the whole table.</summary>
    public Cell Start => (Header ?? (Rows.Count > 0 ? Rows[0] : null))?[0] ?? new Cell(1, 1, "");

    /// <summary>Reads a table whose columns have known names.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="names">The names, by which the header is found.</param>
    /// <exception cref="TableException">The text is no table, is beyond a limit, or has a row that is longer than the header.</exception>
    public static Table Read(string text, IReadOnlyCollection<string> names)
    {
        ArgumentNullException.ThrowIfNull(text);
        Table table = ReadList(text, cell => names.Any(name => TableHead.IsSame(name, cell)));
        TableException.ThrowIfAny(table.LeftOut);
        return table;
    }

    /// <summary>Reads a table whose rows do not depend on each other. Those with broken quotes or too many cells are <see cref="LeftOut"/>.
    /// </summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="isName">Whether a cell is the name of a column. The header is found by that.</param>
    /// <exception cref="TableException">The text is no table, or is beyond a limit.</exception>
    internal static Table ReadList(string text, Func<string, bool> isName)
    {
        text = text.TrimStart('\uFEFF');
        char separator = TableLines.SeparatorOf(text, mayBeOneColumn: false);
        return Read(TableHead.Uncommented(text, separator, isName), separator, isName);
    }

    /// <summary>Reads a table of values, with or without a header.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="mayBeOneColumn">Whether a single column is a table of this kind.</param>
    /// <param name="decimalMark">The decimal mark, if the user stated it.</param>
    /// <exception cref="TableException">The text is no table, is beyond a limit, or has a row that is longer than the header.</exception>
    internal static Table Read(string text, bool mayBeOneColumn = false, char? decimalMark = null)
    {
        text = text.TrimStart('\uFEFF');
        char separator = TableLines.SeparatorOf(text, mayBeOneColumn);
        bool isOneColumn = mayBeOneColumn && separator == ',' && IsOneColumnWithCommas(text, decimalMark);
        Table table = Read(text, isOneColumn ? TableLines.NoSeparator : separator, null);
        TableException.ThrowIfAny(table.LeftOut);
        return table;
    }

    /// <summary>The index of the first column with a name, whatever its letter case and spaces; -1 if there is none.</summary>
    public int IndexOf(string name)
    {
        int[] columns = [.. Enumerable.Range(0, Header?.Extent ?? 0)];
        return columns.FirstOrDefault(i =>
            Header![i].Text == name, columns.FirstOrDefault(i => TableHead.IsSame(Header![i].Text, name), -1));
    }

    /// <summary>The cells of a column, from the top.</summary>
    public IReadOnlyList<Cell> Column(int index) => [.. Rows.Select(row => row[index])];

    /// <summary>The same table with some of its rows.</summary>
    internal Table Where(Func<Row, bool> isKept) => new(Separator, Header, [.. Rows.Where(isKept)]) { _units = _units, Titles = Titles };

    /// <summary>The name of a column together with its unit, if a row below the header has one.</summary>
    internal Heading HeadingOf(int column) =>
        new(_units?[column].Text is { Length: > 0 } unit ? $"{Header?[column].Text} ({unit})" : Header?[column].Text ?? "");

    /// <summary>The name of a column for messages, or its number.</summary>
    internal string NameOf(int column) => Header?[column].Text is { Length: > 0 } name ? Yaml.ScalarNode.Shorten(name) : $"{column + 1}";

    /// <summary>The names of some columns for messages.</summary>
    internal string List(IEnumerable<int> columns) => NearestName.List(columns.Take(30).Select(NameOf));

    /// <summary>Whether most of the first cells of a column that are not missing are values.</summary>
    internal bool HasValues(int column)
    {
        Cell[] cells = [.. Rows.Take(1_000).Select(row => row[column]).Where(cell => !cell.IsMissing).Take(20)];
        return cells.Count(TableHead.IsValue) * 2 > cells.Length;
    }

    private static Table Read(string text, char separator, Func<string, bool>? isName)
    {
        List<Row> rows = WithoutEmptyColumns(TableLines.Read(text, separator));
        if (rows.Count == 0)
            return new Table(separator, null, []);
        int? named = isName is null ? null : TableHead.ByNames(rows, isName);
        (int index, int first) = named is { } at ? (at, at) : TableHead.ByValues(rows);
        IReadOnlyList<Cell> comments = TableLines.CommentsAbove(text, rows[first].Line);
        Row? header = index < 0 ? Commented(comments, separator, rows[first]) : rows[index];
        List<Row> body = rows[(index < 0 ? first : first + 1)..];
        Row? units = header is not null && body.Count > 1 && TableHead.IsUnits(body[0]) ? body[0] : null;
        body.RemoveAll(row => row == units || (header is not null && row.Extent > 1 && IsRepeat(header, row)));
        while (body.Count > 1 && TableHead.IsTotal(body[^1]))
            body.RemoveAt(body.Count - 1);
        if (header?.Flaw is { } flaw)
            throw new TableException(flaw);
        List<TableError> leftOut = [.. body.Select(row => row.Flaw).OfType<TableError>()];
        body.RemoveAll(row => row.Flaw is not null);
        if (body.Count > 1 && header is not null && body.TrueForAll(row => row.Extent > header.Cells.Count))
            throw new TableException(header[0].Error("every row has more cells than the header; name each column, "
                + "and put quotes around numbers with commas"));
        if (body.Count > 0)
            leftOut.AddRange(LongRows(header ?? body[0], body, separator, header is not null));
        HashSet<int> lines = [.. leftOut.Select(error => error.Line)];
        body.RemoveAll(row => lines.Contains(row.Line));
        IEnumerable<string> titles = rows.Take(first).Select(row => string.Join(' ', row.Filled.Select(cell => cell.Text)));
        return new Table(separator, header, body)
        {
            _units = units,
            LeftOut = leftOut,
            Titles = [.. titles.Concat(comments.Select(c => c.Text)).Select(title => new Heading(title))],
        };
    }

    /// <summary>A spreadsheet saves a single column without separators, so that its decimal commas look like them.</summary>
    private static bool IsOneColumnWithCommas(string text, char? decimalMark)
    {
        List<Row> rows = TableLines.Read(text[..Math.Min(text.Length, 32_000)], TableLines.NoSeparator);
        int first = rows.FindIndex(row => TableHead.IsValue(row[0]));
        return first >= 0 && rows[first..].SkipLast(text.Length > 32_000 ? 1 : 0)
            .All(row => row[0].IsMissing || Numeral.Of(row[0].Text) is not null)
            && (first > 0 ? !rows[first - 1][0].Text.Contains(',', StringComparison.Ordinal) : decimalMark == ',');
    }

    private static List<Row> WithoutEmptyColumns(List<Row> rows)
    {
        bool[] isUsed = new bool[rows.Count == 0 ? 0 : rows.Max(row => row.Extent)];
        foreach (Row row in rows)
        {
            for (int i = row.Extent - 1; i >= 0; i--)
                isUsed[i] |= row.Cells[i].Text.Length > 0;
        }
        return !isUsed.Contains(false) ? rows
            : [.. rows.Select(row => new Row([.. row.Cells.Where((_, i) => i >= isUsed.Length || isUsed[i])]) { Flaw = row.Flaw })];
    }

    /// <summary>The header in a last comment such as <c># time,requests</c>.</summary>
    private static Row? Commented(IReadOnlyList<Cell> comments, char separator, Row first) =>
        comments is [.., var comment] && comment.Line == first.Line - 1 && first.Extent > 1
            && TableLines.Read(comment.Text.Replace("\"", "", StringComparison.Ordinal),
                separator) is [var row] && row.Extent == first.Extent
            ? new Row([.. row.Cells.Select(cell => cell with { Line = comment.Line, Column = cell.Column + 1 })]) : null;

    private static bool IsRepeat(Row header, Row row) => row[1].Text == header[1].Text
        && row.Filled.Select(cell => cell.Text).SequenceEqual(header.Filled.Select(cell => cell.Text), StringComparer.Ordinal);

    /// <summary>Finds rows that an unquoted separator has made longer: their cells are in the wrong columns.</summary>
    private static IEnumerable<TableError> LongRows(Row head, List<Row> body, char separator, bool hasHeader)
    {
        (int named, int written) = (head.Extent, head.Cells.Count);
        // An empty last cell hides a shift, unless the row is longer than most.
        bool hidesShifts = body.Exists(row => row.Cells.Count == written && row.Extent < named)
            && body.Count(row => row.Cells.Count > written) * 2 < body.Count;
        return body.Where(row => row.Cells.Count > written ? row.Extent > named || (hidesShifts && row.Extent == named)
                : hasHeader && separator == ',' && row.Extent > named && TableHead.IsValue(row[named]))
            .Select(row => row[named].Error($"the row has more cells than the {(hasHeader ? "header" : "first row")}: "
                + $"{(row.Extent > named ? row.Extent : row.Cells.Count)} and {named}; write numbers without thousands separators, "
                + "and put quotes around a cell that holds the separator"));
    }
}
