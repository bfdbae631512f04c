using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>The signatures of simulated transactions. Checking one only costs time, so a valid one is all zeros. A mark in the last byte
/// makes it forged, or <i>disputed</i>: valid by the rule for groups, and invalid by the rule of older protocol versions.</summary>
internal sealed class MarkedSignatures : ITransactionVerifier
{
    private const byte Disputed = 2;

    /// <summary>Marks the signature at the end of a transaction as forged.</summary>
    public static void Forge(Span<byte> transaction) => transaction[^1] = 1;

    /// <summary>Marks the signature at the end of a transaction as disputed.</summary>
    public static void Dispute(Span<byte> transaction) => transaction[^1] = Disputed;

    /// <summary>Whether a signed transaction is invalid by both rules.</summary>
    public static bool IsForged(ReadOnlySpan<byte> transaction) => transaction[^1] is not (0 or Disputed);

    /// <summary>Whether the two rules differ on a signed transaction.</summary>
    public static bool IsDisputed(ReadOnlySpan<byte> transaction) => transaction[^1] == Disputed;

    /// <inheritdoc/>
    public bool Verify(ReadOnlySpan<byte> transaction) => transaction[^1] == 0;

    /// <inheritdoc/>
    public void VerifyTogether(ReadOnlySpan<ReadOnlyMemory<byte>> transactions, Span<bool> areValid)
    {
        for (int i = 0; i < transactions.Length; i++)
            areValid[i] = !IsForged(transactions[i].Span);
    }
}
