using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Proposals;

/// <summary>The references of one origin that wait at the leader, by sequence. Remembers when all their bodies were present, so that the
/// search for missing bodies need not scan all references each time.</summary>
/// <param name="constants">Those that a simulation has lowered; null for none.</param>
internal sealed class PendingReferences(NodeConstants? constants = null) : SortedList<long, PendingReference>
{
    private bool _hasAllBodies = true;
    private BatchId _reportedGap;
    private VirtualTime _gapReportedAt;
    private long _losses;

    /// <summary>Decides how often these references are searched for missing bodies.</summary>
    public SearchPace Pace { get; } = new(constants ?? NodeConstants.Usual);

    /// <summary>Returns the reference with the lowest sequence, without an enumerator. There must be one.</summary>
    public KeyValuePair<long, PendingReference> First() => new(GetKeyAtIndex(0), GetValueAtIndex(0));

    /// <summary>Adds a reference unless it already waits.</summary>
    /// <param name="waiting">The reference.</param>
    /// <param name="isHere">Whether this node has its body.</param>
    public void Add(PendingReference waiting, bool isHere)
    {
        this.TryAdd(waiting.Reference.Id.Sequence, waiting);
        _hasAllBodies &= isHere;
    }

    /// <summary>Whether all bodies were present at the last scan and none was lost since.</summary>
    /// <param name="losses">How many bodies the node has lost so far.</param>
    public bool HasAllBodies(long losses) => _hasAllBodies && _losses == losses;

    /// <summary>Whether to tell the origin that an earlier batch is missing: at once, and again when it has not arrived after a
    /// while.</summary>
    /// <param name="due">The missing batch.</param>
    /// <param name="now">The current time.</param>
    /// <param name="again">The time after which to repeat the message.</param>
    public bool ShouldReportGap(BatchId due, VirtualTime now, Duration again)
    {
        if (due == _reportedGap && now - _gapReportedAt < again)
            return false;
        (_reportedGap, _gapReportedAt) = (due, now);
        return true;
    }

    /// <summary>Records the result of a scan for missing bodies.</summary>
    /// <param name="allHere">Whether all bodies are present.</param>
    /// <param name="losses">How many bodies the node has lost so far.</param>
    public void RecordScan(bool allHere, long losses) => (_hasAllBodies, _losses) = (allHere, losses);
}
