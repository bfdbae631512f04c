using System.Globalization;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Traces;

/// <summary>Finds the times of a trace and reads them: dates, times of day, Unix times, day numbers of spreadsheets, and times since the
/// start. The form is that of the whole column, never of a single cell.</summary>
internal sealed class TraceTimes
{
    private const decimal Day = 86_400;

    private static readonly Dictionary<string, decimal> SecondsPerUnit = new (decimal Seconds, string Names)[]
    {
        (1e-9m, "ns nanoseconds"), (1e-6m, "us \u00b5s \u03bcs microseconds"), (1e-3m, "ms msec millis milliseconds"),
        (1, "s sec secs second seconds"), (60, "m min mins minute minutes"), (3600, "h hour hours"), (Day, "day days"),
    }.SelectMany(unit => unit.Names.Split(' ').Select(name => (name, unit.Seconds))).ToDictionary(StringComparer.Ordinal);

    private static readonly string[] TimeWords = ["time", "timestamp", "datetime", "date", "ts", "t", "elapsed", "epoch", "unix", "offset"];

    private static readonly string[] OtherWords = ["response", "latency", "avg", "average", "mean", "median", "max", "cpu", "per"];

    private readonly Table _table;
    private readonly TableSource _source;
    private readonly int _column;
    private readonly int _dates;
    private readonly int[] _dated;

    /// <summary>Finds the column, or the two columns of date and time.</summary>
    public TraceTimes(Table table, TableSource source)
    {
        (_table, _source) = (table, source);
        int[] columns = [.. Enumerable.Range(0, table.Width).Where(i => i != source.StatedColumn(table))];
        Row first = table.Rows[0];
        // Exports repeat the bounds of their query in every row, and may give the bounds of each window beside its time.
        _dated = [.. columns.Where(i => IsDate(first[i].Text)).OrderByDescending(Varies)
            .ThenByDescending(i => table.HeadingOf(i).Words is ["time" or "timestamp"])];
        int date = _dated.FirstOrDefault(-1);
        int clock = columns.FirstOrDefault(i => ClockTimes.IsTimeOfDay(first[i].Text), -1);
        _dates = date >= 0 && clock >= 0 && !first[date].Text.Contains(':', StringComparison.Ordinal) ? date : -1;
        _column = _dates >= 0 || (date < 0 && clock >= 0) ? clock : date >= 0 ? date : columns.MaxBy(Likeness);
    }

    /// <summary>Whether a column has times.</summary>
    public bool Uses(int column) => column == _column || _dated.Contains(column);

    /// <summary>The cell with the time of a row.</summary>
    public Cell Of(Row row) => _dates < 0 ? row[_column] : row[_dates] with { Text = $"{row[_dates].Text} {row[_column].Text}" };

    /// <summary>Whether the header says that the times count seconds.</summary>
    public bool AreSeconds => _table.HeadingOf(_column).Words is ["second"];

    /// <summary>The time of each row in ticks of 100 ns. Only differences have a meaning.</summary>
    /// <param name="isDayFirst">The order of dates, if the user stated it.</param>
    /// <exception cref="TableException">A cell is no time of the form that the first has.</exception>
    public long[] Read(bool? isDayFirst)
    {
        Cell[] cells = [.. _table.Rows.Select(Of)];
        long?[] times = IsDate(cells[0].Text) ? Dates(cells, isDayFirst) : ClockTimes.IsTimeOfDay(cells[0].Text) ? TimesOfDay(cells)
            : Numbers(cells);
        TableException.ThrowIfAny([.. cells.Where((_, i) => times[i] is null).Take(times[0] is null ? 1 : TableException.ErrorsMax)
            .Select(cell => cell.Error($"{cell.Shown} was found where a time was expected, such as "
                + (times[0] is null ? "`2031-05-06T07:08:00Z`, a Unix time, or the seconds since the start"
                    : $"the first, {cells[0].Shown}")))]);
        return [.. times.Select(time => time!.Value)];
    }

    private static bool IsDate(string text) => (ClockTimes.Date(text, true) ?? ClockTimes.Date(text, false)) is not null;

    private bool Varies(int column) => _table.Rows.Any(row => row[column].Text != _table.Rows[0][column].Text);

    private int Likeness(int column)
    {
        Heading heading = _table.HeadingOf(column);
        double[] values = [.. _table.Rows.Take(20).Select(row => Numeral.Of(row[column].Text)?.Value('.') ?? double.NaN)];
        bool isOrdered = values.Zip(values.Skip(1)).All(v => v.First < v.Second) || values.Zip(values.Skip(1)).All(v => v.First > v.Second);
        bool isNamed = !heading.Has(OtherWords) && !LoadColumn.IsNamed(heading)
            && (heading.Has(TimeWords) || UnitWord.In(heading, SecondsPerUnit.ContainsKey) is { IsUsed: true });
        return _table.Header is null ? 0 : (isNamed ? 4 : LoadColumn.IsNamed(heading) ? -4 : 0) + (isNamed && isOrdered ? 2 : 0)
            + (values[0] is > 1e9 and < 4e9 or > 1e12 and < 4e12 ? 1 : 0) - (heading.Words.Count == 0 ? 1 : 0);
    }

