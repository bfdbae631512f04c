using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Traces;

/// <summary>The lines of one series of a trace, oldest first. A line describes the interval until the next one.</summary>
internal sealed class LoadLines
{
    private const long Second = TimeSpan.TicksPerSecond;
    private const double RateMax = 1e9;

    private Line[] _lines;

    /// <summary>Reads the cells of a series.</summary>
    /// <param name="rows">Its rows, with their times in ticks.</param>
    /// <param name="column">Its column.</param>
    /// <param name="form">The form of its numbers.</param>
    /// <param name="times">The times of the table.</param>
    /// <param name="areBlocks">Whether the rows are <see cref="Blocks"/>. Their counts become a counter.</param>
    /// <exception cref="TableException">A cell is no load, or the times are out of order.</exception>
    public LoadLines(IReadOnlyList<(Row Row, long Time)> rows, int column, NumberForm form, TraceTimes times, bool areBlocks)
    {
        (Column, _lines) = (column, new Line[rows.Count]);
        List<TableError> errors = [];
        for (int i = 0; i < rows.Count && errors.Count < TableException.ErrorsMax; i++)
        {
            Cell cell = rows[i].Row[column];
            Amount? amount = form.TryRead(cell, out double load, out string unit) ? Amount.Of(unit) : null;
            if (amount is null && !cell.IsMissing)
                errors.Add(cell.Error($"{cell.Shown} was found where a number was expected, such as 250"));
            else if (load < 0)
                errors.Add(OutOfRange(cell));
            _lines[i] = new Line(rows[i].Row, rows[i].Time, load * amount?.Factor);
            HasRateUnits |= amount is { IsRate: true };
        }
        TableException.ThrowIfAny(errors.Count == rows.Count ? errors[..1] : errors);
        if (areBlocks)
            _lines = [.. RunningTotals()];
        Sort(times);
    }

    /// <summary>The column of the loads.</summary>
    public int Column { get; }

    /// <summary>Whether cells have units such as <c>req/s</c>.</summary>
    public bool HasRateUnits { get; }

    /// <summary>The values that are not missing.</summary>
    public IReadOnlyList<double> Values => [.. _lines.Select(line => line.Load).OfType<double>()];

    /// <summary>The times of the first and the last line, in ticks.</summary>
    public (long First, long Last) Range => (_lines[0].Time, _lines[^1].Time);

    /// <summary>The ticks between each line and the next.</summary>
    public IEnumerable<long> Distances => _lines.Zip(_lines.Skip(1), (a, b) => b.Time - a.Time);

    /// <summary>Leaves out the lines before the first value and after the last, when the node of the series did not exist.</summary>
    public void Trim() =>
        _lines = _lines[Array.FindIndex(_lines, l => l.Load is not null)..(Array.FindLastIndex(_lines, l => l.Load is not null) + 1)];

    /// <summary>Gives each line of a counter the count until the next. A counter that falls has started again at 0.</summary>
    public void TakeDifferences()
    {
        Line[] read = [.. _lines.Where(l => l.Load is not null)];
        _lines = [.. read.Zip(read.Skip(1), (a, b) => a with { Load = b.Load < a.Load ? b.Load : b.Load - a.Load }),
            read[^1] with { Load = null }];
    }

    /// <summary>Adds the interval of each line to a list. The last has the usual length. A longer distance is a gap without load, except
    /// for a counter, which has counted meanwhile and ends with its last line.</summary>
    /// <returns>How many intervals have no load, and the line of the first.</returns>
    /// <exception cref="TableException">A rate is too high.</exception>
    public (long Missing, int First) AddTo(List<LoadInterval> intervals, long usual, LoadValues kind)
    {
        bool isCounter = kind == LoadValues.Counter;
        (long missing, int first) = (0, int.MaxValue);
        for (int i = 0; i < _lines.Length - (isCounter ? 1 : 0); i++)
        {
            Line line = _lines[i];
            long distance = i + 1 < _lines.Length ? _lines[i + 1].Time - line.Time : usual;
            bool isGap = !isCounter && distance > usual * 3 / 2;
            missing += (isGap ? (distance - (usual / 2)) / usual : 0) + (line.Load is null ? 1 : 0);
            first = isGap || line.Load is null ? Math.Min(first, line.Row.Line) : first;
            long length = isGap ? usual : distance;
            double load = line.Load ?? 0, rate = kind == LoadValues.Rates ? load : load * Second / length;
            if (rate is not <= RateMax)
                throw new TableException(OutOfRange(line.Row[Column]));
            intervals.Add(new LoadInterval(line.Time, length, rate));
        }
        return (missing, first);
    }

    private static TableError OutOfRange(Cell cell) => cell.Error($"the load is {cell.Text}; it must be from 0 to 1000000000");

    /// <summary>The transactions up to each time. Fast ledgers have several blocks in one second.</summary>
    private IEnumerable<Line> RunningTotals()
    {
        double total = 0;
        foreach (IGrouping<long, Line> blocks in _lines.GroupBy(line => line.Time).OrderBy(blocks => blocks.Key))
        {
            total += blocks.Sum(block => block.Load ?? 0);
            yield return blocks.First() with { Load = total };
        }
    }

    private void Sort(TraceTimes times)
    {
        // Only full dates and Unix times are certain enough to be sorted.
        if (_lines[0].Time >= 1e8 * Second)
            _lines = [.. _lines.OrderBy(line => line.Time)];
        else if (Distances.Count(distance => distance < 0) * 2 > _lines.Length - 1)
            Array.Reverse(_lines);
        TableException.ThrowIfAny([.. _lines.Skip(1).Where((line, before) => line.Time <= _lines[before].Time).Take(1)
            .Select(line => times.Of(line.Row)).Select(cell => cell.Error(
                $"{cell.Shown} is out of order, or the time of two lines; sort the lines by time, and add up those of one time"))]);
    }

    private readonly record struct Line(Row Row, long Time, double? Load);
}
