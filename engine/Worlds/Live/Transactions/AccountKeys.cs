using System.Buffers.Binary;
using Aurigraph.Experiment;
using Aurigraph.Live.Crypto;
using Aurigraph.Live.Network;

namespace Aurigraph.Live.Transactions;

/// <summary>The signing keys of accounts. Accounts share <see cref="KeyCount"/> keys that are derived from a secret, or else from the
/// scenario's seed, so that every node and driver has them. Signing and verifying cost as much as with a key per account.
/// docs/reference/signatures.md tells users how they are derived.</summary>
public sealed class AccountKeys : IDisposable
{
    /// <summary>Number of keys. Account k uses key k mod this number.</summary>
    public const int KeyCount = 64;

    private const int SeedSize = 32;
    private const int FingerprintSize = 8;
    private const string Remedy = "Give all nodes and drivers the same file as `live.accountSecret`. Create one with "
        + "`openssl rand -hex 32` only for a new ledger.";

    private readonly ISigningKey[] _signing;
    private readonly IVerifyingKey[] _verifying;

    /// <summary>Derives the test keys of a seed.</summary>
    /// <param name="scheme">Any scheme except none.</param>
    /// <param name="seed">Seed of the scenario.</param>
    public AccountKeys(SignatureScheme scheme, ulong seed)
        : this(scheme, number => TestSeed(seed, number))
    {
    }

    private AccountKeys(SignatureScheme scheme, Func<int, byte[]> seedOfKey)
    {
        Scheme = SignatureSchemes.Of(scheme);
        _signing = [.. Enumerable.Range(0, KeyCount).Select(number => Scheme.SigningKey(seedOfKey(number)))];
        _verifying = [.. _signing.Select(key => Scheme.VerifyingKey(key.PublicKey.Span))];
    }

    /// <summary>The signature scheme.</summary>
    public ISignatureScheme Scheme { get; }

    /// <summary>Derives the keys of a scenario; null if it has no signatures.</summary>
    /// <exception cref="ClusterSecretException">The secret of the accounts cannot be used.</exception>
    public static AccountKeys? Of(ExperimentDefinition experiment) => experiment.Crypto.Scheme == SignatureScheme.None ? null
        : SecretOf(experiment) is { } secret
            ? new AccountKeys(experiment.Crypto.Scheme, number => secret.Derive(FormattableString.Invariant($"account key {number}")))
            : new AccountKeys(experiment.Crypto.Scheme, experiment.Seed);

    /// <summary>Tells secrets of accounts apart without revealing them; null unless the keys follow from one. Peers compare it, and data
    /// folders record it, so it must never change.</summary>
    /// <exception cref="ClusterSecretException">The secret of the accounts cannot be used.</exception>
    public static string? FingerprintOf(ExperimentDefinition experiment) =>
        SecretOf(experiment) is { } secret ? Convert.ToHexStringLower(secret.Derive("fingerprint").AsSpan(0, FingerprintSize)) : null;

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

    private static ClusterSecret? SecretOf(ExperimentDefinition experiment) =>
        experiment is { Crypto.Scheme: not SignatureScheme.None, Live.AccountSecret: { } path }
            ? ClusterSecret.Load(path, Remedy, "the accounts") : null;

    private static byte[] TestSeed(ulong seed, int number)
    {
        byte[] bytes = new byte[SeedSize];
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, seed);
        bytes[sizeof(ulong)] = (byte)(number + 1);
        return bytes;
    }
}
