using Aurigraph.Scenarios.Tables;
using Aurigraph.Scenarios.Traces;

namespace Aurigraph.Scenarios.Latencies;

/// <summary>The columns of a table of samples. It tells a histogram from a log, in which each row is one sample.</summary>
/// <param name="Latency">The column with the latencies, or with the buckets or their upper ends.</param>
/// <param name="Counts">The column that says how often each occurred; null if the table is no histogram.</param>
/// <param name="Lower">The column with the lower ends of the buckets; null if there is none.</param>
internal sealed record SampleColumns(int Latency, int? Counts = null, int? Lower = null)
{
    private static readonly string[] CountWords =
        ["count", "counts", "cnt", "frequency", "freq", "occurrences", "observations", "weight", "weights", "cumulative", "cum"];

    private static readonly string[] ShareWords =
        ["percent", "percentage", "pct", "share", "fraction", "probability", "percentile", "quantile", "cdf"];

    private static readonly string[] CountedThings =
        ["n", "number", "samples", "requests", "packets", "pings", "hits", "of", "total"];
    private static readonly string[] OtherCounts = ["loss", "lost", "error", "errors", "retry", "retries", "hop", "hops", "cpu", "byte"];
    private static readonly string[] LogWords = ["time", "timestamp", "date", "datetime", "ts", "t", "epoch", "seq", "sequence", "id"];
    private static readonly string[] LowerWords = ["from", "lower", "low", "lo", "start", "left", "ge", "gt", "min"];
    private static readonly string[] UpperWords = ["to", "upper", "high", "hi", "end", "right", "le", "lt", "max"];

    /// <summary>Finds the columns. Warns if a table that is read as a log may be a histogram.</summary>
    /// <param name="table">The table.</param>
    /// <param name="source">What the scenario states about it.</param>
    /// <param name="form">The form of histogram that the scenario states; null if it states none.</param>
    /// <param name="counts">The name that the scenario states for the column of counts; null if it states none.</param>
    /// <exception cref="TableException">A column is missing.</exception>
    public static SampleColumns Find(Table table, TableSource source, HistogramForm? form, string? counts)
    {
        int[] all = [.. Enumerable.Range(0, table.Width)];
        int? chosen = source.StatedColumn(table), stated = TableSource.IndexOf(table, counts, "counts");
        int Latency(int[] among) => table.Width == 1 ? 0 : LatencyColumn.Find(table, source, among);
        if (form == HistogramForm.None)
            return new SampleColumns(Latency(all));
        if (chosen is null && all.Count(i => table.HeadingOf(i).Has("le")) > 1)
            throw new TableException(table.Start.Error("the file has a column for each bucket; write a row for each, below `le,count`"));
        int[] named = [.. all.Where(i => i != chosen && (i == stated || IsCount(table, i))).OrderBy(i => Rank(table, i))];
        int[] rest = all.Except(named).All(i => IsOfLog(table, i) && !table.HeadingOf(i).Has("time")) ? all : [.. all.Except(named)];
        SampleColumns? buckets = Buckets(table, rest, chosen);
        int latency = buckets?.Latency ?? Latency(rest);
        int[] others = [.. rest.Where(i => i != latency && i != buckets?.Lower && table.HasValues(i))];
        int[] unnamed = [.. others.Where(i => !IsOfLog(table, i))];
        bool isSure = form is not null || stated is not null || buckets is not null;
        int? found = stated ?? named.Where(i => i != latency).Cast<int?>().FirstOrDefault()
            ?? (isSure && unnamed is [var sole] ? sole : null);
        if (found is not { } column || column == latency)
        {
            if (form is not null || stated is not null || (buckets is not null && table.HeadingOf(latency).Has("le")))
                throw new TableException(table.Start.Error("the histogram has no column of counts beside its latencies; "
                    + "name it `count`, or choose it with `counts`"));
            if (unnamed is [var other] && others.Length == 1 && MayCount(table, other) && table.Rows.Count > 2 && Rises(table, latency))
                Doubt(table, source, other);
            return new SampleColumns(buckets?.Lower is null ? latency : Latency(rest));
        }
        if (isSure || (others.Length == unnamed.Length && (Rises(table, latency) || (others.Length == 0 && OnlyCounts(table, column)))))
            return new SampleColumns(latency, column, buckets?.Lower);
        if (table.HeadingOf(column).Has(CountWords) && table.Column(column).DistinctBy(cell => cell.Text).Skip(1).Any())
            Doubt(table, source, column);
        return new SampleColumns(latency);
    }

    /// <summary>Whether a name says that a column has percentiles.</summary>
    public static bool SaysPercentile(Heading name) => name.Has("percentile", "quantile", "cdf");

