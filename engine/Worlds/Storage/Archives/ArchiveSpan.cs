using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>Consecutive records of one log, with rising indexes and nothing missing between them. Each of its segments has at least one
/// of them. A span may be of any length, so an archive has about one for each restart and gap.</summary>
/// <param name="Log">Its log; see <see cref="ArchiveFolders"/>.</param>
/// <param name="Segment">The segment of its first record.</param>
/// <param name="Offset">Where that record begins, bytes.</param>
/// <param name="First">The index of its first entry.</param>
/// <param name="Before">The ledger's hash before that entry; null if its entries have no links.</param>
internal sealed record ArchiveSpan(int Log, long Segment, long Offset, long First, ulong? Before)
{
    /// <summary>The segment of its last record.</summary>
    public long LastSegment { get; init; } = Segment;

    /// <summary>The index of its last entry.</summary>
    public long Last { get; init; }

    /// <summary>The ledger's hash after that entry; null if its entries have no links.</summary>
    public ulong? After { get; init; }

    /// <summary>The first and the last batch of each origin. They show a gap where hashes cannot, so they are null if the span and the
    /// record before it have links.</summary>
    public IReadOnlyDictionary<NodeId, (BatchId First, BatchId Last)>? Batches { get; init; }

    /// <summary>Where its first record is.</summary>
    public (long Segment, long Offset) Place => (Segment, Offset);

    /// <summary>An empty span that stands for all that follows a state.</summary>
    public static ArchiveSpan Following(LedgerState state) => new(0, 0, 0, state.Applied.Value + 1, state.Hash)
    {
        Last = state.Applied.Value,
        After = state.Hash,
        Batches = state.Marks.ToDictionary(m => m.Origin, m =>
            (new BatchId(m.Origin, m.Incarnation, m.Sequence + 1), new BatchId(m.Origin, m.Incarnation, m.Sequence))),
    };

    /// <summary>Whether nothing is missing between two entries. Without links, only their indexes can show that.</summary>
    /// <param name="one">The index of the first, and the hash after it.</param>
    /// <param name="next">The index of the second, and the hash before it.</param>
    public static bool AreConsecutive((long Index, ulong? Hash) one, (long Index, ulong? Hash) next) =>
        one.Hash == next.Hash && (one.Hash is null ? next.Index == one.Index + 1 : next.Index > one.Index);

    /// <summary>Adds later batches of one origin to the <see cref="Batches"/> of a span.</summary>
    public static void Note(Dictionary<NodeId, (BatchId First, BatchId Last)> batches, (BatchId First, BatchId Last) later) =>
        batches[later.First.Origin] = batches.TryGetValue(later.First.Origin, out (BatchId First, BatchId Last) seen)
            ? (seen.First, later.Last.IsAfter(seen.Last) ? later.Last : seen.Last)
            : later;

    /// <summary>Joins the span that comes next in the log to this one; null if the two make no span.</summary>
    public ArchiveSpan? JoinedWith(ArchiveSpan next)
    {
        bool isNear = next.Segment - LastSegment is 0 or 1;
        if (!isNear || !AreConsecutive((Last, After), (next.First, next.Before)) || (Batches is null) != (next.Batches is null))
            return null;
        var batches = Batches?.ToDictionary();
        foreach ((BatchId First, BatchId Last) later in next.Batches?.Values ?? [])
            Note(batches!, later);
        return this with { LastSegment = next.LastSegment, Last = next.Last, After = next.After, Batches = batches };
    }
}
