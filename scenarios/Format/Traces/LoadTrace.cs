using System.Globalization;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Traces;

/// <summary>The load over time, from a table with a column of times and one or several of loads.</summary>
internal sealed class LoadTrace
{
    private const long Second = TimeSpan.TicksPerSecond;
    private const int PeakStepsMax = 1_000_000;
    private const int RateDigits = 9;

    private readonly List<LoadInterval> _intervals = [];
    private readonly long _start;
    private readonly long _length;
    private readonly long _usual;
    private readonly bool _isExact;
    private readonly TableReading _reading;

    private LoadTrace(Table table, TableSource source, LoadLines[] series, LoadValues kind, bool areSeconds, bool areBlocks)
    {
        long[] distances = [.. series.SelectMany(lines => lines.Distances).Order()];
        _usual = distances.Length == 0 || (areSeconds && distances[0] == Second) ? Second : distances[distances.Length / 2];
        _start = series.Min(lines => lines.Range.First);
        _length = series.Max(lines => lines.Range.Last) - _start + (kind == LoadValues.Counter ? 0 : _usual);
        // A list of rates by second is taken as it is, to the last digit.
        _isExact = areSeconds && kind == LoadValues.Rates && series.Length == 1 && distances.All(d => d == Second);
        (long Missing, int First)[] gaps = [.. series.Select(lines => lines.AddTo(_intervals, _usual, kind))];
        long missing = gaps.Max(gap => gap.Missing);
        source.Warnings.When(missing > 0, "workload.trace-gaps", $"{source.Name} has no load for "
            + $"{Counted.Of((int)Math.Min(missing, int.MaxValue), "interval")}{(series.Length > 1 ? " of a series" : "")}, "
            + $"the first at line {gaps.Min(gap => gap.First)}: it counts as 0.");
        int[] columns = [.. series.Select(lines => lines.Column).Distinct()];
        bool isPerMinute = kind == LoadValues.Rates && !series[0].HasRateUnits && table.HeadingOf(columns[0]).Has("min", "minute");
        string names = string.Join(" + ", columns.Take(8).Select(table.NameOf)) + (columns.Length > 8 ? " + ..." : "");
        _reading = new TableReading(source.Name, names, table.Rows.Count, 0, 0, isPerMinute ? "/min" : "/s",
            (areBlocks ? "counts of blocks, which end at their times"
                : kind == LoadValues.Counter ? "a counter" : kind == LoadValues.Rates ? "rates" : "counts")
            + (series.Length > 1 ? $" of {series.Length} series" : "")
            + string.Create(CultureInfo.InvariantCulture, $", {_usual / (double)Second:0.###} s apart"));
    }

    /// <summary>Reads a table.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="source">What the scenario states about it.</param>
    /// <param name="stated">What the cells are; null to find it out.</param>
    /// <param name="isDayFirst">The order of dates; null to find it out.</param>
    /// <param name="isSum">Whether the load is the sum of several columns or series.</param>
    /// <exception cref="TableException">The text is no trace.</exception>
    public static LoadTrace Read(string text, TableSource source, LoadValues? stated = null, bool? isDayFirst = null, bool isSum = false)
    {
        var table = Table.Read(text, decimalMark: source.DecimalMark);
        if (table.Rows.Count == 0 || table.Width < 2)
            throw new TableException(table.Start.Error($"the trace {(table.Rows.Count == 0 ? "is empty" : "has one column")}; "
                + "write a header such as `time,requests`, then a line with a time and a number for each interval"));
        TableSource ofTimes = isSum ? source with { Column = null } : source;
        table = TraceSeries.One(table, new TraceTimes(table, ofTimes), isSum);
        var times = new TraceTimes(table, ofTimes);
        int[] columns = isSum ? LoadColumn.Parts(table, source.Column, times) : [LoadColumn.Find(table, source, times)];
        (Row Row, long Time)[] rows = [.. table.Rows.Zip(times.Read(isDayFirst))];
        NumberForm form = source.Numbers(table, columns.SelectMany(table.Column), isScaleFree: true);
        (Row Row, long Time)[][] groups =
            isSum ? [.. TraceSeries.Split(table, times).Select(own => own.Select(i => rows[i]).ToArray())] : [rows];
        bool areBlocks = stated is null && !isSum && Blocks.AreIn(table, columns[0], form, [.. rows.Select(row => row.Time)]);
        LoadLines[] series = [.. groups.SelectMany(own => columns.Select(column => new LoadLines(own, column, form, times, areBlocks)))];
        // The counter of an idle node does not rise, so the others decide.
        LoadLines telling = series.MaxBy(lines => lines.Values.Distinct().Count())!;
        LoadValues kind = areBlocks ? LoadValues.Counter : stated
            ?? Counter.Decide(telling.Values, table.HeadingOf(telling.Column), series.Any(lines => lines.HasRateUnits), source);
        return new LoadTrace(table, source, Prepared(series, kind, table), kind, times.AreSeconds, areBlocks);
    }

