using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Machines;

/// <summary>A price list whose columns are found by name. A column with the index -1 is missing, and all its cells are empty.</summary>
internal sealed partial class Sheet(Table table)
{
    private const int NamesShown = 30;

    private readonly HashSet<int> _used = [];
    private readonly Dictionary<int, NumberForm> _forms = [];
    private readonly Dictionary<int, string> _statedUnits = [];
    private readonly Dictionary<(int Column, ListUnits Units), (string Name, double? Size)> _headers = [];

    public IReadOnlyList<Row> Rows => table.Rows;

    /// <summary>The indexes of its columns.</summary>
    public IEnumerable<int> Columns => Enumerable.Range(0, table.Header?.Extent ?? 0);

    /// <summary>The columns that nobody has asked for.</summary>
    public IEnumerable<int> Unused => Columns.Except(_used);

    /// <summary>What was left out or assumed so far.</summary>
    public ListNotes Notes { get; } = new(table.LeftOut);

    /// <summary>The name of a column for messages.</summary>
    public string NameOf(int column) => table.NameOf(column);

    /// <summary>The names of some columns for messages.</summary>
    public string Names(IEnumerable<int> columns) => ListNotes.Some([.. columns.Select(column => $"`{NameOf(column)}`")], NamesShown);

    /// <summary>The header of a column with its unit; only the unit if the user stated one.</summary>
    public string HeaderOf(int column) => _statedUnits.GetValueOrDefault(column) ?? table.HeadingOf(column).Text;

    /// <summary>The size of the unit that the header of a column names; null if it names none.</summary>
    public double? UnitOf(int column, ListUnits units) => Split(column, units).Size;

    /// <summary>The column that the user means by a text, whatever its letter case and punctuation; -1 if there is none.</summary>
    public int IndexOf(string header) => table.IndexOf(header) is >= 0 and int exact ? exact
        : Columns.FirstOrDefault(column => ListUnits.Plain(table.HeadingOf(column).Text) == ListUnits.Plain(header), -1);

    /// <summary>The unused columns that have one of some names, apart from a unit, in the order of the names.</summary>
    /// <param name="units">The units that may follow a name.</param>
    /// <param name="names">The names, separated by commas.</param>
    public IEnumerable<int> Named(ListUnits units, string names) =>
        names.Split(',').Select(ListUnits.Plain).SelectMany(name => Unused.Where(column => Split(column, units).Name == name));

    /// <summary>Marks the first of some columns as used, and returns it; -1 if there is none.</summary>
    public int Use(IEnumerable<int> columns)
    {
        int first = columns.FirstOrDefault(-1);
        _used.Add(first);
        return first;
    }

    /// <summary>Takes a unit from the user in place of what the header of a column says.</summary>
    public void StateUnit(int column, string unit)
    {
        _statedUnits[column] = unit;
        _headers.Clear();
    }

    /// <summary>Whether a cell of a column has a digit.</summary>
    public bool HasFigures(int column) => Rows.Any(row => row[column].Text.Any(char.IsAsciiDigit));

    /// <summary>The value of a number in a cell. The other numbers of its column decide what <c>1,250</c> means.</summary>
    /// <param name="row">The row of the cell.</param>
    /// <param name="column">Its column.</param>
    /// <param name="digits">The number as it is written.</param>
    /// <param name="isCoarse">Whether three digits after a mark are thousands unless other numbers prove the opposite.</param>
    /// <exception cref="TableException">It is no number, or can be read in two ways.</exception>
    public double Number(Row row, int column, string digits, bool isCoarse)
    {
        // Most numbers can be read in only one way, which is much quicker.
        if (digits is not [.., '.', _, _, _]
            && double.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double plain))
            return plain;
        if (Numeral.Of(digits) is not { } numeral || !double.IsFinite(numeral.Value('.')))
            throw Bad(row, column, $"has `{digits}`, which is no number; write it without thousands separators");
        if (numeral.OpenMark is not { } mark)
            return numeral.Value('.');
        NumberForm form = FormOf(column);
        if (form.Doubt is null || isCoarse)
            return numeral.Value(form.Doubt is null ? form.DecimalMark : Numeral.Other(mark));
        throw Bad(row, column, $"may be {numeral.Plain(mark)} or {numeral.Plain(Numeral.Other(mark))}; "
            + "write it without a thousands separator");
    }

    /// <summary>The error of the whole list.</summary>
    public TableError Error(string message) => table.Start.Error(message);

    /// <summary>The error of a cell. Its text comes before the predicate.</summary>
    public TableException Bad(Row row, int column, string predicate) => new(row[column].Error($"{Place(row, column)} {predicate}"));

    /// <summary>Notes how a cell was read, together with other cells of the same topic.</summary>
    public void Note(string topic, Row row, int column) => Notes.Add(topic, $"line {row.Line}, {Place(row, column)}");

    /// <summary>Reads each of some rows. A row with a bad cell is left out with a note.</summary>
    public void ReadEach(IEnumerable<Row> rows, Action<Row> read)
    {
        foreach (Row row in rows)
        {
            try
            {
                read(row);
            }
            catch (TableException problem)
            {
                Notes.LeaveOut(problem.Errors[0]);
            }
        }
    }

    /// <summary>Numbers, but not factors or parts of names.</summary>
    [GeneratedRegex(@"(?<![\p{L}0-9.,])(?>" + Phrase.Digits + @")(?!\s*[x×*])", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Numbers();

    private string Place(Row row, int column) =>
        $"{NameOf(column)}: {(row[column].Text.Length > 0 ? row[column].Shown : "the empty cell")}";

    private (string Name, double? Size) Split(int column, ListUnits units) =>
        _headers.TryGetValue((column, units), out (string, double?) known) ? known
            : _headers[(column, units)] = units.Split(HeaderOf(column));

    private NumberForm FormOf(int column)
    {
        IEnumerable<Cell> numbers = Rows.Select(row => row[column]).Where(cell => cell.Text.Length <= Phrase.LengthMax)
            .DistinctBy(cell => cell.Text).Take(MachineSelection.RowsMax)
            .SelectMany(cell => Numbers().Matches(cell.Text).Select(number => cell with { Text = number.Value }));
        return _forms.TryGetValue(column, out NumberForm? form) ? form : _forms[column] = NumberForm.Of(table, numbers, stated: null);
    }
}
