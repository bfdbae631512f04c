using Aurigraph.Measurement;

namespace Aurigraph.Live.Load;

/// <summary>Measurements of a load driver. They use only the driver's own clock, so they do not depend on the clocks of the
/// nodes.</summary>
public sealed record DriverFigures
{
    /// <summary>Transactions submitted since the start.</summary>
    public required long Submitted { get; init; }

    /// <summary>Transactions that were due, but not submitted because the driver could not keep up. No other figure counts them.</summary>
    public long Unsent { get; init; }

    /// <summary>Submitted transactions that nodes acknowledged as final.</summary>
    public required long Acknowledged { get; init; }

    /// <summary>Rejected transactions by reason. Transactions that could not be sent to a node count as unreachable.</summary>
    public required IReadOnlyDictionary<string, long> Refused { get; init; }

    /// <summary>Length of the measurement window in seconds: from the end of the warm-up to the end of the load, or until the driver was
    /// stopped.</summary>
    public required double WindowSeconds { get; init; }

    /// <summary>Transactions per second that were due in the window.</summary>
    public required double OfferedTps { get; init; }

    /// <summary>Transactions per second whose acknowledgement arrived in the window.</summary>
    public required double AcknowledgedTps { get; init; }

    /// <summary>Time from when a transaction was due until its acknowledgement arrived, for transactions due in the window.</summary>
    public required Distribution Finality { get; init; }

    /// <summary>Longest delay between a due time and its submission, in milliseconds.</summary>
    public required double LatenessMs { get; init; }

    /// <summary>What became of the queries, without their staleness; null if the load has none.</summary>
    public QueryFigures? Queries { get; init; }

    /// <summary>Transactions rejected for any reason.</summary>
    public long RefusedAll => Refused.Values.Sum();

    /// <summary>Transactions that were neither acknowledged nor rejected. Their outcome is unknown.</summary>
    public long Unanswered => Submitted - Acknowledged - RefusedAll;
}
