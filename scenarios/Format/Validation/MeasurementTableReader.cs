using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Validation;

/// <summary>Reads one table of measurements. The first line names the columns.</summary>
internal sealed class MeasurementTableReader
{
    private static readonly IReadOnlyList<(string Word, RowUse Use)> Uses = [("fitted", RowUse.Fitted), ("held-out", RowUse.HeldOut),
        ("compared", RowUse.Compared)];

    private static readonly IReadOnlyList<(string Sign, string Name)> Separators = [(";", "semicolons"), ("\t", "tabs"), ("|", "bars")];

    private readonly string _file;
    private readonly IReadOnlyList<MeasurementCell> _head;
    private readonly List<ScenarioError> _errors;
    private readonly HashSet<string> _ids = new(StringComparer.Ordinal);

    private MeasurementTableReader(string file, IReadOnlyList<MeasurementCell> head, List<ScenarioError> errors) =>
        (_file, _head, _errors) = (file, head, errors);

    /// <summary>Reads the rows. Rows with errors are left out.</summary>
    public static IReadOnlyList<MeasurementRow> Read(string file, string text, List<ScenarioError> errors)
    {
        List<IReadOnlyList<MeasurementCell>> lines = [.. MeasurementCell.Rows(text)];
        if (lines.Count < 2)
        {
            errors.Add(new ScenarioError(file, 1, 1, "",
                "the table has no rows; write a first line with the names of the columns " +
                $"({NearestName.List(MeasurementColumns.Required)}) and a line for each measurement"));
            return [];
        }
        var reader = new MeasurementTableReader(file, lines[0], errors);
        if (!reader.HeadIsSound())
            return [];
        return [.. lines.Skip(1).Select(reader.Row).OfType<MeasurementRow>()];
    }

    private bool HeadIsSound()
    {
        int before = _errors.Count;
        if (_head is [{ Text: var line } only]
            && Separators.FirstOrDefault(s => line.Contains(s.Sign, StringComparison.Ordinal)) is { Name: { } separator })
        {
            Add(only, "", $"the columns are separated by {separator}; use commas, and quote cells that contain one");
            return false;
        }
        HashSet<string> seen = new(StringComparer.Ordinal);
        List<string> hints = [];
        foreach (MeasurementCell cell in _head)
        {
            if (cell.Error is not null)
            {
                Add(cell, "", cell.Error);
                return false;
            }
            if (cell.Text.Length == 0)
                Add(cell, "", "the column has no name; name it or remove its comma");
            else if (!MeasurementColumns.All.Contains(cell.Text))
            {
                hints.Add(NearestName.Hint(cell.Text, MeasurementColumns.All));
                Add(cell, cell.Text, $"`{Yaml.ScalarNode.Shorten(cell.Text)}` is not a column of measurements{hints[^1]} (columns: " +
                    $"{NearestName.List(MeasurementColumns.All)})");
            }
            else if (!seen.Add(cell.Text))
                Add(cell, cell.Text, "the column appears twice; remove one of them");
        }
        // Do not report a misspelt column a second time as missing.
        foreach (string missing in MeasurementColumns.Required.Where(c => !seen.Contains(c)
            && !hints.Exists(h => h.Contains($"`{c}`", StringComparison.Ordinal))))
            Add(_head[0], missing, $"the column `{missing}` is missing; name it in the first line and fill it in each row");
        return _errors.Count == before;
    }

