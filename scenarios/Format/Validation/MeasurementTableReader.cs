using Aurigraph.Experiment;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Validation;

/// <summary>Reads one table of measurements. Its header names the columns.</summary>
internal sealed class MeasurementTableReader
{
    private const int RowsMax = 100_000;

    private static readonly IReadOnlyList<(string Word, RowUse Use)> Uses = [("fitted", RowUse.Fitted), ("held-out", RowUse.HeldOut),
        ("compared", RowUse.Compared)];

    private readonly string _file;
    private readonly Table _table;
    private readonly Dictionary<string, int> _columns;
    private readonly NumberForm _numbers;
    private readonly List<ScenarioError> _errors;
    private readonly HashSet<string> _ids = new(StringComparer.Ordinal);

    private MeasurementTableReader(string file, Table table, List<ScenarioError> errors)
    {
        (_file, _table, _errors) = (file, table, errors);
        _columns = MeasurementColumns.All.ToDictionary(name => name, table.IndexOf, StringComparer.Ordinal);
        _numbers = NumberForm.OfMixed(table, MeasurementColumns.Numbers.SelectMany(name => table.Column(Index(name))));
    }

    /// <summary>Reads the rows. Rows with errors are left out.</summary>
    public static IReadOnlyList<MeasurementRow> Read(string file, string text, List<ScenarioError> errors)
    {
        try
        {
            var table = Table.Read(text, MeasurementColumns.All);
            if (table.Rows.Count is 0 or > RowsMax)
                throw new TableException(table.Start.Error(table.Rows.Count > 0
                    ? $"the table has {table.Rows.Count} rows; at most {RowsMax} are allowed: split it"
                    : "the table has no rows; write a first line with the names of the columns " +
                        $"({NearestName.List(MeasurementColumns.Required)}) and a line for each measurement"));
            var reader = new MeasurementTableReader(file, table, errors);
            int errorsMax = errors.Count + ScenarioErrors.Limit;
            return reader.HeadIsSound()
                ? [.. table.Rows.TakeWhile(_ => errors.Count < errorsMax).Select(reader.Row).OfType<MeasurementRow>()] : [];
        }
        catch (TableException problem)
        {
            errors.AddRange(problem.Errors.Select(e => new ScenarioError(file, e.Line, e.Column, "", e.Message)));
            return [];
        }
    }

    /// <summary>Other columns are the user's own, unless they look like a misspelt one that is missing.</summary>
    private bool HeadIsSound()
    {
        int before = _errors.Count;
        List<string> missing = [.. MeasurementColumns.All.Where(name => Index(name) < 0)];
        foreach ((int index, Cell cell) in _table.Header!.Cells.Index()
            .Where(c => c.Item.Text.Length > 0 && !_columns.ContainsValue(c.Index)))
        {
            string hint = NearestName.Hint(cell.Text, missing);
            if (MeasurementColumns.All.Any(name => TableHead.IsSame(name, cell.Text)))
                Add(cell, cell.Text, "the column appears twice; remove one of them");
            else if (missing.RemoveAll(name => hint.Contains($"`{name}`", StringComparison.Ordinal)) > 0)
                Add(cell, _table.NameOf(index),
                    $"{cell.Shown} is not a column of measurements{hint} (columns: {NearestName.List(MeasurementColumns.All)})");
        }
        foreach (string name in missing.Intersect(MeasurementColumns.Required))
            Add(_table.Start, name, $"the column `{name}` is missing; name it in the first line and fill it in each row");
        if (_numbers.Doubt is { } doubt)
            Add(doubt, "", $"{_numbers.Readings}; write it without a thousands separator, or with more or fewer than three decimals");
        return _errors.Count == before;
    }

