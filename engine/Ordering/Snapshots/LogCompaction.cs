using Aurigraph.Consensus;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Snapshots;

/// <summary>Decides up to where a validator compacts its log.</summary>
/// <param name="core">The consensus core.</param>
/// <param name="keptEntries">Entries that the log keeps behind the durable state, for lagging nodes.</param>
/// <param name="laggardEntries">Most entries that it keeps for a node that still needs them.</param>
/// <param name="snapshotAge">Entries that it keeps for such a node in addition, because a snapshot may be that old when it is
/// sent.</param>
public sealed class LogCompaction(IOrderingCore core, int keptEntries, int laggardEntries = int.MaxValue, int snapshotAge = 0)
{
    /// <summary>Limits how many entries the log keeps for lagging subscribers and for nodes that are receiving a snapshot, as a multiple of
    /// the entries it always keeps.</summary>
    private const int LaggardTimeout = 4;

    /// <summary>Returns the last entry to drop, or null if it is not worth it yet: the log is compacted in steps.</summary>
    /// <param name="stored">The last index that the durable state includes.</param>
    /// <param name="needed">The lowest index that another node still needs.</param>
    public LogIndex? UpTo(LogIndex stored, LogIndex needed)
    {
        LogIndex upTo = stored - keptEntries;
        needed = LogIndex.Max(needed, core.LastIndex - (Math.Min(laggardEntries, LaggardTimeout * (long)keptEntries) + snapshotAge));
        upTo = LogIndex.Min(LogIndex.Min(upTo, needed.Previous), LogIndex.Min(core.AppliedIndex, core.DurableIndex));
        return upTo - core.FirstIndex < keptEntries / 4 ? null : upTo;
    }
}