    /// <summary>The mean rate in each step. A step is a second, unless the load and the trace both last longer than a scenario can
    /// hold in seconds.</summary>
    /// <param name="loadTime">How long the load lasts.</param>
    public SteppedLoad For(Duration loadTime)
    {
        long needed = Math.Min(_length / Second, (long)Math.Ceiling(loadTime.Seconds));
        long seconds = StepSeconds(needed), step = seconds * Second;
        long count = seconds > 1 && needed >= loadTime.Seconds ? (needed + seconds - 1) / seconds : _length / step;
        double[] rates = new double[Math.Clamp(count, 1, WorkloadKeys.MaxTraceRates)];
        foreach (LoadInterval interval in _intervals)
            Spread(rates, step, interval with { Start = interval.Start - _start });
        // The trace may end within the last step.
        if (seconds > 1 && rates.Length * step > _length)
            rates[^1] *= (double)step / (_length - ((rates.Length - 1) * step));
        rates = _isExact && seconds == 1 ? [.. _intervals.Take(rates.Length).Select(interval => interval.Rate)]
            : [.. rates.Select(rate => Math.Round(rate, RateDigits))];
        return new SteppedLoad(rates, Duration.FromSeconds(seconds), _reading with
        {
            Min = rates.Min(),
            Max = rates.Max(),
            ReadAs = _reading.ReadAs + (seconds > 1 && step > _usual ? $", averaged over {seconds} s" : ""),
        })
        {
            LaterPeak = PeakAfter(rates.Length * step),
        };
    }

    /// <summary>Series overlap, so their rates are added up in steps, which are as short as a limited number of them allows.</summary>
    private (double Rate, Duration At) PeakAfter(long end)
    {
        long step = Math.Max(Math.Max(Second, _usual), _length / PeakStepsMax);
        if (_length - end < Second)
            return default;
        double[] rates = new double[(_length / step) + 1];
        foreach (LoadInterval interval in _intervals)
            Spread(rates, step, interval with { Start = interval.Start - _start });
        (int index, double peak) = rates.Index().Skip((int)(end / step)).MaxBy(rate => rate.Item);
        return (peak, Duration.FromSeconds((double)index * step / Second));
    }

    private static LoadLines[] Prepared(LoadLines[] series, LoadValues kind, Table table)
    {
        if (kind != LoadValues.Counter && series.Length == 1)
            return series;
        LoadLines[] filled = [.. series.Where(lines => lines.Values.Count >= (kind == LoadValues.Counter ? 2 : 1))];
        if (filled.Length == 0)
        {
            throw new TableException(table.Start.Error(
                kind == LoadValues.Counter ? "a counter needs two lines with a value; add one" : "no series has a value; add one"));
        }
        foreach (LoadLines lines in filled)
        {
            if (kind == LoadValues.Counter)
                lines.TakeDifferences();
            else
                lines.Trim();
        }
        return filled;
    }

    private static void Spread(double[] rates, long step, LoadInterval interval)
    {
        long end = interval.Start + interval.Length;
        for (long at = interval.Start; at < end && at / step < rates.Length;)
        {
            long index = at / step;
            long next = Math.Min(end, (index + 1) * step);
            rates[index] += interval.Rate * (next - at) / step;
            at = next;
        }
    }

    /// <summary>A step that divides the distance of the lines keeps their peaks. If all lines are that far apart, the longest such step
    /// loses nothing.</summary>
    private long StepSeconds(long needed)
    {
        int least = (int)((needed + WorkloadKeys.MaxTraceRates - 1) / WorkloadKeys.MaxTraceRates);
        if (least <= 1)
            return 1;
        IEnumerable<int> divisors = Enumerable.Range(least, WorkloadKeys.MaxStepSeconds - least + 1).Where(s => _usual % (s * Second) == 0);
        return _intervals.TrueForAll(interval => (interval.Start - _start) % _usual == 0 && interval.Length % _usual == 0)
            ? divisors.LastOrDefault(least) : divisors.FirstOrDefault(least);
    }
}
