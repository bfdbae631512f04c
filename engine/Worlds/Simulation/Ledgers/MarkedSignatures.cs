using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>The signatures of simulated transactions. Checking one only costs time, so a valid one is all zeros. A mark in the last byte
/// makes it forged.</summary>
internal sealed class MarkedSignatures : ITransactionVerifier
{
    /// <summary>Marks the signature at the end of a transaction as forged.</summary>
    public static void Forge(Span<byte> transaction) => transaction[^1] = 1;

    /// <summary>Whether a signed transaction is invalid.</summary>
    public static bool IsForged(ReadOnlySpan<byte> transaction) => transaction[^1] != 0;

    /// <inheritdoc/>
    public bool Verify(ReadOnlyMemory<byte> transaction) => !IsForged(transaction.Span);
}
