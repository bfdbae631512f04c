using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>The signatures of simulated transactions. Checking one only costs time, so a valid one is all zeros, and a forged one has a
/// mark in its last byte.</summary>
internal sealed class MarkedSignatures : ITransactionVerifier
{
    /// <summary>Marks the signature at the end of a transaction as forged.</summary>
    public static void Forge(Span<byte> transaction) => transaction[^1] = 1;

    /// <summary>Whether a signed transaction has the mark.</summary>
    public static bool IsForged(ReadOnlySpan<byte> transaction) => transaction[^1] != 0;

    /// <inheritdoc/>
    public bool Verify(ReadOnlySpan<byte> transaction) => !IsForged(transaction);
}
