using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Traces;

/// <summary>The load in each second, from a table with a column of times and one of loads. A line describes the interval from its time to
/// that of the next line.</summary>
/// <param name="Rates">Transactions per second, from the first line on.</param>
/// <param name="Reading">What was read.</param>
internal sealed partial record LoadTrace(IReadOnlyList<double> Rates, TableReading Reading)
{
    private const long Second = TimeSpan.TicksPerSecond;
    private const double RateMax = 1e9;
    private const int RateDigits = 9;

    /// <summary>Reads a table.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="source">What the scenario states about it.</param>
    /// <param name="stated">What the cells are; null to find it out.</param>
    /// <param name="isDayFirst">The order of dates; null to find it out.</param>
    /// <exception cref="TableException">The text is no trace.</exception>
    public static LoadTrace Read(string text, TableSource source, LoadValues? stated = null, bool? isDayFirst = null)
    {
        var table = Table.Read(text, decimalMark: source.DecimalMark);
        if (table.Rows.Count == 0 || table.Width < 2)
            throw new TableException(table.Start.Error($"the trace {(table.Rows.Count == 0 ? "is empty" : "has one column")}; "
                + "write a header such as `time,requests`, then a line with a time and a number for each interval"));
        table = TraceSeries.One(table);
        var times = new TraceTimes(table, source);
        int column = LoadColumn.Find(table, source, times);
        long[] ticks = times.Read(isDayFirst);
        (Line[] lines, bool hasRateUnits) = Lines(table, source, column, ticks);
        // Only full dates and Unix times are certain enough to be sorted.
        if (ticks[0] >= 1e8 * Second)
            lines = [.. lines.OrderBy(line => line.Time)];
        CheckOrder(lines, times);
        LoadValues kind = stated
            ?? Counter.Decide([.. lines.Select(l => l.Load).OfType<double>()], table.HeadingOf(column), hasRateUnits, source);
        if (kind == LoadValues.Counter)
            lines = Differences(lines, table);
        TableException.ThrowIfAny(
            [.. lines.Where(l => l.Load > RateMax).Take(TableException.ErrorsMax).Select(l => OutOfRange(l.Row[column]))]);
        long[] distances = [.. lines.Zip(lines.Skip(1), (a, b) => b.Time - a.Time).Order()];
        long usual = distances.Length == 0 || (times.AreSeconds && distances[0] == Second) ? Second : distances[distances.Length / 2];
        double[] rates = PerSecond(lines, usual, kind, source);
        // A list of rates by second is taken as it is, to the last digit.
        if (times.AreSeconds && kind == LoadValues.Rates && distances.All(d => d == Second))
            rates = [.. lines.Take(rates.Length).Select(l => l.Load ?? 0)];
        string every = (usual / (double)Second).ToString("0.###", CultureInfo.InvariantCulture);
        string per = kind == LoadValues.Rates && table.HeadingOf(column).Has("min", "minute") ? "/min" : "/s";
        return new LoadTrace(rates, new TableReading(source.Name, table.NameOf(column), table.Rows.Count, rates.Min(), rates.Max(), per,
            $"{(kind == LoadValues.Counter ? "a counter" : kind == LoadValues.Rates ? "rates" : "counts")}, {every} s apart"));
    }

    /// <summary>The lines, oldest first, and whether cells have units such as <c>req/s</c>.</summary>
    private static (Line[] Lines, bool HasRateUnits) Lines(Table table, TableSource source, int column, long[] ticks)
    {
        NumberForm form = source.Numbers(table, table.Column(column), isScaleFree: true);
        var lines = new Line[ticks.Length];
        List<TableError> errors = [];
        bool hasRateUnits = false;
        for (int i = 0; i < lines.Length && errors.Count < TableException.ErrorsMax; i++)
        {
            Row row = table.Rows[i];
            lines[i] = new Line(row, ticks[i], null);
            if (row[column].IsMissing)
                continue;
            if (!form.TryRead(row[column], out double load, out string unit) || (unit.Length > 0 && !LoadUnit().IsMatch(unit)))
                errors.Add(row[column].Error($"{row[column].Shown} was found where a number was expected, such as 250"));
            else if (load < 0)
                errors.Add(OutOfRange(row[column]));
            lines[i] = lines[i] with { Load = load * (unit is ['k' or 'K', ..] ? 1e3 : unit is ['M', ..] ? 1e6 : 1) };
            hasRateUnits |= unit.Length > 1;
        }
        TableException.ThrowIfAny(errors.Count == lines.Length ? errors[..1] : errors);
        if (ticks.Zip(ticks.Skip(1)).Count(t => t.Second < t.First) * 2 > ticks.Length - 1)
            Array.Reverse(lines);
        return (lines, hasRateUnits);
    }

