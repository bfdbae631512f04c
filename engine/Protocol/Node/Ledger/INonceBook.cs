using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Ledger;

/// <summary>The <see cref="NonceWindow"/> of each payer, in a ledger with <see cref="AccountSettings.HasNonces"/>.</summary>
internal interface INonceBook
{
    /// <summary>Checks the nonces of transfers that are about to be executed, in order, and marks those that are new as used. The nonce of
    /// an unknown payer is always new: such a transfer has no effect.</summary>
    void UseNonces(ReadOnlySpan<Transfer> transfers, Span<NonceStatus> statuses);
}
