namespace Aurigraph.Node.Transactions;

/// <summary>What is known of a transaction even where it has no bytes.</summary>
/// <param name="Bytes">Its size with its signature.</param>
/// <param name="Kind">The kind of a call, or <see cref="Transfer"/>.</param>
public readonly record struct TransactionShape(int Bytes, byte Kind)
{
    /// <summary>Stands for a plain transfer.</summary>
    public const byte Transfer = byte.MaxValue;

    /// <summary>The shape of one whole transaction.</summary>
    public static TransactionShape Of(ReadOnlySpan<byte> transaction) =>
        new(transaction.Length, Call.IsMarked(transaction) ? Call.KindOf(transaction) : Transfer);

    /// <summary>The shapes of concatenated transactions; empty if all are plain transfers, which have so many bytes.</summary>
    public static TransactionShape[] AllOf(ReadOnlyMemory<byte> content, int transferBytes) => !Call.IsIn(content.Span, transferBytes)
        ? [] : Array.ConvertAll(new TransactionRanges(content.Span, transferBytes).ToArray(), range => Of(content.Span[range]));
}
