using Aurigraph.Node.Operations;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>An entry has been applied.</summary>
/// <param name="Entry">The entry.</param>
/// <param name="CommittedAt">When the node learned that it was committed.</param>
internal sealed record EntryApplied(LogEntry Entry, VirtualTime CommittedAt)
{
    /// <summary>The result of an operation; null if there is none.</summary>
    public StoreResult? Result { get; init; }
}
