using Aurigraph.Consensus;
using Aurigraph.Consensus.Log;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Snapshots;

/// <summary>Decides up to where a validator compacts its log. It always keeps some entries behind the durable state. For nodes that lag
/// further it keeps more, as far as its own memory and disk can afford.</summary>
/// <param name="core">The consensus core.</param>
/// <param name="keptEntries">Entries that the log keeps behind the durable state, for lagging nodes.</param>
/// <param name="laggardEntries">Most entries that it keeps for a node that still needs them.</param>
/// <param name="snapshotAge">Entries that it keeps for such a node in addition, because a snapshot may be that old when it is
/// sent.</param>
/// <param name="catchUpEntries">Entries that it may keep for a node that has got a snapshot, if that is more than for others.</param>
public sealed class LogCompaction(
    IOrderingCore core, int keptEntries, int laggardEntries = int.MaxValue, int snapshotAge = 0, int catchUpEntries = 0)
{
    /// <summary>Limits how many entries the log keeps for a lagging subscriber, as a multiple of the entries it always keeps.</summary>
    private const int LaggardFactor = 4;

    /// <summary>Free disk that no lagging node may take: the log grows by whole segments of 64 MiB, and needs room for two.</summary>
    private const long DiskReserveBytes = 2 * (64 << 20);

    /// <summary>Bytes of an entry on disk beside its content, rounded up.</summary>
    private const long RecordBytes = 256;

    /// <summary>Whether the last decision kept entries only for a claim. It must then be repeated soon, as the disk may fill.</summary>
    public bool HoldsBack { get; private set; }

    /// <summary>Returns the last entry to drop, or null if it is not worth it yet: the log is compacted in steps.</summary>
    /// <param name="stored">The last index that the durable state includes.</param>
    /// <param name="claims">What other nodes still need. A claim to an entry that is gone already counts for nothing.</param>
    /// <param name="freeDiskBytes">Returns the free room on the log's disk; <see cref="long.MaxValue"/> if it never fills.</param>
    public LogIndex? UpTo(LogIndex stored, IEnumerable<LogClaim> claims, Func<long> freeDiskBytes)
    {
        LogIndex upTo = stored - keptEntries;
        upTo = LogIndex.Min(upTo, LogIndex.Min(core.AppliedIndex, core.DurableIndex));
        LogIndex claimed = upTo.Next;
        foreach (LogClaim claim in claims.Where(c => c.From >= core.FirstIndex))
            claimed = LogIndex.Min(claimed, LogIndex.Max(claim.From, core.LastIndex - EntriesFor(claim)));
        if (claimed <= upTo)
            claimed = LogIndex.Max(claimed, FirstAffordable(upTo, freeDiskBytes()));
        HoldsBack = claimed <= upTo;
        return claimed.Previous - core.FirstIndex < keptEntries / 4 ? null : claimed.Previous;
    }

    private long EntriesFor(LogClaim claim)
    {
        long usual = LaggardFactor * (long)keptEntries;
        return Math.Min(laggardEntries, claim.FollowsSnapshot ? Math.Max(usual, catchUpEntries) : usual) + snapshotAge;
    }

    /// <summary>Entries that only claims keep may take half of the room that the disk would have without them. The other half is for
    /// whatever else grows on it until the next decision, such as the logs of other validators.</summary>
    private LogIndex FirstAffordable(LogIndex upTo, long freeBytes)
    {
        LogIndex first = core.FirstIndex;
        if (freeBytes == long.MaxValue)
            return first;
        long held = 0;
        for (LogIndex index = first; index <= upTo; index = index.Next)
            held += BytesAt(index);
        long affordable = (freeBytes - DiskReserveBytes + held) / 2;
        for (; first <= upTo && held > affordable; first = first.Next)
            held -= BytesAt(first);
        return first;
    }

    private long BytesAt(LogIndex index)
    {
        LogEntry entry = core.Entry(index);
        return RecordBytes + (entry.Payload is BatchPayload batch ? batch.Reference.Bytes : entry.Size);
    }
}
