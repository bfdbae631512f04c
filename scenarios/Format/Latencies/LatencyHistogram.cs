using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Latencies;

/// <summary>Turns a histogram into samples, at evenly spaced quantiles. Within a bucket with two ends, latencies are spread evenly, as
/// <c>histogram_quantile</c> of Prometheus assumes.</summary>
internal sealed class LatencyHistogram
{
    /// <summary>Most samples that stand for a histogram.</summary>
    public const int SamplesMax = 10_000;

    private readonly Table _table;
    private readonly TableSource _source;
    private readonly SampleColumns _columns;
    private readonly int _counts;
    private readonly BucketText[] _ends;
    private readonly LatencyScale _scale;
    private readonly List<TableError> _errors = [];

    /// <summary>Prepares the reading of a table that has a column of counts.</summary>
    public LatencyHistogram(Table table, LatencySource stated, SampleColumns columns)
    {
        (_table, _source, _columns, _counts) = (table, stated.Source, columns, columns.Counts!.Value);
        _ends = [.. table.Rows.Select(EndsOf)];
        // In Prometheus, the name of the metric has the unit of its buckets.
        string? unit = stated.Unit ?? (LatencyScale.UnitOf(Bounds) is not null ? null
            : LatencyScale.UnitOf(table.HeadingOf(columns.Lower ?? _counts)));
        _scale = new LatencyScale(table, stated with { Unit = unit }, columns.Latency,
            [.. _ends.SelectMany(ends => new[] { ends.Lower, ends.Upper }).OfType<Cell>()]);
    }

    private Heading Bounds => _table.HeadingOf(_columns.Latency);

    private bool ArePercentiles => SampleColumns.SaysPercentile(_table.HeadingOf(_counts));

    /// <summary>Reads the histogram.</summary>
    /// <param name="stated">Its form; null to find it out.</param>
    /// <exception cref="TableException">A cell is wrong, or the histogram can be read in two ways.</exception>
    public LatencySamples Read(HistogramForm? stated)
    {
        Bucket[] buckets = [.. Buckets().OrderBy(bucket => bucket.Upper ?? long.MaxValue).ThenBy(bucket => bucket.Count)];
        TableReading reading = _scale.Finish(_table, _table.NameOf(_columns.Latency), _errors);
        if (Bounds.Has("le") && _scale.HasGuessedUnit)
            throw Refusal(_columns.Latency, "the buckets may be in seconds, as in Prometheus, or in ms; state `unit: s` or `unit: ms`");
        bool isCumulative = (stated ?? FormOf(buckets)) == HistogramForm.Cumulative;
        CheckSeries(buckets, isCumulative);
        buckets = Closed(isCumulative ? Differences(buckets) : buckets);
        if (buckets.Sum(bucket => bucket.Count) is not (> 0 and < double.PositiveInfinity))
            throw Refusal(_counts, "the counts add up to no sample; at least one must be above 0");
        Duration[] samples = [.. Quantiles(buckets).OrderBy(sample => sample.Nanoseconds)];
        return new LatencySamples(samples, reading with
        {
            Min = samples[0].Milliseconds,
            Max = samples[^1].Milliseconds,
            ReadAs = $"{reading.ReadAs}, with {(isCumulative ? "cumulative " : "")}counts in `{_table.NameOf(_counts)}`",
        });
    }

    private static IEnumerable<Duration> Quantiles(Bucket[] buckets)
    {
        double total = buckets.Sum(bucket => bucket.Count), below = 0;
        bool isExact = total <= SamplesMax && buckets.All(b => double.IsInteger(b.Count) && (b.Count == 0 || b.Lower == b.Upper));
        int count = isExact ? (int)total : SamplesMax, at = 0;
        for (int i = 0; i < count; i++)
        {
            double rank = (i + 0.5) / count * total;
            while (at + 1 < buckets.Length && below + buckets[at].Count <= rank)
                below += buckets[at++].Count;
            double part = buckets[at].Count > 0 ? Math.Clamp((rank - below) / buckets[at].Count, 0, 1) : 0;
            (long lower, long upper) = (buckets[at].Lower!.Value, buckets[at].Upper!.Value);
            yield return new Duration(lower + (long)Math.Round((upper - lower) * part));
        }
    }

    private TableException Refusal(int column, string message) => new((_table.Header ?? _table.Rows[0])[column].Error(message));

    private BucketText EndsOf(Row row)
    {
        Cell cell = row[_columns.Latency];
        if (_columns.Lower is { } lower)
            return new BucketText(row[lower].IsMissing ? null : row[lower],
                cell.IsMissing ? null : BucketText.Of(cell) is { } end ? end.Upper : cell);
        bool isUpperEnd = ArePercentiles || Bounds.Has("le", "lt", "upper") || Bounds.Says("up to", "less than")
            || Bounds.Text.AsSpan().ContainsAny('<', '\u2264');
        return BucketText.Of(cell) ?? new BucketText(isUpperEnd ? null : cell, cell);
    }

