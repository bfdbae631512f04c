using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>What a <see cref="LedgerApplier"/> tells its owner.</summary>
internal abstract record LedgerReport;

/// <summary>An entry has been applied.</summary>
/// <param name="Entry">The entry.</param>
/// <param name="CommittedAt">When the node learned that it was committed.</param>
internal sealed record EntryApplied(LogEntry Entry, VirtualTime CommittedAt) : LedgerReport
{
    /// <summary>The result of an operation; null if there is none.</summary>
    public StoreResult? Result { get; init; }
}

/// <summary>Consecutive entries have been applied in one go.</summary>
internal sealed record EntriesApplied(List<EntryApplied> Entries) : LedgerReport;

/// <summary>The answer to a <see cref="ReadValue"/>.</summary>
/// <param name="Read">Identifies the read to the caller.</param>
/// <param name="Result">The value of the key.</param>
internal sealed record ValueRead(long Read, StoreResult Result) : LedgerReport;

/// <summary>The answer to <see cref="LedgerApplier.Capture"/>. Follows every <see cref="EntryApplied"/> up to this state.</summary>
/// <param name="State">The state.</param>
/// <param name="For">The node that needs it.</param>
internal sealed record StateCaptured(LedgerState State, NodeId For) : LedgerReport
{
    /// <summary>State and balances as bytes. Empty if the run keeps no accounts, or if they are in <see cref="Image"/>.</summary>
    public ReadOnlyMemory<byte> Content { get; init; }

    /// <summary>State and balances on disk; the receiver must dispose of it. Null if balances are not on disk.</summary>
    public IStateImage? Image { get; init; }

    /// <summary>The answer with an image; with the empty state if the store had none.</summary>
    public static StateCaptured Of(IStateImage? image, NodeId taker) => new(image?.State ?? LedgerState.Empty, taker) { Image = image };
}

/// <summary>A snapshot has replaced the state and is durable.</summary>
/// <param name="State">The state.</param>
/// <param name="Dropped">Waiting entries that the snapshot includes. No <see cref="EntryApplied"/> follows for them.</param>
internal sealed record StateRestored(LedgerState State, IReadOnlyList<LogEntry> Dropped) : LedgerReport;

/// <summary>The state up to an index is durable.</summary>
/// <param name="Applied">The index.</param>
internal sealed record StateDurable(LogIndex Applied) : LedgerReport;
