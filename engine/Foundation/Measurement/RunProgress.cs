using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>What a run tells its observers while it goes on.</summary>
/// <param name="Time">Time since the start of the load.</param>
public sealed record RunProgress(VirtualTime Time)
{
    /// <summary>The second that has just ended; null between the ends of two seconds. Its finality includes the transactions that are not
    /// final yet, so it can still grow.</summary>
    public TimelineRow? Second { get; init; }

    /// <summary>Transactions submitted so far; 0 in a live run.</summary>
    public long Submitted { get; init; }

    /// <summary>Transactions that became final so far; 0 in a live run.</summary>
    public long Final { get; init; }

    /// <summary>The faults that have fired since the last report.</summary>
    public IReadOnlyList<FaultSpan> Faults { get; init; } = [];
}