    private IEnumerable<Bucket> Buckets()
    {
        // Percentiles are often named like p99.
        Cell[] cells =
            [.. _table.Column(_counts).Select(cell => ArePercentiles ? cell with { Text = cell.Text.TrimStart('p', 'P') } : cell)];
        NumberForm form = _source.Numbers(_table, cells, isScaleFree: true);
        int units = _table.IndexOf("unit");
        foreach ((int i, Row row) in _table.Rows.Index())
        {
            double? factor = form.TryRead(cells[i], out double count, out string unit) ? unit == "%" ? 1 : Amount.Of(unit)?.Factor : null;
            if (!cells[i].IsMissing && (factor is null || count < 0))
                _errors.Add(cells[i].Error($"{cells[i].Shown} was found where a count was expected, such as 250"));
            // A range such as 1-2 ms names its unit once.
            string shared = Numeral.Of(_ends[i].Upper?.Text ?? "")?.Unit is { Length: > 0 } own ? own : row[units].Text;
            long? upper = _ends[i].Upper is { } last ? _scale.Read(last, shared)?.Nanoseconds : null;
            long? lower = _ends[i].Lower == _ends[i].Upper ? upper
                : _ends[i].Lower is { } first ? _scale.Read(first, shared)?.Nanoseconds : null;
            if (lower > upper)
                _errors.Add(row[_columns.Latency].Error("the bucket ends before it begins; write its lower end first"));
            if (!cells[i].IsMissing)
                yield return new Bucket(cells[i], lower, upper, count * (factor ?? 0));
        }
    }

    /// <summary>Counts that fall somewhere are plain. Those that only rise need a name that says what they are.</summary>
    private HistogramForm FormOf(Bucket[] buckets)
    {
        if (SampleColumns.SaysCumulative(_table.HeadingOf(_counts)))
            return HistogramForm.Cumulative;
        if (buckets.Length < 2 || buckets.Zip(buckets.Skip(1)).Any(b => b.Second.Count < b.First.Count))
            return HistogramForm.Plain;
        if (Bounds.Has("le"))
            return HistogramForm.Cumulative;
        return buckets[0].Count == buckets[^1].Count ? HistogramForm.Plain
            : throw Refusal(_counts, $"the numbers in `{_table.NameOf(_counts)}` rise with the latency, so each may include those before "
                + "it; state `histogram: cumulative` or `histogram: plain`, or `histogram: none` if each row is one sample");
    }

    /// <summary>A bucket that begins where the one before it ends must be the only one with its end.</summary>
    private void CheckSeries(Bucket[] buckets, bool isCumulative) => TableException.ThrowIfAny([.. buckets.Zip(buckets.Skip(1))
        .Where(b => !ArePercentiles && b.First.Upper == b.Second.Upper && (isCumulative || b.Second.Lower is null)).Take(1)
        .Select(b => b.Second.Cell.Error($"line {b.First.Cell.Line} has the same bucket; add up the counts of all series and times"))]);

    private Bucket[] Differences(Bucket[] buckets)
    {
        TableException.ThrowIfAny([.. buckets.Zip(buckets.Skip(1)).Where(b => b.Second.Count < b.First.Count).Take(1).Select(b =>
            b.Second.Cell.Error($"{b.Second.Cell.Shown} is less than the count of a shorter latency, so the counts are not cumulative; "
                + "correct it, or state `histogram: plain`"))]);
        List<Bucket> own = [.. buckets.Select((bucket, i) => bucket with { Count = bucket.Count - (i == 0 ? 0 : buckets[i - 1].Count) })];
        if (ArePercentiles && buckets is [.., { Count: > 0 and <= 100 } last])
            own.Add(last with { Lower = last.Upper, Count = (last.Count <= 1 ? 1 : 100) - last.Count });
        return [.. own];
    }

    /// <summary>Gives each bucket both ends. Of one without an upper end, only the beginning is known.</summary>
    private Bucket[] Closed(Bucket[] buckets)
    {
        long? before = null;
        for (int i = 0; i < buckets.Length; i++)
        {
            Bucket bucket = buckets[i];
            if (bucket.Upper is null && (bucket.Lower ?? before) is null)
                throw Refusal(_columns.Latency, "no bucket has an end; write at least one with a latency");
            // Nothing says that latencies below the first percentile reach down to 0.
            long lower = bucket.Lower ?? before ?? (ArePercentiles ? bucket.Upper!.Value : 0);
            _source.Warnings.When(bucket is { Upper: null, Count: > 0 }, "network.histogram-open",
                $"The bucket in line {bucket.Cell.Line} of {_source.Name} has no upper end, so its latencies count as its lower end. "
                + "Give it an end if the longest latencies matter.");
            before = bucket.Upper ?? lower;
            buckets[i] = bucket with { Lower = lower, Upper = before };
        }
        return buckets;
    }

    /// <summary>A bucket with the cell of its count, and its ends in nanoseconds one way.</summary>
    private readonly record struct Bucket(Cell Cell, long? Lower, long? Upper, double Count);
}
