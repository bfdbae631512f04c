using System.Runtime.CompilerServices;
using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>Latencies of many transactions in bounded memory (1 to 260 KB). Counts latencies in buckets with three significant digits, and
/// keeps the exact count, sum and maximum. Mean and maximum are therefore exact. A percentile is at most 0.1 % above the recorded value,
/// and never above the maximum. Not thread-safe.</summary>
/// <remarks>Buckets reach up to <see cref="Range"/>. Longer latencies count in the last bucket, so a percentile there means "at least 36
/// minutes"; <see cref="AboveRange"/> is their number. The buckets are those of HdrHistogram (G. Tene).</remarks>
public sealed class LatencyHistogram
{
    /// <summary>Largest number of omitted requests that are added for one latency. More would only refine the same tail.</summary>
    private const int OmittedMax = 10_000;

    private static readonly double[] CurvePercentiles = BuildCurvePercentiles();

    private readonly LatencyBuckets _buckets = new(Range.Nanoseconds);
    private Int128 _sum;
    private long _max;

    /// <summary>The longest latency with a bucket of its own: 36 minutes.</summary>
    public static Duration Range { get; } = Duration.FromSeconds(2_160);

    /// <summary>Number of recorded latencies.</summary>
    public long Count { get; private set; }

    /// <summary>Number of latencies above <see cref="Range"/>.</summary>
    public long AboveRange { get; private set; }

    /// <summary>The longest latency, exact; null without samples.</summary>
    public Duration? Max => Count == 0 ? null : new Duration(_max);

    /// <summary>Exact mean in milliseconds; null without samples.</summary>
    public double? MeanMilliseconds => Count == 0 ? null : (double)_sum / Count / 1e6;

    /// <summary>Records the same latency for <paramref name="count"/> transactions.</summary>
    /// <param name="latency">Not negative.</param>
    /// <param name="count">At least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The latency is negative, or the count is below 1.</exception>
    public void Record(Duration latency, long count = 1)
    {
        long nanoseconds = latency.Nanoseconds;
        if (nanoseconds < 0)
            throw new ArgumentOutOfRangeException(nameof(latency), nanoseconds, "The latency is negative: it ends before it starts.");
        if (count < 1)
            throw new ArgumentOutOfRangeException(nameof(count), count, "The count must be at least 1.");
        long bucketed = nanoseconds;
        if (nanoseconds > Range.Nanoseconds)
        {
            bucketed = Range.Nanoseconds;
            AboveRange += count;
        }
        _buckets.Add(bucketed, count);
        Count += count;
        _sum += Math.BigMul(nanoseconds, count);
        if (nanoseconds > _max)
            _max = nanoseconds;
    }

    /// <summary>Records the latencies of transactions that end together. Faster than one by one, with the same result.</summary>
    /// <param name="starts">Their start times in nanoseconds, ascending.</param>
    /// <param name="end">When they end; not before the last start.</param>
    /// <exception cref="ArgumentOutOfRangeException">A latency is negative.</exception>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Record(ReadOnlySpan<long> starts, VirtualTime end)
    {
        while (!starts.IsEmpty)
        {
            long longest = end.Nanoseconds - starts[0];
            long spread = longest > Range.Nanoseconds ? 0 : longest - LatencyBuckets.LowestWith(longest);
            (int count, long shorter) = (1, 0);
            for (; count < starts.Length && (ulong)(starts[count] - starts[0]) <= (ulong)spread; count++)
                shorter += starts[count] - starts[0];
            Record(new Duration(longest), count);
            _sum -= shorter;
            starts = starts[count..];
        }
    }

    /// <summary>Adds all latencies of another histogram, which does not change.</summary>
    public void Add(LatencyHistogram other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (other.Count == 0)
            return;
        _buckets.Add(other._buckets);
        Count += other.Count;
        AboveRange += other.AboveRange;
        _sum += other._sum;
        _max = Math.Max(_max, other._max);
    }

