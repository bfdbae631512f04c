using System.Buffers;
using Aurigraph.Experiment;
using Aurigraph.Live.Crypto.Edwards;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Live.Transactions;

/// <summary>Verifies the signature of a transfer with the key of its payer.</summary>
public sealed class TransferVerifier(AccountKeys keys) : ITransactionVerifier
{
    /// <summary>Whether this processor checks signatures of a scheme faster in a group than one by one.</summary>
    public static bool GainsFromGroups(SignatureScheme scheme) => scheme == SignatureScheme.Ed25519 && Lanes.AreFast;

    /// <summary>Whether it checks several signatures at once where the scheme allows that. No verdict depends on it.</summary>
    public bool FormsGroups { get; init; } = true;

    /// <inheritdoc/>
    public bool Verify(ReadOnlyMemory<byte> transaction)
    {
        if (keys.Scheme.Scheme != SignatureScheme.Ed25519)
            return keys.Verify(Transfer.Read(transaction.Span).From, transaction.Span);
        bool isValid = false;
        Ed25519Verifier.OfThread.Verify([Split(transaction)], new Span<bool>(ref isValid));
        return isValid;
    }

    /// <inheritdoc/>
    public void VerifyTogether(ReadOnlySpan<ReadOnlyMemory<byte>> transactions, Span<bool> areValid)
    {
        if (keys.Scheme.Scheme != SignatureScheme.Ed25519 || !FormsGroups)
        {
            for (int i = 0; i < transactions.Length; i++)
                areValid[i] = Verify(transactions[i]);
            return;
        }
        SignedMessage[] rented = ArrayPool<SignedMessage>.Shared.Rent(transactions.Length);
        Span<SignedMessage> messages = rented.AsSpan(0, transactions.Length);
        for (int i = 0; i < transactions.Length; i++)
            messages[i] = Split(transactions[i]);
        Ed25519Verifier.OfThread.Verify(messages, areValid);
        messages.Clear(); // Or the pool would keep the transactions alive.
        ArrayPool<SignedMessage>.Shared.Return(rented);
    }

    /// <summary>Checks a small group, so that no client waits while that code is compiled.</summary>
    internal void Practise()
    {
        if (!GainsFromGroups(keys.Scheme.Scheme))
            return;
        byte[] transaction = new byte[Transfer.MinSize + SignatureGroup.SignatureSize];
        keys.Sign(0, transaction);
        ReadOnlyMemory<byte>[] group = [.. Enumerable.Repeat(transaction, 2 * Lanes.Count)];
        VerifyTogether(group, new bool[group.Length]);
    }

    private SignedMessage Split(ReadOnlyMemory<byte> transaction) => new(
        keys.PublicKeyOf(Transfer.Read(transaction.Span).From),
        transaction[..^SignatureGroup.SignatureSize], transaction[^SignatureGroup.SignatureSize..]);
}