    private MeasurementRow? Row(Row cells)
    {
        int before = _errors.Count;
        if (cells.Cells.Count <= MeasurementColumns.Required.Max(Index))
        {
            Add(cells[0], "", $"the row has {Counted.Of(cells.Cells.Count, "cell")} and the first line names " +
                $"{Counted.Of(_table.Width, "column")}; write a separator for each empty cell");
            return null;
        }
        Cell Cell(string column) => cells[Index(column)];
        string Optional(string column) => Cell(column).Text;
        Cell id = Cell(MeasurementColumns.Row), scenario = Cell(MeasurementColumns.Scenario),
            source = Cell(MeasurementColumns.Source);
        CheckNames(id, scenario, source);
        RowUse use = Use(Cell(MeasurementColumns.Use));
        double? readingError = Index(MeasurementColumns.ReadingError) < 0 ? null : Share(Cell(MeasurementColumns.ReadingError));
        double? OptionalPart(string column, string what) => Index(column) < 0 ? null : Part(Cell(column), column, what);
        double? work = OptionalPart(MeasurementColumns.Work, "share of finality");
        double? busiest = OptionalPart(MeasurementColumns.Busiest, "utilisation");
        (double measured, MetricUnit unit) = Figure(Cell(MeasurementColumns.Metric), Cell(MeasurementColumns.Measured),
            Cell(MeasurementColumns.Unit),
            scenario.Text == MeasurementRow.Elections);
        double? Further(string column) => _errors.Count > before || Optional(column).Length == 0 ? null
            : Figure(Cell(MeasurementColumns.Metric), Cell(column), Cell(MeasurementColumns.Unit),
                scenario.Text == MeasurementRow.Elections, column).Measured;
        double? projected = Further(MeasurementColumns.Projected), repeated = Further(MeasurementColumns.Repeated);
        double? corrected = Further(MeasurementColumns.Corrected);
        if (_errors.Count > before)
            return null;
        var row = new MeasuredRow
        {
            Table = Path.GetFileNameWithoutExtension(_file),
            Id = id.Text,
            Scenario = scenario.Text,
            Set = [.. Optional(MeasurementColumns.Set).Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)],
            Metric = Cell(MeasurementColumns.Metric).Text,
            Unit = MeasurementUnits.Symbol(unit),
            Measured = measured,
            IsDrawn = Index(MeasurementColumns.Projected) >= 0,
            Projected = projected,
            Repeated = repeated,
            Corrected = corrected,
            WorkShare = work,
            Busiest = busiest,
            Protocol = Optional(MeasurementColumns.Protocol) is { Length: > 0 } protocol ? protocol : null,
            Limit = Optional(MeasurementColumns.Limit) is { Length: > 0 } limit ? limit : null,
            Use = use,
            ReadingError = readingError,
            Source = source.Text,
            Note = Optional(MeasurementColumns.Note),
        };
        int set = Index(MeasurementColumns.Set) < 0 ? scenario.Column : Cell(MeasurementColumns.Set).Column;
        return new MeasurementRow(row, _file, id.Line, scenario.Column, set);
    }

    private void CheckNames(Cell id, Cell scenario, Cell source)
    {
        if (id.Text.Length == 0)
            Add(id, MeasurementColumns.Row, "the row has no name; give it a unique one, such as `three-servers`");
        else if (!_ids.Add(id.Text))
            Add(id, MeasurementColumns.Row, $"`{id.Text}` is the name of another row; names must be unique");
        if (scenario.Text.Length == 0)
            Add(scenario, MeasurementColumns.Scenario,
                "the row has no scenario; write a path relative to the folder of this file, " +
                $"or `{MeasurementRow.Elections}` for the election study");
        if (source.Text.Length == 0)
            Add(source, MeasurementColumns.Source, "the row has no source; state where the measurement was published");
    }

    private int Index(string column) => _columns[column];

    private RowUse Use(Cell cell)
    {
        foreach ((string word, RowUse use) in Uses)
        {
            if (TableHead.IsSame(word, cell.Text))
                return use;
        }
        Add(cell, MeasurementColumns.Use, $"`{Yaml.ScalarNode.Shorten(cell.Text)}` was found where one of " +
            $"{NearestName.List(Uses.Select(u => u.Word))} was expected{NearestName.Hint(cell.Text, Uses.Select(u => u.Word))}");
        return default;
    }

    private double? Part(Cell cell, string column, string what)
    {
        if (cell.Text.Length == 0)
            return null;
        if (MetricFigure.Read(MetricUnit.Ratio, _numbers.Plain(cell), out double share) is not null || share is <= 0 or > 1)
            Add(cell, column, $"`{cell.Text}` is no {what}; write one above 0 and at most 1, or nothing");
        return share;
    }

    private double? Share(Cell cell)
    {
        if (cell.Text.Length == 0)
            return null;
        if (MetricFigure.Read(MetricUnit.Ratio, _numbers.Plain(cell), out double share) is { } error)
            Add(cell, MeasurementColumns.ReadingError, $"{error}; write the relative error of the reading, such as `0.5%`");
        else if (share >= 1)
            Add(cell, MeasurementColumns.ReadingError,
                $"a reading error of {cell.Text} is useless; a share below 100% was expected, such as `0.5%`");
        return share;
    }

    private (double Measured, MetricUnit Unit) Figure(Cell metric, Cell measured, Cell unit,
        bool isOfElections, string column = MeasurementColumns.Measured)
    {
        if (MeasurementUnits.Of(metric.Text, isOfElections, out string? unknown) is not { } kind)
        {
            Add(metric, MeasurementColumns.Metric, unknown!);
            return default;
        }
        if (!_numbers.TryRead(measured, out double plain, out string own) || plain <= 0 || (own.Length > 0 && own != unit.Text))
        {
            Add(measured, column,
                $"`{Yaml.ScalarNode.Shorten(measured.Text)}` was found where a plain number above 0 was expected, " +
                $"such as `583` or `1.6`; write the unit in the column `{MeasurementColumns.Unit}`");
            return default;
        }
        if (MeasurementUnits.Read(kind, _numbers.Plain(measured)[..^own.Length], unit.Text, out double value) is { } error)
        {
            Add(unit, MeasurementColumns.Unit, $"`{Yaml.ScalarNode.Shorten(unit.Text)}` does not fit `{metric.Text}`: {error}");
            return default;
        }
        return (value, kind);
    }

    private void Add(Cell cell, string column, string message) =>
        _errors.Add(new ScenarioError(_file, cell.Line, cell.Column, column, message));
}
