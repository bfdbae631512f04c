using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Appends;

/// <summary>An append that waits for bodies.</summary>
internal sealed class ParkedAppend(EntryMessage append, VirtualTime arrived)
{
    // Up to this many entries, going through them costs less than an index.
    private const int UnindexedMax = 16;

    // The last entry that refers to each batch. Built at the first question.
    private Dictionary<BatchId, LogIndex>? _indexOf;

    /// <summary>What is left of the append: its first entries may have entered the log already.</summary>
    public EntryMessage Append { get; set; } = append;

    /// <summary>When it arrived.</summary>
    public VirtualTime Arrived { get; } = arrived;

    /// <summary>The number of lost bodies when all bodies of this append were last seen here; null if they never were. While no further
    /// body is lost, nothing needs to be pulled for it.</summary>
    public long? CompleteAtLosses { get; set; }

    /// <summary>Whether an entry that is left refers to a batch.</summary>
    public bool Names(BatchId id)
    {
        if (Append.Entries.Count > UnindexedMax)
            return (_indexOf ??= IndexOf(Append.Entries)).TryGetValue(id, out LogIndex index) && index > Append.PreviousIndex;
        foreach (LogEntry entry in Append.Entries)
        {
            if (entry.Payload is BatchPayload batch && batch.Reference.Id == id)
                return true;
        }
        return false;
    }

    private static Dictionary<BatchId, LogIndex> IndexOf(EntrySlice entries)
    {
        Dictionary<BatchId, LogIndex> indexOf = new(entries.Count);
        foreach (LogEntry entry in entries)
        {
            if (entry.Payload is BatchPayload batch)
                indexOf[batch.Reference.Id] = entry.Index;
        }
        return indexOf;
    }
}