    private long?[] Dates(Cell[] cells, bool? isDayFirst)
    {
        long?[] Read(bool dayFirst) => [.. cells.Select(cell => ClockTimes.Date(cell.Text, dayFirst))];
        if (isDayFirst is not null || !ClockTimes.HasOpenOrder(cells[0].Text))
            return Read(isDayFirst ?? true);
        (long?[] byDay, long?[] byMonth) = (Read(true), Read(false));
        if (byDay.Contains(null) || byMonth.Contains(null))
            return byDay.Count(time => time is null) <= byMonth.Count(time => time is null) ? byDay : byMonth;
        // Lines that are less than a day apart would have gaps of a month in the wrong order.
        (long? days, long? months) = (byDay.Max() - byDay.Min(), byMonth.Max() - byMonth.Min());
        _source.Doubt(days != months && Math.Min(days!.Value, months!.Value) / (cells.Length - 1) >= TimeSpan.TicksPerDay,
            $"dates such as {cells[0].Shown} may have the day or the month first; "
                + $"the {(days <= months ? "day" : "month")} is taken to be first",
            days <= months ? "dates: day-first" : "dates: month-first");
        return days <= months ? byDay : byMonth;
    }

    /// <summary>A clock begins again at midnight, so each time is taken to be the one closest to the time before.</summary>
    private long?[] TimesOfDay(Cell[] cells)
    {
        Heading heading = _table.HeadingOf(_column);
        bool isMinutes = cells.All(cell => ClockTimes.HasTwoParts(cell.Text))
            && (cells.Any(cell => ClockTimes.IsMinutes(cell.Text)) || (heading.Has("elapsed", "ss") && !heading.Has("hh")));
        long round = isMinutes ? TimeSpan.TicksPerHour : TimeSpan.TicksPerDay;
        long?[] times = [.. cells.Select(cell => ClockTimes.TimeOfDay(cell.Text, isMinutes))];
        for (int i = 1; i < times.Length; i++)
        {
            if (times[i] is { } time && times[i - 1] is { } before)
                times[i] = time + (round * (long)Math.Round((double)(before - time) / round));
        }
        return times;
    }

    private long?[] Numbers(Cell[] cells)
    {
        if (cells[0].Text.Length is 12 or 14 && cells.Select(Compact).ToArray() is var compact && !compact.Contains(null))
            return compact;
        NumberForm form = _source.Numbers(_table, cells);
        Heading heading = _table.HeadingOf(_column);
        UnitWord? word = heading.Has("of") ? null : UnitWord.In(heading, SecondsPerUnit.ContainsKey);
        decimal? named = word is { IsUsed: true } used ? SecondsPerUnit[used.Word] : null;
        (decimal Number, decimal? Unit)?[] numbers = [.. cells.Select(cell => Number(cell, form))];
        decimal[] values = [.. numbers.Select(n => n?.Number).OfType<decimal>()];
        if (values.Length == 0)
            return new long?[cells.Length];
        decimal step = values.Length == 1 ? 1 : (values.Max() - values.Min()) / (values.Length - 1);
        // Spreadsheets count days from 1900. As seconds, such numbers would be more than 20 lines a second.
        bool areDays = named is null && values.All(v => v is > 25_569 and < 73_050) && (step < 0.05m || heading.Has("date", "datetime"));
        decimal unit = areDays ? Day : ScaleOf(values[0]) ?? named ?? 1;
        return [.. numbers.Select(n => n is not { } time || time.Number * (time.Unit ?? unit) > 1e11m ? (long?)null
            : (long)(decimal.Round(time.Number * (time.Unit ?? unit), areDays && step * Day > 0.9m ? 0 : 7) * TimeSpan.TicksPerSecond))];
    }

    private static (decimal Number, decimal? Unit)? Number(Cell cell, NumberForm form) =>
        Numeral.Of(cell.Text) is { } numeral && (numeral.Unit.Length == 0 || SecondsPerUnit.ContainsKey(numeral.Unit))
            && decimal.TryParse(numeral.Plain(form.DecimalMark), NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
            && number is >= 0 and <= 1e19m
            ? (number, numeral.Unit.Length == 0 ? null : SecondsPerUnit[numeral.Unit]) : null;

    private static long? Compact(Cell cell) => cell.Text is ['2', '0', ..] && DateTime.TryParseExact(cell.Text,
        ["yyyyMMddHHmmss", "yyyyMMddHHmm"], CultureInfo.InvariantCulture, DateTimeStyles.None, out DateTime date) ? date.Ticks : null;

    /// <summary>Seconds per unit of a Unix time, by its size; null for a smaller number.</summary>
    private static decimal? ScaleOf(decimal number) => number switch
    {
        >= 1e17m => 1e-9m,
        >= 1e14m => 1e-6m,
        >= 1e11m => 1e-3m,
        >= 1e8m => 1,
        _ => null,
    };
}
