using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Live.Export;

/// <summary>What one transaction of the database adds.</summary>
/// <param name="From">The cursor that the database must still have.</param>
/// <param name="To">The cursor after it.</param>
/// <param name="Batches">The batches between them that took effect, in log order.</param>
/// <param name="ResumedAt">The first entry after a gap that an operator accepted; null for none. A gap begins a round.</param>
internal sealed record ExportRound(ExportCursor From, ExportCursor To, IReadOnlyList<ExportedBatch> Batches, long? ResumedAt)
{
    /// <summary>The records that the batches have changed, with null for a deletion.</summary>
    public IReadOnlyDictionary<string, byte[]?> Records { get; init; } = new Dictionary<string, byte[]?>();
}

/// <summary>A final batch.</summary>
/// <param name="Index">Its log index.</param>
/// <param name="Term">Its term.</param>
/// <param name="Reference">Its ID, digest and size.</param>
/// <param name="Body">Its transactions, concatenated.</param>
/// <param name="TransactionBytes">Size of a plain transfer, in bytes.</param>
internal sealed record ExportedBatch(long Index, long Term, BatchReference Reference, ReadOnlyMemory<byte> Body, int TransactionBytes)
{
    private readonly Range[] _ranges = new TransactionRanges(Body.Span, TransactionBytes).ToArray();

    /// <summary>The outcome of each transaction, which <see cref="TransferReplay"/> fills in.</summary>
    public string[] Outcomes => field ??= new string[_ranges.Length];

    /// <summary>The same for the result code of each call.</summary>
    public int[] ResultCodes => field ??= new int[_ranges.Length];

    /// <summary>The bytes of the transaction at a position, from 0.</summary>
    public ReadOnlyMemory<byte> TransactionAt(int position) => Body[_ranges[position]];

    /// <summary>The transfer at a position, from 0.</summary>
    public Transfer TransferAt(int position) => Transfer.Read(TransactionAt(position).Span);
}

/// <summary>An account as a row of the database.</summary>
/// <param name="Balance">Its balance.</param>
/// <param name="Nonces">The nonces that it has used, if they are ordered.</param>
internal readonly record struct ExportedAccount(long Balance, NonceWindow Nonces);
