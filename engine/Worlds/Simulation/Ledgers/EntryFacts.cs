using System.Collections.Immutable;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>The plain model after a committed entry.</summary>
/// <param name="CommittedAt">When the first node learned that the entry is committed.</param>
/// <param name="Hash">The hash of all balances and records.</param>
/// <param name="Contracts">The number of contracts.</param>
/// <param name="Values">The key-value store.</param>
/// <param name="Batch">The batch that the entry orders; null if it orders none.</param>
/// <param name="Results">One for each transaction; null unless the entry orders a batch for the first time.</param>
internal sealed record EntryFacts(
    VirtualTime CommittedAt, ulong Hash, int Contracts, ImmutableDictionary<string, string> Values, BatchReference? Batch,
    PlainResult[]? Results)
{
    /// <summary>The totals of the records.</summary>
    public RecordTotals Records { get; init; }
}

/// <summary>What the plain model did with a transaction.</summary>
/// <param name="Result">The outcome.</param>
/// <param name="Earlier">The entry that has executed the same transaction or nonce before, and how many executions ago; null if none
/// has.</param>
internal readonly record struct PlainResult(TransferResult Result, (long Entry, long Age)? Earlier);
