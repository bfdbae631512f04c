using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Machines;

/// <summary>A price list whose columns are found by name. Units, currency and period may stand in a cell or in its header. A column with
/// the index -1 is missing, and all its cells are empty. Every reader throws a <see cref="TableException"/> for a bad cell.</summary>
internal sealed partial class Sheet(Table table)
{
    private const double FigureMax = 1e17;
    private const double PriceMax = 1e12;

    private readonly HashSet<int> _used = [];
    private readonly Dictionary<int, NumberForm> _forms = [];
    private int? _currency;
    private int? _period;

    public IReadOnlyList<Row> Rows => table.Rows;

    /// <summary>The currency of all prices so far; null before the first.</summary>
    public string? Currency { get; set; }

    /// <summary>The names of the columns that nobody has asked for.</summary>
    public IEnumerable<string> Unused => Columns.Except(_used).Select(table.NameOf);

    private IEnumerable<int> Columns => Enumerable.Range(0, table.Header?.Extent ?? 0);

    /// <summary>The factor before a figure, such as the 2 of <c>2 x 960 GB</c>.</summary>
    public static int CountIn(Cell cell) => int.TryParse(Prefix().Match(cell.Text).Groups["count"].Value, out int count) ? count : 1;

    /// <summary>The column with the first of some names that the header has, apart from a unit of one kind.</summary>
    public int Find(ListUnits units, params string[] names) => Take(names, units.Without);

    /// <summary>The same, apart from a currency and a period. Those alone stand for <c>price</c>.</summary>
    public int FindPrice(params string[] names) => Take(names, words =>
        words is ["per"] or [] ? words : words.Where(word => word != "in" && !Money.IsOfPrice(word)).DefaultIfEmpty("price"));

    /// <summary>The same, for names that include their units and period.</summary>
    public int FindWhole(params string[] names) =>
        Take(names, words => words.Where(word => word != "price" && Money.CurrencyIn(word) is null));

    /// <summary>Returns a column that was found, and otherwise throws.</summary>
    public int Require(string example, int column) => column >= 0 ? column
        : throw new TableException(table.Start.Error($"the header has no column such as `{example}`; add one, or rename yours"));

    /// <summary>A figure that is not negative, without a leading factor or "up to"; null for an empty cell.</summary>
    public double? Figure(Row row, int column, ListUnits units)
    {
        if (row[column].IsMissing)
            return null;
        (double number, string unit) = Number(row, column, Bare, units.Example);
        double size = (unit.Length > 0 ? units.SizeOf(unit) : units.SizeIn(table.HeadingOf(column).Text)) ?? throw Bad(row, column,
            $"has {(unit.Length > 0 ? "an unknown" : "no")} unit; write for example `{units.Example}`, or name the unit in the header");
        return number * size <= FigureMax ? number * size : throw Bad(row, column, $"is too large; write for example `{units.Example}`");
    }

    /// <summary>Like <see cref="Figure"/>, but 0 counts as empty.</summary>
    public double? Positive(Row row, int column, ListUnits units) => Figure(row, column, units) is > 0 and double figure ? figure : null;

    /// <summary>A price in <see cref="Currency"/>, for whatever period; null for an empty cell.</summary>
    public double? Amount(Row row, int column)
    {
        if (row[column].IsMissing)
            return null;
        (double amount, string rest) = Number(row, column, Money.Bare, "0.25");
        if (rest.Length > 0 || amount > PriceMax)
            throw Bad(row, column, "is no price; write for example `0.25 USD/hour` or `180 EUR/month`");
        string stated = row[_currency ??= FindWhole("currency")].Text;
        string? code = stated.Length == 3 && stated.All(char.IsAsciiLetter) ? stated.ToUpperInvariant() : Money.CurrencyIn(stated);
        string? ofHeader = Money.CurrencyIn(table.HeadingOf(column).Text);
        // Many dollars share their sign.
        string cell = (code ?? ofHeader) is [_, _, 'D'] ? row[column].Text.Replace('$', ' ') : row[column].Text;
        string?[] named = [code, ofHeader, Money.CurrencyIn(cell)];
        if (named.All(currency => currency is null))
            throw Bad(row, column, "has no currency; name it in the cell, in the header, or in a column `currency`");
        Currency ??= named.First(currency => currency is not null);
        return named.OfType<string>().FirstOrDefault(currency => currency != Currency) is { } other
            ? throw Bad(row, column, $"is in {other}, but the list is in {Currency}; convert all prices to one currency") : amount;
    }

    /// <summary>A price per month; null for an empty cell.</summary>
    public double? Monthly(Row row, int column)
    {
        if (Amount(row, column) is not { } amount)
            return null;
        _period ??= FindWhole("per", "period", "billing", "unit");
        string[] texts = [row[column].Text, row[_period.Value].Text, table.HeadingOf(column).Text];
        return texts.SelectMany(Money.WordsOf).Select(Money.TimesAMonth).OfType<double>().Distinct().ToList() is [var times]
            ? amount * times
            : throw Bad(row, column, "needs one period; write `hour` or `month` in the cell, in the header, or in a column `per`");
    }

    /// <summary>The error of a cell. Its text comes before the predicate.</summary>
    public TableException Bad(Row row, int column, string predicate) =>
        new(row[column].Error($"{table.NameOf(column)}: {(row[column].Text.Length > 0 ? row[column].Shown : "the cell")} {predicate}"));

    private static Cell Bare(Cell cell) => cell with { Text = Prefix().Replace(cell.Text, "", 1) };

    [GeneratedRegex(@"^(?i:up to\s*)?(?:(?<count>[1-9][0-9]?)\s*[xX×*]\s*)?", RegexOptions.NonBacktracking)]
    private static partial Regex Prefix();

    private int Take(string[] names, Func<string[], IEnumerable<string>> nameOf)
    {
        string[] headers = [.. Columns.Select(column => string.Join(' ', nameOf(Money.WordsOf(table.HeadingOf(column).Text))))];
        int found = names.Select(name => Array.IndexOf(headers, name)).FirstOrDefault(column => column >= 0, -1);
        _used.Add(found);
        return found;
    }

    private (double Number, string Unit) Number(Row row, int column, Func<Cell, Cell> bare, string example)
    {
        if (!_forms.TryGetValue(column, out NumberForm? form))
            _forms[column] = form = NumberForm.Of(table, table.Column(column).Select(bare), stated: null);
        if (form.Doubt is { } doubt)
            throw new TableException(doubt.Error($"{table.NameOf(column)}: {form.Readings}; write it without a thousands separator"));
        return form.TryRead(bare(row[column]), out double number, out string unit) && number >= 0 ? (number, unit)
            : throw Bad(row, column, $"is no number from 0 up; write for example `{example}`");
    }
}
