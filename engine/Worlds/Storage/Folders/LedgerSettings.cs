using System.Globalization;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Schedules;
using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.Folders;

/// <summary>The settings that give the bytes of a data folder their meaning, besides those of its <see cref="NodeIdentity"/>.</summary>
/// <param name="TransactionSize">Bytes of a plain transfer without its signature. Bodies do not say where one ends.</param>
/// <param name="Crypto">The signatures.</param>
/// <param name="Seed">The seed, from which the keys of the accounts follow.</param>
/// <param name="Accounts">The accounts. A transfer to or from another one is not executed.</param>
/// <param name="Protocol">The consensus protocol, by whose rules entries count as committed.</param>
public sealed record LedgerSettings(
    long TransactionSize, CryptoSettings Crypto, ulong Seed, AccountSettings Accounts, OrderingProtocol Protocol)
{
    /// <summary>Returns whether a transaction has a valid signature by these settings; null if there are no signatures.</summary>
    public Func<ReadOnlyMemory<byte>, bool>? IsSigned { get; init; }

    /// <summary>The fingerprint of the secret from which the keys of the accounts follow; null if they follow from the seed.</summary>
    public string? KeyFingerprint { get; init; }

    /// <summary>The name and the version of the user's own application; empty for the built-in one, which a folder does not name.</summary>
    public string Application { get; init; } = "";

    /// <summary>The earlier versions and the skipped calls of that application.</summary>
    public ExecutionSchedule Schedule { get; init; } = ExecutionSchedule.Empty;

    /// <summary>Bytes of a plain transfer with its signature.</summary>
    internal long TransactionBytes => TransactionSize + Crypto.SignatureSize.Bytes;

    /// <summary>The value of <c>crypto.scheme</c>.</summary>
    internal string Scheme => Crypto.Scheme switch
    {
        SignatureScheme.None => "none",
        SignatureScheme.Ed25519 => "ed25519",
        SignatureScheme.EcdsaP256 => "ecdsa-p256",
        SignatureScheme.MlDsa44 => "ml-dsa-44",
        SignatureScheme.MlDsa65 => "ml-dsa-65",
        SignatureScheme.MlDsa87 => "ml-dsa-87",
        _ => throw new InvalidOperationException($"Unknown signature scheme: {Crypto.Scheme}."),
    };

    /// <summary>A value of <see cref="Application"/> in words.</summary>
    public static string Describe(string application) =>
        application.Split(' ') is [var name, var version] ? $"version {version} of `{name}`" : $"the built-in `{Payments.OwnName}`";

    /// <summary>The keys and their values as a scenario has them. Both are part of the folder's format.</summary>
    internal IEnumerable<(string Key, string Value)> Values()
    {
        yield return ("workload.transactionSize", string.Create(CultureInfo.InvariantCulture, $"{TransactionSize}B"));
        yield return ("workload.accounts.count", Accounts.Count.ToString(CultureInfo.InvariantCulture));
        yield return ("consensus.protocol", Protocol.Name);
        yield return ("crypto.scheme", Scheme);
        if (Application.Length > 0)
            yield return (StoredSettings.ApplicationKey, Application + Schedule.Encode());
        // Both sources of keys share a line, because only the lines that a folder and a scenario both have are compared.
        string keys = KeyFingerprint is null ? Seed.ToString(CultureInfo.InvariantCulture) : $"unused, live.accountSecret {KeyFingerprint}";
        if (Crypto.Scheme != SignatureScheme.None)
            yield return ("seed", keys);
    }
}