    private MeasurementRow? Row(IReadOnlyList<MeasurementCell> cells)
    {
        int before = _errors.Count;
        if (cells.FirstOrDefault(c => c.Error is not null) is { Error: { } quotes } wrong)
        {
            Add(wrong, "", quotes);
            return null;
        }
        if (cells.Count != _head.Count)
        {
            Add(cells[0], "", $"the row has {Counted.Of(cells.Count, "cell")} and the first line names " +
                $"{Counted.Of(_head.Count, "column")}; quote a cell that holds commas");
            return null;
        }
        MeasurementCell Cell(string column) => cells[Index(column)];
        string Optional(string column) => Index(column) < 0 ? "" : Cell(column).Text;
        MeasurementCell id = Cell(MeasurementColumns.Row), scenario = Cell(MeasurementColumns.Scenario),
            source = Cell(MeasurementColumns.Source);
        CheckNames(id, scenario, source);
        RowUse use = Use(Cell(MeasurementColumns.Use));
        double? readingError = Index(MeasurementColumns.ReadingError) < 0 ? null : Share(Cell(MeasurementColumns.ReadingError));
        (double measured, MetricUnit unit) = Figure(Cell(MeasurementColumns.Metric), Cell(MeasurementColumns.Measured),
            Cell(MeasurementColumns.Unit),
            scenario.Text == MeasurementRow.Elections);
        double? Further(string column) => _errors.Count > before || Optional(column).Length == 0 ? null
            : Figure(Cell(MeasurementColumns.Metric), Cell(column), Cell(MeasurementColumns.Unit),
                scenario.Text == MeasurementRow.Elections, column).Measured;
        double? projected = Further(MeasurementColumns.Projected), repeated = Further(MeasurementColumns.Repeated);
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
            Use = use,
            ReadingError = readingError,
            Source = source.Text,
            Note = Optional(MeasurementColumns.Note),
        };
        int set = Index(MeasurementColumns.Set) < 0 ? scenario.Column : Cell(MeasurementColumns.Set).Column;
        return new MeasurementRow(row, _file, id.Line, scenario.Column, set);
    }

    private void CheckNames(MeasurementCell id, MeasurementCell scenario, MeasurementCell source)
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

    private int Index(string column)
    {
        for (int i = 0; i < _head.Count; i++)
        {
            if (_head[i].Text == column)
                return i;
        }
        return -1;
    }

    private RowUse Use(MeasurementCell cell)
    {
        foreach ((string word, RowUse use) in Uses)
        {
            if (word == cell.Text)
                return use;
        }
        Add(cell, MeasurementColumns.Use, $"`{Yaml.ScalarNode.Shorten(cell.Text)}` was found where one of " +
            $"{NearestName.List(Uses.Select(u => u.Word))} was expected{NearestName.Hint(cell.Text, Uses.Select(u => u.Word))}");
        return default;
    }

    private double? Share(MeasurementCell cell)
    {
        if (cell.Text.Length == 0)
            return null;
        if (MetricFigure.Read(MetricUnit.Ratio, cell.Text, out double share) is { } error)
            Add(cell, MeasurementColumns.ReadingError, $"{error}; write the relative error of the reading, such as `0.5%`");
        else if (share >= 1)
            Add(cell, MeasurementColumns.ReadingError,
                $"a reading error of {cell.Text} is useless; a share below 100% was expected, such as `0.5%`");
        return share;
    }

    private (double Measured, MetricUnit Unit) Figure(MeasurementCell metric, MeasurementCell measured, MeasurementCell unit,
        bool isOfElections, string column = MeasurementColumns.Measured)
    {
        if (MeasurementUnits.Of(metric.Text, isOfElections, out string? unknown) is not { } kind)
        {
            Add(metric, MeasurementColumns.Metric, unknown!);
            return default;
        }
        bool isNumber = double.TryParse(measured.Text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double plain)
            && double.IsFinite(plain);
        if (!isNumber || plain <= 0)
        {
            Add(measured, column,
                $"`{Yaml.ScalarNode.Shorten(measured.Text)}` was found where a plain number above 0 was expected, " +
                $"such as `583` or `1.6`; write the unit in the column `{MeasurementColumns.Unit}`");
            return default;
        }
        if (MeasurementUnits.Read(kind, measured.Text, unit.Text, out double value) is { } error)
        {
            Add(unit, MeasurementColumns.Unit, $"`{Yaml.ScalarNode.Shorten(unit.Text)}` does not fit `{metric.Text}`: {error}");
            return default;
        }
        return (value, kind);
    }

    private void Add(MeasurementCell cell, string column, string message) =>
        _errors.Add(new ScenarioError(_file, cell.Line, cell.Column, column, message));
}
