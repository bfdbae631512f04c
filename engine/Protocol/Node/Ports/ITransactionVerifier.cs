namespace Aurigraph.Node.Ports;

/// <summary>Checks that transactions are signed by their payers. Thread-safe.</summary>
public interface ITransactionVerifier
{
    /// <summary>Returns whether the signature at the end of a transaction is valid for the bytes before it.</summary>
    /// <param name="transaction">The whole transaction, including the signature.</param>
    bool Verify(ReadOnlyMemory<byte> transaction);

    /// <summary>Gives the verdicts of <see cref="Verify"/> for many transactions, perhaps faster. No verdict depends on the other
    /// transactions.</summary>
    /// <param name="transactions">Any number of whole transactions.</param>
    /// <param name="areValid">Gets a verdict for each of them.</param>
    void VerifyTogether(ReadOnlySpan<ReadOnlyMemory<byte>> transactions, Span<bool> areValid)
    {
        for (int i = 0; i < transactions.Length; i++)
            areValid[i] = Verify(transactions[i]);
    }
}
