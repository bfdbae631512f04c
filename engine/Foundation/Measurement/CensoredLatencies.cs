using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>Latencies, some of which were cut off by the end of the run (right-censored, type I). Transactions that still wait rank behind
/// all that are done, since their latency is not known. A percentile among those done is then the largest possible value. A percentile
/// among those that still wait is a lower bound: it comes from the whole sample, with the time waited so far as latency.</summary>
/// <remarks>This equals the Kaplan-Meier estimate if no transaction began to wait shortly before the end, and is more cautious otherwise
/// (E. L. Kaplan and P. Meier, J. Am. Stat. Assoc. 53, 1958).</remarks>
public sealed class CensoredLatencies
{
    private readonly LatencyHistogram _done;
    private readonly LatencyHistogram _all;

    /// <summary>Combines both parts of the sample.</summary>
    /// <param name="done">Known latencies; not changed.</param>
    /// <param name="waiting">The transactions that still wait.</param>
    public CensoredLatencies(LatencyHistogram done, IReadOnlyList<Waiting> waiting)
    {
        ArgumentNullException.ThrowIfNull(done);
        ArgumentNullException.ThrowIfNull(waiting);
        _done = done;
        Unfinished = waiting.Sum(w => w.Count);
        if (Unfinished == 0)
        {
            _all = done;
            return;
        }
        _all = new LatencyHistogram();
        _all.Add(done);
        foreach (Waiting group in waiting)
            _all.Record(group.AtLeast, group.Count);
    }

    /// <summary>How many still waited at the end.</summary>
    public long Unfinished { get; }

    /// <summary>The statistics for summary.json, in milliseconds. Count and mean cover only those that are done. Without any of these, all
    /// statistics are null.</summary>
    public Distribution ToDistribution()
    {
        var done = _done.ToDistribution();
        if (Unfinished == 0)
            return done;
        if (done.Count == 0)
            return done with { Unfinished = Unfinished, WaitedMs = _all.Max!.Value.Milliseconds };
        double[] values = new double[Distribution.Percentiles.Count];
        double floor = 0;
        for (int i = 0; i < values.Length; i++)
            values[i] = floor = Math.Max(floor, Milliseconds(Distribution.Percentiles[i].Percentile));
        return new Distribution(done.Count, done.Mean, values[0], values[1], values[2], values[3], values[4], values[5])
        {
            Unfinished = Unfinished,
            WaitedMs = _all.Max!.Value.Milliseconds,
        };
    }

    /// <summary>Latency by percentile, as in <see cref="LatencyHistogram.Curve"/>. Points among those that still waited are lower
    /// bounds.</summary>
    public IReadOnlyList<PercentilePoint> Curve()
    {
        if (Unfinished == 0)
            return _done.Curve();
        double floor = 0;
        return [.. _all.Curve().Select(p => new PercentilePoint(p.Percentile, floor = Math.Max(floor, Milliseconds(p.Percentile)))
        {
            IsAtLeast = Distribution.IsAmongUnfinished(p.Percentile, _done.Count, Unfinished),
        })];
    }

    private double Milliseconds(double percentile)
    {
        if (Distribution.IsAmongUnfinished(percentile, _done.Count, Unfinished))
            return _all.Percentile(percentile)!.Value.Milliseconds;
        double rank = Math.Max(1, Math.Ceiling(percentile / 100 * (_done.Count + Unfinished)));
        return _done.Percentile(Math.Min(100, 100 * rank / _done.Count))!.Value.Milliseconds;
    }
}
