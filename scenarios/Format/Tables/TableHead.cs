using System.Globalization;
using System.Text.RegularExpressions;

namespace Aurigraph.Scenarios.Tables;

/// <summary>Tells the header of a table from titles above it and from a row of units below it.</summary>
internal static partial class TableHead
{
    private const int TitlesMax = 30;

    /// <summary>Whether a cell is a number, a time, a date, or says that there is none. Such cells are no names.</summary>
    public static bool IsValue(Cell cell) => cell.Text.Length is > 0 and <= 100 && !IsAddress(cell.Text)
        && (cell.IsMissing || (Numeral.Of(cell.Text) is { } number && Amount.Of(number.Unit) is not null) || Value().IsMatch(cell.Text));

    /// <summary>The index of the first row with the most known names, if it has two; else that of the first row with several
    /// cells.</summary>
    public static int ByNames(IReadOnlyList<Row> rows, Func<string, bool> isName)
    {
        List<Row> top = [.. rows.Take(TitlesMax)];
        List<int> names = top.ConvertAll(row => row.Filled.Count(cell => isName(cell.Text)));
        return names.Max() >= 2 ? names.IndexOf(names.Max()) : Math.Max(0, top.FindIndex(row => row.Filled.Count() > 1));
    }

    /// <summary>Keeps a header that begins with <c>#</c>, and the numbered rows below it, from being taken for comments.</summary>
    public static string Uncommented(string text, char separator, Func<string, bool> isName)
    {
        Match[] top = [.. Lines().Matches(text).Take(TitlesMax)];
        int Names(Match line) => line.Value.Split(separator).Take(TableLines.ColumnsMax).Count(cell => isName(cell.Trim('#', '"', ' ')));
        // Of lines with as many names, the one that is no comment is the header.
        if (top.OrderBy(line => line.Value[0] == '#').MaxBy(Names) is not { Value: ['#', var second, ..] } header || Names(header) < 3)
            return text;
        string below = text[(header.Index + 1)..];
        return text[..header.Index]
            + (second == separator ? " #" + NumberedRow().Replace(below, row => $"\n {row.Value[1..]}") : $" {below}");
    }

    /// <summary>The index of the header, -1 if there is none, and the index of the first row that is no title.</summary>
    public static (int Header, int First) ByValues(IReadOnlyList<Row> rows)
    {
        List<Row> top = [.. rows.Take(TitlesMax)];
        int body = Enumerable.Range(0, top.Count).FirstOrDefault(i => HasValues(top[i]) && !IsDetail(top, i), -1);
        if (body < 0)
        {
            int widest = top.IndexOf(top.MaxBy(row => row.Extent)!);
            return (widest, widest);
        }
        int width = top[body].Extent;
        // In a single column, a spoilt first value would pass for the header.
        while (width == 1 && body > 1 && Spoilt().IsMatch(top[body - 1][0].Text))
            body--;
        int[] above = [.. Enumerable.Range(0, body).Where(i => !HasValues(top[i]))];
        int[] wide = [.. above.Where(i => top[i].Extent >= width)];
        int header = wide.LastOrDefault(i => (!wide.Contains(i - 1) || !IsUnits(top[i])) && top[i].Filled.Count() * 2 >= width,
            above.Where(i => top[i].Extent > 1).DefaultIfEmpty(-1).MaxBy(i => i < 0 ? 0 : top[i].Extent));
        return (header, header < 0 ? body : header);
    }

    /// <summary>Whether a row has nothing but units, such as <c>[ms]</c> or <c>1/s</c>.</summary>
    public static bool IsUnits(Row row) => row.Filled.All(cell => cell.Text == "-" || UnitName().IsMatch(cell.Text));

    /// <summary>Whether a row sums up the rows above it.</summary>
    public static bool IsTotal(Row row) => TotalName().IsMatch(row.Filled.First().Text) && row.Filled.Skip(1).All(IsValue)
        && row.Filled.Count() > 1;

    /// <summary>Whether two names are the same but for letter case, spaces, hyphens and underscores.</summary>
    public static bool IsSame(string one, string other) => Bare(one).Equals(Bare(other), StringComparison.OrdinalIgnoreCase);

    // Dashboards name the column of a node by its address.
    private static bool IsAddress(string text) => text.AsSpan().Count('.') == 3
        && text.Split('.').All(part => part is "0" or [not '0', ..] && byte.TryParse(part, CultureInfo.InvariantCulture, out _));

    private static string Bare(string name) => string.Concat(name.Where(c => !char.IsWhiteSpace(c) && c is not ('_' or '-')));

    // A name may say that nothing is there, as the corner of a matrix does, or be a percentile such as 99%.
    private static bool HasValues(Row row) => row.Filled.Skip(row.Extent > 1 && row[0].IsMissing && row[0].Text.Length > 0 ? 1 : 0)
        .Any(cell => IsValue(cell) && !cell.Text.EndsWith('%') && !(cell.Text is "NA" or "na" or "timeout" && row.Extent > 1));

    /// <summary>Whether a row is a detail of the export, such as <c>Interval,60</c>, with the header of the table further down.</summary>
    private static bool IsDetail(List<Row> top, int index)
    {
        Row row = top[index];
        int header = top.FindIndex(index + 1, r => !HasValues(r) && r.Extent >= Math.Max(2, row.Extent));
        return row.Filled.Count() <= 2 && !IsValue(row.Filled.First()) && header > 0 && top.Skip(header)
            .FirstOrDefault(HasValues) is { } body
            && (IsValue(body[0]) || top[header].Extent > row.Extent);
    }

    [GeneratedRegex(
        @"^(?:[-+\u2212]?[.,]?[0-9][0-9.,'\u2019\s]*(?:[eE][-+]?[0-9]+)?\s*(?:[nu\u00b5\u03bcm]?s(?:ec)?|[kKMmh%])?(?:\s*\p{L}*/s)?"
        + @"|[0-9]{1,4}[-/.][0-9]{1,2}[-/.][0-9]{1,4}(?:[T ,].*)?|[0-9]{1,3}:[0-9]{2}.*"
        + @"|(?i:(?:\p{L}{3},? )?(?:[0-9]{1,2}[-/. ]+(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\p{L}*"
        + @"|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\p{L}* [0-9]{1,2})[-/., ]+[0-9]{2}.*|[-+]?inf(?:inity)?))$",
        RegexOptions.NonBacktracking)]
    private static partial Regex Value();

    [GeneratedRegex(@"^(?:\(.*\)|\[.*\]|(?:in )?(?:[nu\u00b5\u03bcm]?s(?:ec)?|(?:nano|micro|milli)?seconds|min|h|%|utc|[trq]ps|per \w+"
        + @"|\w* ?/ ?(?:s|sec|min|h)|hh:mm.*|yyyy.*|[mgt]i?b|[mg]b(?:it|ps)|(?:[$€£]|usd|eur|gbp|chf)(?: ?/ ?\w+)?))$",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex UnitName();

    [GeneratedRegex("[^\r\n]+", RegexOptions.NonBacktracking)]
    private static partial Regex Lines();

    [GeneratedRegex("\n#[0-9]", RegexOptions.NonBacktracking)]
    private static partial Regex NumberedRow();

    [GeneratedRegex("^(?:(?:grand )?totals?|sum|summe|gesamt|average|mean):?$", RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex TotalName();

    [GeneratedRegex(@"^#|^(?:\S{0,9}[^\s\p{L}0-9_]|\S{0,10} )?[0-9][0-9.,]*\S{0,3}$", RegexOptions.NonBacktracking)]
    private static partial Regex Spoilt();
}
