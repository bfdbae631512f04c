using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Chooses the rows of a list that are read: those that pass the user's filters, and of equal rows the first. It only compares
/// texts, so a large catalogue is cut down or refused quickly.</summary>
internal sealed class MachineSelection(Sheet sheet, MachineColumns columns, MachineMarks marks)
{
    /// <summary>Most different rows after the filters. The largest clouds sell about half as many types in a region.</summary>
    public const int RowsMax = 3_000;

    private const int ValuesShown = 8;
    private const int ColumnsShown = 6;

    /// <summary>A column with more values names offers, and not kinds of them.</summary>
    private const int KindsMax = 200;

    private static readonly string[] Identifiers = ["id", "sku", "skuid", "ratecode", "offertermcode", "usagetype", "operation"];

    private readonly List<TableError> _errors = [];

    /// <summary>Returns the rows.</summary>
    /// <exception cref="TableException">The list lacks a column, has too many rows, or needs another filter.</exception>
    public Row[] Rows(IReadOnlyList<RowFilter> filters)
    {
        if (columns.Lack() is { } lack)
            _errors.Add(lack);
        IReadOnlyList<Row> kept = sheet.Rows;
        // Several conditions that each name values of one column add up.
        foreach (IGrouping<(string, bool), RowFilter> alike in filters.GroupBy(filter => (ListUnits.Plain(filter.Key), filter.Excludes)))
            kept = Passing(kept, alike.First() with { Values = [.. alike.SelectMany(filter => filter.Values)] });
        int[] ofOffer = [.. columns.OfOffer];
        Row[] different = [.. kept.DistinctBy(row => string.Join('\n', ofOffer.Select(column => row[column].Text)))];
        if (!AsksForFilter(different) && different.Length > RowsMax)
        {
            _errors.Add(sheet.Error(FormattableString.Invariant($"the list has {different.Length:N0} different rows; at most {RowsMax:N0} ")
                + "are allowed: remove some, or choose some with --only, as in --only family=m7i,c7a"));
        }
        TableException.ThrowIfAny(_errors);
        if (!filters.Any(filter => columns.IndexOf(filter.Key) == columns.Region))
            NoteRegions(kept);
        return different;
    }

    private static string[] Values(IEnumerable<Row> rows, int column) =>
        [.. rows.Select(row => row[column].Text).Where(text => text.Length > 0).Distinct()];

    /// <summary>The groups of several rows that agree in a column.</summary>
    private static Row[][] Repeated(IEnumerable<Row> rows, int column) =>
        [.. rows.GroupBy(row => row[column].Text, StringComparer.Ordinal).Select(alike => alike.ToArray()).Where(all => all.Length > 1)];

    private static bool TellsApart(int column, Row[][] groups) => groups.Any(rows => Values(rows, column).Length > 1);

    private static string Shown(string[] values) =>
        ListNotes.Some([.. values.Select(value => $"`{Yaml.ScalarNode.Shorten(value)}`")], ValuesShown);

    private IReadOnlyList<Row> Passing(IReadOnlyList<Row> rows, RowFilter filter)
    {
        (string key, int column) = (ListUnits.Plain(filter.Key), columns.IndexOf(filter.Key));
        if (column < 0 && key is not ("family" or "architecture"))
        {
            _errors.Add(sheet.Error($"--only {filter.Key}: the list has no such column; write `name`, `family`, `architecture` or one of "
                + sheet.Names(sheet.Columns)));
            return rows;
        }
        bool Has(Row row, string value) => RowFilter.Has(row[column].Text, value)
            || (key == "family" && row[columns.Name].Text.Length <= MachineRows.NameMax
                && RowFilter.IsOfFamily(row[columns.Name].Text, value))
            || (key == "architecture" && RowFilter.Has(marks.IsArm(row) ? "arm,arm64" : "x86,x86-64,x86_64", value));
        Row[] passing = [.. rows.Where(row => filter.Values.Any(value => Has(row, value)) != filter.Excludes)];
        string condition = $"--only {filter.Key}{(filter.Excludes ? "!=" : "=")}";
        if (passing.Length == 0 && rows.Count > 0)
        {
            _errors.Add(sheet.Error($"{condition}{string.Join(',', filter.Values)} leaves no row; the list has "
                + Shown(Values(rows, column < 0 ? columns.Name : column))));
        }
        foreach (string value in filter.Values.Where(value => !sheet.Rows.Any(row => Has(row, value))))
            sheet.Notes.Add("no row has a value that a filter names", condition + value);
        return passing;
    }

    /// <summary>Adds an error if machines are listed several times, and some columns tell their rows apart.</summary>
    private bool AsksForFilter(Row[] different)
    {
        IEnumerable<Row> offers = different.Where(row => row[columns.Name].Text.Length > 0 && MachineRows.HasPrice(row[columns.Price]));
        Row[][] repeated = Repeated(offers, columns.Name);
        // Zones and the like follow from the region, so other columns count only within one.
        Row[][] inOneRegion = [.. repeated.SelectMany(rows => Repeated(rows, columns.Region))];
        IEnumerable<int> others = sheet.Unused.Union(columns.Descriptions).Except(columns.OfOffer)
            .Where(column => TellsApart(column, inOneRegion) && NamesKinds(column, different));
        int[] telling = [.. (TellsApart(columns.Region, repeated) ? others.Prepend(columns.Region) : others).Take(ColumnsShown)];
        if (telling.Length == 0)
            return false;
        Row[] first = repeated.First(rows => TellsApart(telling[0], [rows]));
        IEnumerable<string> causes = telling.Select(column => $"`{sheet.NameOf(column)}` ({Shown(Values(different, column))})");
        IEnumerable<string> options = telling.Select(column => Option(column, Values(first.Concat(different), column)[0]));
        _errors.Add(first[1][columns.Name].Error($"{first[0][columns.Name].Shown} is listed with different prices or figures; "
            + $"the rows differ in {string.Join(", and in ", causes)}; choose, as in {string.Join(' ', options)}"));
        return true;
    }

    /// <summary>Whether a column names kinds of offers, such as operating systems, and not single offers or their figures.</summary>
    private bool NamesKinds(int column, Row[] rows) => !PriceCells.SaysPrice(sheet.HeaderOf(column))
        && !Identifiers.Contains(ListUnits.Plain(sheet.HeaderOf(column))) && Values(rows, column) is { Length: <= KindsMax } values
        && !values.Any(value => TableHead.IsValue(new Cell(1, 1, value)) && value.Any(char.IsAsciiDigit));

    private void NoteRegions(IReadOnlyList<Row> kept)
    {
        if (Values(kept, columns.Region) is [var first, _, ..] regions)
            sheet.Notes.Add($"machines of {regions.Length} regions are used together; choose one, as in {Option(columns.Region, first)}");
    }

    private string Option(int column, string value) =>
        $"--only {ListChoices.Quoted($"{(column == columns.Region ? "region" : sheet.NameOf(column))}={Yaml.ScalarNode.Shorten(value)}")}";
}
