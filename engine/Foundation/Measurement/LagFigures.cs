namespace Aurigraph.Measurement;

/// <summary>Time from commit at the leader until a node applied an entry, milliseconds. Over the entries committed in the measurement
/// window; null without any.</summary>
public sealed record LagFigures(double? P95, double? Max)
{
    /// <summary>Takes the figures from a distribution.</summary>
    public static LagFigures Of(Distribution lag)
    {
        ArgumentNullException.ThrowIfNull(lag);
        return new LagFigures(lag.P95 ?? lag.WaitedMs, lag.Max ?? lag.WaitedMs)
        {
            P50 = lag.P50 ?? lag.WaitedMs,
            P50IsAtLeast = lag.IsAtLeast(50),
            P95IsAtLeast = lag.IsAtLeast(95),
            MaxIsAtLeast = lag.IsAtLeast(100),
            NotApplied = lag.Unfinished,
        };
    }

    /// <summary>The median, milliseconds; null without any entry.</summary>
    public double? P50 { get; init; }

    /// <summary>Whether the median is a lower bound.</summary>
    public bool P50IsAtLeast { get; init; }

    /// <summary>Whether the 95th percentile is a lower bound, because the node had not applied the entry there at the end.</summary>
    public bool P95IsAtLeast { get; init; }

    /// <summary>Whether the maximum is a lower bound.</summary>
    public bool MaxIsAtLeast { get; init; }

    /// <summary>Entries committed in the measurement window that the node had not applied at the end.</summary>
    public long NotApplied { get; init; }
}