    /// <summary>Corrects coordinated omission (G. Tene): a client that waits for an answer does not send the requests that were due
    /// meanwhile. For each latency above the interval, adds the latencies of these requests, each shorter than the one before by one
    /// interval.</summary>
    /// <param name="interval">Usual time between two requests of a client; positive.</param>
    /// <exception cref="ArgumentOutOfRangeException">The interval is not positive.</exception>
    public LatencyHistogram CorrectedForOmission(Duration interval)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(interval.Nanoseconds, 0);
        var corrected = new LatencyHistogram();
        corrected.Add(this);
        long step = Math.Max(interval.Nanoseconds, _max / OmittedMax);
        foreach ((long upTo, long count) in _buckets.Occupied())
        {
            for (long latency = Math.Min(upTo, _max) - step; latency >= step; latency -= step)
                corrected.Record(new Duration(latency), count);
        }
        return corrected;
    }

    /// <summary>Removes all latencies.</summary>
    public void Reset()
    {
        _buckets.Clear();
        Count = 0;
        AboveRange = 0;
        _sum = 0;
        _max = 0;
    }

    /// <summary>The latency that <paramref name="percentile"/> percent of the samples do not exceed (nearest rank); null without
    /// samples.</summary>
    /// <param name="percentile">0 to 100; 0 is the smallest sample, 100 the largest.</param>
    /// <exception cref="ArgumentOutOfRangeException">The percentile is not between 0 and 100.</exception>
    public Duration? Percentile(double percentile)
    {
        if (percentile is not (>= 0 and <= 100))
            throw new ArgumentOutOfRangeException(nameof(percentile), percentile, "The percentile must be between 0 and 100.");
        if (Count == 0)
            return null;
        if (percentile >= 100)
            return new Duration(_max);
        // The upper end of the sample's bucket, which no sample of that rank exceeds.
        return new Duration(Math.Min(_buckets.AtRank(Math.Max(1, (long)((percentile / 100 * Count) + 0.5))), _max));
    }

    /// <summary>The statistics for summary.json, in milliseconds.</summary>
    public Distribution ToDistribution() => Count == 0
        ? Distribution.Empty
        : new(
            Count, MeanMilliseconds, Milliseconds(50), Milliseconds(90), Milliseconds(95), Milliseconds(99), Milliseconds(99.9),
            Milliseconds(100));

    /// <summary>Mean and 95th percentile, in milliseconds.</summary>
    public Phase ToPhase() => new(MeanMilliseconds, Milliseconds(95));

    /// <summary>Latency by percentile, ascending, with finer steps in the tail: every percent up to 90, then ever smaller steps up to the
    /// last percentile that the number of samples can resolve, and 100 (the maximum). Empty without samples.</summary>
    public IReadOnlyList<PercentilePoint> Curve()
    {
        List<PercentilePoint> points = [];
        if (Count == 0)
            return points;
        foreach (double percentile in CurvePercentiles)
        {
            // Above 1 - 1/count there is only the largest sample.
            if (percentile < 100 && (100 - percentile) / 100 * Count < 1)
                continue;
            points.Add(new PercentilePoint(percentile, Percentile(percentile)!.Value.Milliseconds));
        }
        return points;
    }

    private double? Milliseconds(double percentile) => Percentile(percentile)?.Milliseconds;

    private static double[] BuildCurvePercentiles()
    {
        List<double> percentiles = [];
        for (int percent = 0; percent < 90; percent++)
            percentiles.Add(percent);
        // Nine steps per decade of the remaining share: 90..98 %, 99..99.8 %, and so on to 99.999 %.
        foreach ((double from, double step) in new[] { (90.0, 1.0), (99.0, 0.1), (99.9, 0.01), (99.99, 0.001) })
        {
            for (int i = 0; i < 9; i++)
                percentiles.Add(Math.Round(from + i * step, 4));
        }
        percentiles.Add(99.999);
        percentiles.Add(100);
        return [.. percentiles];
    }
}