    private static TableError OutOfRange(Cell cell) => cell.Error($"the load is {cell.Text}; it must be from 0 to 1000000000");

    private static void CheckOrder(Line[] lines, TraceTimes times) => TableException.ThrowIfAny([.. lines.Skip(1)
        .Where((line, before) => line.Time <= lines[before].Time).Take(1).Select(line => times.Of(line.Row))
        .Select(cell =>
            cell.Error($"{cell.Shown} is out of order, or the time of two lines; sort the lines by time, and add up those of one time"))]);

    /// <summary>Gives each line the count until the next. A counter that falls has started again at 0.</summary>
    private static Line[] Differences(Line[] lines, Table table)
    {
        Line[] read = [.. lines.Where(l => l.Load is not null)];
        return read.Length < 2 ? throw new TableException(table.Start.Error("a counter needs two lines with a value; add one"))
            : [.. read.Zip(read.Skip(1), (a, b) => a with { Load = b.Load < a.Load ? b.Load : b.Load - a.Load }),
                read[^1] with { Load = 0 }];
    }

    /// <summary>The mean rate in each second. The last interval has the usual length. A longer distance is a gap without load, except
    /// for a counter, which has counted meanwhile and ends with its last line.</summary>
    private static double[] PerSecond(Line[] lines, long usual, LoadValues kind, TableSource source)
    {
        bool isCounter = kind == LoadValues.Counter;
        long end = lines[^1].Time - lines[0].Time + (isCounter ? 0 : usual);
        double[] rates = new double[Math.Clamp(end / Second, 1, WorkloadKeys.MaxTraceSeconds)];
        (long missing, int first) = (0, int.MaxValue);
        for (int i = 0; i < lines.Length; i++)
        {
            long distance = i + 1 < lines.Length ? lines[i + 1].Time - lines[i].Time : usual;
            bool isGap = !isCounter && distance > usual * 3 / 2;
            missing += (isGap ? (distance - (usual / 2)) / usual : 0) + (lines[i].Load is null ? 1 : 0);
            first = isGap || lines[i].Load is null ? Math.Min(first, lines[i].Row.Line) : first;
            long length = isGap ? usual : distance;
            double load = lines[i].Load ?? 0;
            Spread(rates, lines[i].Time - lines[0].Time, length, kind == LoadValues.Rates ? load : load * Second / length);
        }
        source.Warnings.When(missing > 0, "workload.trace-gaps", $"{source.Name} has no load for "
            + $"{Counted.Of((int)Math.Min(missing, int.MaxValue), "interval")}, the first at line {first}: it counts as 0.");
        return [.. rates.Select(rate => Math.Round(rate, RateDigits))];
    }

    private static void Spread(double[] rates, long start, long length, double rate)
    {
        for (long at = start; at < start + length && at / Second < rates.Length;)
        {
            long second = at / Second;
            long next = Math.Min(start + length, (second + 1) * Second);
            rates[second] += rate * (next - at) / Second;
            at = next;
        }
    }

    // Dashboards export values as they show them, such as "1.2 K req/s".
    [GeneratedRegex(@"^[kKM]?\s*(?:(?i:[trq]ps|(?:reqs?|requests|ops?|tx|c)?\s*/\s*s(?:ec)?))?$",
        RegexOptions.None, TableLines.MatchMilliseconds)]
    private static partial Regex LoadUnit();

    private readonly record struct Line(Row Row, long Time, double? Load);
}
