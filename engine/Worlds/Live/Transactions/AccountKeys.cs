using System.Buffers.Binary;
using Aurigraph.Experiment;
using Aurigraph.Live.Crypto;

namespace Aurigraph.Live.Transactions;

/// <summary>The signing keys of accounts, for test networks only. Accounts share <see cref="KeyCount"/> keys that are derived from the
/// scenario's seed, so that every node and driver has them. Signing and verifying cost as much as with a key per account.</summary>
public sealed class AccountKeys : IDisposable
{
    /// <summary>Number of keys. Account k uses key k mod this number.</summary>
    public const int KeyCount = 64;

    private readonly ISigningKey[] _signing;
    private readonly IVerifyingKey[] _verifying;

    /// <summary>Derives the keys of a scenario.</summary>
    /// <param name="scheme">Any scheme except none.</param>
    /// <param name="seed">Seed of the scenario.</param>
    public AccountKeys(SignatureScheme scheme, ulong seed)
    {
        Scheme = SignatureSchemes.Of(scheme);
        _signing = new ISigningKey[KeyCount];
        _verifying = new IVerifyingKey[KeyCount];
        Span<byte> keySeed = stackalloc byte[Scheme.SeedSize];
        for (int i = 0; i < KeyCount; i++)
        {
            keySeed.Clear();
            BinaryPrimitives.WriteUInt64LittleEndian(keySeed, seed);
            keySeed[8] = (byte)(i + 1);
            _signing[i] = Scheme.SigningKey(keySeed);
            _verifying[i] = Scheme.VerifyingKey(_signing[i].PublicKey.Span);
        }
    }

    /// <summary>The signature scheme.</summary>
    public ISignatureScheme Scheme { get; }

    /// <summary>Signs a transaction.</summary>
    /// <param name="account">The payer.</param>
    /// <param name="transaction">The whole transaction. The signature is written to its end.</param>
    public void Sign(long account, Span<byte> transaction) =>
        _signing[(int)((ulong)account % KeyCount)].Sign(transaction[..^Scheme.SignatureSize], transaction[^Scheme.SignatureSize..]);

    /// <summary>Whether a transaction has a valid signature of its payer.</summary>
    /// <param name="account">The payer.</param>
    /// <param name="transaction">The whole transaction, including the signature.</param>
    public bool Verify(long account, ReadOnlySpan<byte> transaction) =>
        _verifying[(int)((ulong)account % KeyCount)].Verify(transaction[..^Scheme.SignatureSize], transaction[^Scheme.SignatureSize..]);

    /// <summary>The encoded public key of an account.</summary>
    internal ReadOnlyMemory<byte> PublicKeyOf(long account) => _signing[(int)((ulong)account % KeyCount)].PublicKey;

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (ISigningKey key in _signing)
            key.Dispose();
        foreach (IVerifyingKey key in _verifying)
            key.Dispose();
    }
}
