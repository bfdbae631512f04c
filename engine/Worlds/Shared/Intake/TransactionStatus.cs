using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Intake;

/// <summary>Status of a transaction.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="Status">PENDING: admitted and not yet final. FINALIZED: committed on a quorum. REJECTED: rejected by the node.</param>
/// <param name="AdmittedAt">When it was admitted.</param>
/// <param name="FinalizedAt">When the node that admitted it knew it to be final; null until then.</param>
/// <param name="Bytes">The whole transaction.</param>
public sealed record TransactionStatus(
    string Id, string Status, DateTimeOffset AdmittedAt, DateTimeOffset? FinalizedAt, ReadOnlyMemory<byte> Bytes)
{
    /// <summary>With ordered nonces, once this node has applied the batch: NEW if the transaction was executed, USED or TOO_OLD if it was
    /// skipped. Otherwise null.</summary>
    public string? NonceStatus { get; init; }

    /// <summary>What the ledger did with it, once this node has applied the batch.</summary>
    public TransferResult Result { get; init; }

    /// <summary>The entry of the log that holds it; zero until there is a <see cref="Result"/>.</summary>
    public LogIndex Index { get; init; }
}
