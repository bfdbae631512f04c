using Aurigraph.Node.Operations;
using Aurigraph.Node.Records;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>The state after an index was applied, as stored in snapshots and checkpoints. Immutable.</summary>
/// <param name="Applied">The last applied index.</param>
/// <param name="Hash">Chained hash of (index, origin, sequence, count, bytes) of every applied batch and (index, operation, result) of
/// every applied operation. After the <see cref="LedgerSwitch"/>, it includes the digest of each batch, too.</param>
/// <param name="Marks">The last applied batch of each origin, ordered by origin.</param>
public sealed record LedgerState(LogIndex Applied, ulong Hash, IReadOnlyList<OriginMark> Marks)
{
    /// <summary>The term of the last applied entry; 0 if there is none.</summary>
    public Term Term { get; init; }

    /// <summary>The members as of the last applied entry. Null until the first membership change; the members are then those in the
    /// settings.</summary>
    public MemberConfiguration? Configuration { get; init; }

    /// <summary>The key-value store.</summary>
    public StoreState Store { get; init; } = StoreState.Empty;

    /// <summary>The most recently executed transfers, oldest first, which must not be executed again. At most
    /// <see cref="RecentTransfers.Capacity"/>; empty if transactions are not materialised.</summary>
    public IReadOnlyList<Transfer> Recent { get; init; } = [];

    /// <summary>The deployed code. <see cref="Hash"/> covers it through the digests of its batches.</summary>
    public ContractStore Contracts { get; init; } = ContractStore.Empty;

    /// <summary>The totals of the records that are stored with this state; none on a node that does not execute transactions.</summary>
    public RecordTotals Records { get; init; }

    /// <summary>The last applied batch of each origin, by ID.</summary>
    internal IEnumerable<BatchId> LastBatches => Marks.Select(m => new BatchId(m.Origin, m.Incarnation, m.Sequence));

    /// <summary>Returns the position of this state in the log; null if nothing is applied.</summary>
    /// <param name="initial">The members before the first change.</param>
    public SnapshotMark? Mark(MemberConfiguration initial) =>
        Applied == LogIndex.Zero ? null : new SnapshotMark(Applied, Term, Configuration ?? initial);

    /// <summary>The initial state, with nothing applied.</summary>
    public static LedgerState Empty { get; } = new(LogIndex.Zero, StableHash.Empty, []);
}

/// <summary>The last applied batch of an origin.</summary>
/// <param name="Origin">The origin.</param>
/// <param name="Incarnation">Its incarnation.</param>
/// <param name="Sequence">Its sequence number within the incarnation.</param>
public readonly record struct OriginMark(NodeId Origin, long Incarnation, long Sequence);
