using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>What a client is told about a transaction, over HTTP or gRPC. Values that are not known are null.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="Status">PENDING, FINALIZED or REJECTED.</param>
/// <param name="Bytes">The whole transaction.</param>
/// <param name="AdmittedAt">When it was admitted.</param>
internal sealed record KnownTransaction(string Id, string Status, ReadOnlyMemory<byte> Bytes, DateTimeOffset? AdmittedAt)
{
    public const string Pending = "PENDING";

    /// <summary>When the node that admitted it knew it to be final.</summary>
    public DateTimeOffset? FinalizedAt { get; init; }

    /// <summary>NEW, USED or TOO_OLD.</summary>
    public string? NonceStatus { get; init; }

    /// <summary>What the ledger did with it.</summary>
    public TransferResult Result { get; init; }

    /// <summary>The entry of the log that holds it; zero until there is a <see cref="Result"/>.</summary>
    public LogIndex Index { get; init; }

    /// <summary>The ID of its trace, as 32 hex digits.</summary>
    public string? TraceId { get; init; }

    /// <summary>Its first bytes. Payee and amount mean nothing in a deployment.</summary>
    public Transfer Head => Transfer.Read(Bytes.Span);

    /// <summary>Whether it has a payee and an amount.</summary>
    public bool IsTransfer => Head.To >= 0;

    /// <summary>The hash of the code that it deploys; null for a transfer.</summary>
    public string? ContractHash => ContractDeployment.CodeOf(Bytes.Span) is { IsEmpty: false } code ? ContractStore.HashOf(code) : null;
}
