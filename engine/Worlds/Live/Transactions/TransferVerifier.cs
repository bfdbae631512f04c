using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Live.Transactions;

/// <summary>Verifies the signature of a transfer with the key of its payer.</summary>
public sealed class TransferVerifier(AccountKeys keys) : ITransactionVerifier
{
    /// <inheritdoc/>
    public bool Verify(ReadOnlySpan<byte> transaction) => keys.Verify(Transfer.Read(transaction).From, transaction);
}