    /// <summary>Whether a name says that each count includes those before it.</summary>
    public static bool SaysCumulative(Heading name) => SaysPercentile(name) || name.Has("cumulative", "cum", "accumulated", "running");

    private static void Doubt(Table table, TableSource source, int column) => source.Doubt(true,
        $"the column `{table.NameOf(column)}` may say how often each latency occurred, but each row is used as one sample",
        $"histogram: none` or `counts: {table.NameOf(column)}");

    /// <summary>The columns that name buckets by their ends; null if there are none.</summary>
    private static SampleColumns? Buckets(Table table, int[] columns, int? chosen)
    {
        int[] numeric = [.. columns.Where(i => table.HasValues(i) && !IsOfLog(table, i))];
        int First(int[] among, Func<int, bool> fits) => among.FirstOrDefault(i => (chosen ?? i) == i && fits(i), -1);
        int upper = First(numeric, i => table.HeadingOf(i).Has(UpperWords) && !table.HeadingOf(i).Has(LowerWords));
        int lower = numeric.FirstOrDefault(i => table.HeadingOf(i).Has(LowerWords) && !table.HeadingOf(i).Has(UpperWords), -1);
        // The least and the greatest latency of each interval of a log are no bucket: those do not overlap.
        if (upper >= 0 && lower >= 0 && Rises(table, lower) && !columns.Any(i => IsOfLog(table, i)) && !numeric.Any(i => IsMean(table, i)))
            return new SampleColumns(upper, Lower: lower);
        int single = First(columns, i => table.HeadingOf(i).Has("le")
            || table.Rows.Take(20).Count(row => BucketText.Of(row[i]) is not null) * 2 > Math.Min(20, table.Rows.Count));
        return single < 0 ? null : new SampleColumns(single);
    }

    private static bool IsMean(Table table, int column) => table.HeadingOf(column).Has("avg", "average", "mean", "median");

    private static bool IsCount(Table table, int column)
    {
        Heading name = table.HeadingOf(column);
        bool isNamed = (name.Has(CountWords) && !name.Has(OtherCounts) && (name.Words[^1] == "count" || LatencyScale.UnitOf(name) is null))
            || (name.Text.Contains("_bucket", StringComparison.Ordinal) && table.IndexOf("le") >= 0)
            || OnlyCounts(table, column);
        return isNamed && !IsNumbering(table, column);
    }

    /// <summary>Whether a name has nothing but words of counting, unlike <c>thread_count</c>. HdrHistogram has a column
    /// <c>1/(1-Percentile)</c>.</summary>
    private static bool OnlyCounts(Table table, int column) => table.HeadingOf(column).Words.Where(word => word != "1").ToArray()
        is { Length: > 0 } words
        && words.All(word => CountWords.Contains(word) || ShareWords.Contains(word) || CountedThings.Contains(word));

    /// <summary>Counts are more exact than shares, and those of single buckets leave less open than cumulative ones.</summary>
    private static int Rank(Table table, int column) => table.HeadingOf(column) switch
    {
        var name when name.Has("1") || name.Says("total count") => 3,
        var name when SaysCumulative(name) => 2,
        var name => name.Has(ShareWords) ? 1 : 0,
    };

    private static bool IsOfLog(Table table, int column) => table.Rows[0][column].Text is var first
        && (ClockTimes.IsTimeOfDay(first) || ClockTimes.Date(first, true) is not null
            || (table.HeadingOf(column) is var name && name.Has(LogWords) && name.Words.All(LogWords.Contains)));

    /// <summary>Whether a column numbers its rows. Few counts may do that by chance, so their name must leave it open, too.</summary>
    private static bool IsNumbering(Table table, int column) =>
        (table.Rows.Count > 5 || !table.HeadingOf(column).Has(CountWords)) && table.Rows.Count > 1
        && Numbers(table, column) is [0 or 1, ..] numbers && numbers.Zip(numbers.Skip(1)).All(n => n.Second == n.First + 1)
        && !SaysCumulative(table.HeadingOf(column));

    private static bool MayCount(Table table, int column) => !IsNumbering(table, column) && !table.HeadingOf(column).Has(OtherCounts)
        && LatencyScale.UnitOf(table.HeadingOf(column)) is null && Numbers(table, column).All(double.IsInteger);

    private static bool Rises(Table table, int column)
    {
        double[] numbers = [.. Numbers(table, column).Where(double.IsFinite)];
        return numbers.Zip(numbers.Skip(1)).All(n => n.First < n.Second);
    }

    private static double[] Numbers(Table table, int column) =>
        [.. table.Rows.Take(1_000).Select(row => Numeral.Of(row[column].Text)?.Value(table.Separator == ';' ? ',' : '.') ?? double.NaN)];
}
