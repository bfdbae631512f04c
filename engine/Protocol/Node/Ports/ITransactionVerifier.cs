using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>Checks that transactions are signed by their payers. Thread-safe.</summary>
public interface ITransactionVerifier
{
    /// <summary>Returns whether the signature at the end of a transaction is valid for the bytes before it, by the rule of the protocol
    /// versions before <see cref="PeerVersions.WithSignatureGroups"/>.</summary>
    /// <param name="transaction">The whole transaction, including the signature.</param>
    bool Verify(ReadOnlySpan<byte> transaction);

    /// <summary>Checks transactions by the rule of <see cref="PeerVersions.WithSignatureGroups"/>. That rule accepts whatever
    /// <see cref="Verify"/> accepts, and with Ed25519 a few signatures more. No verdict depends on the other transactions.</summary>
    /// <param name="transactions">Any number of whole transactions.</param>
    /// <param name="areValid">Gets a verdict for each of them.</param>
    void VerifyTogether(ReadOnlySpan<ReadOnlyMemory<byte>> transactions, Span<bool> areValid)
    {
        for (int i = 0; i < transactions.Length; i++)
            areValid[i] = Verify(transactions[i].Span);
    }
}
