using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>Consecutive records of one segment, with rising indexes and nothing missing between them.</summary>
/// <param name="Log">Its log; see <see cref="ArchiveFolders"/>.</param>
/// <param name="Segment">Its segment.</param>
/// <param name="Offset">Where its first record begins, bytes.</param>
/// <param name="First">The index of its first entry.</param>
/// <param name="Before">The ledger's hash before that entry; null if its entries have no links.</param>
internal sealed record ArchiveSpan(int Log, long Segment, long Offset, long First, ulong? Before)
{
    /// <summary>The index of its last entry.</summary>
    public long Last { get; init; }

    /// <summary>The ledger's hash after that entry; null if its entries have no links.</summary>
    public ulong? After { get; init; }

    /// <summary>The first and the last batch of each origin. They show a gap where hashes cannot, so they are null if the span continues
    /// the one before by its link.</summary>
    public IReadOnlyDictionary<NodeId, (BatchId First, BatchId Last)>? Batches { get; init; }

    /// <summary>An empty span that stands for all that follows a state.</summary>
    public static ArchiveSpan Following(LedgerState state) => new(0, 0, 0, state.Applied.Value + 1, state.Hash)
    {
        Last = state.Applied.Value,
        After = state.Hash,
        Batches = state.Marks.ToDictionary(m => m.Origin, m =>
            (new BatchId(m.Origin, m.Incarnation, m.Sequence + 1), new BatchId(m.Origin, m.Incarnation, m.Sequence))),
    };
}
