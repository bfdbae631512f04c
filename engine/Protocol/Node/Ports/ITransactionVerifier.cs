namespace Aurigraph.Node.Ports;

/// <summary>Checks that transactions are signed by their payers. Thread-safe.</summary>
public interface ITransactionVerifier
{
    /// <summary>Returns whether the signature at the end of a transaction is valid for the bytes before it.</summary>
    /// <param name="transaction">The whole transaction, including the signature.</param>
    bool Verify(ReadOnlySpan<byte> transaction);
}
