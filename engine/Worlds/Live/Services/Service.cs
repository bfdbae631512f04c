using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Live.Services;

/// <summary>A server beside the nodes, as messages name it.</summary>
/// <param name="Name">Its key in <c>live</c>.</param>
/// <param name="Product">Its name for people.</param>
/// <param name="Address">Where it listens.</param>
internal sealed record Service(string Name, string Product, NodeAddress Address)
{
    /// <summary>The name of PostgreSQL in keys and metrics.</summary>
    public const string PostgresName = "postgres";

    /// <summary>The name of Redis in keys and metrics.</summary>
    public const string RedisName = "redis";

    private const long PasswordBytesMax = 1_000;
    private const long AuthorityBytesMax = 1_000_000;

    /// <summary>The server of <c>live.postgres</c>.</summary>
    public static Service Of(PostgresSettings postgres) => new(PostgresName, "PostgreSQL", postgres.Address);

    /// <summary>The server of <c>live.redis</c>.</summary>
    public static Service Of(RedisSettings redis) => new(RedisName, "Redis", redis.Address);

    /// <summary>A sentence about the server.</summary>
    /// <param name="predicate">What follows its name and address, without a full stop.</param>
    public string Says(string predicate) =>
        $"live.{Name}: {Product} at {(Address.Host.Contains(':') ? $"[{Address.Host}]" : Address.Host)}:{Address.Port} {predicate}.";

    /// <summary>The sentence for a server that does not answer.</summary>
    public string IsSilent(string cause) => Says($"does not answer ({cause.TrimEnd('.')}); start it, or correct `live.{Name}.at`");

    /// <summary>The sentence for a server whose certificate is not accepted, or that speaks no TLS.</summary>
    public string IsUnverified(string cause) => Says($"cannot be verified ({cause.TrimEnd('.')}); give it TLS with a certificate for "
        + $"{Address.Host} and name its authority as `live.{Name}.authority`, or set `live.{Name}.tls: false`");

    /// <summary>Makes a client of TLS trust only the authorities in a file. Without a file, it trusts what the system does.</summary>
    /// <exception cref="ServiceException">The file cannot be read, or holds no certificate.</exception>
    public SslClientAuthenticationOptions Trusting(string? path, SslClientAuthenticationOptions options)
    {
        if (path is null)
            return options;
        X509ChainPolicy policy = new() { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        string remedy = $"correct `live.{Name}.authority`";
        try
        {
            policy.CustomTrustStore.ImportFromPem(InputFile.ReadText(path, AuthorityBytesMax));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new ServiceException(Says($"has no authority: cannot read {path} ({failure.Message.TrimEnd('.')}); {remedy}"), failure);
        }
        options.CertificateChainPolicy = policy.CustomTrustStore.Count > 0 ? policy
            : throw new ServiceException(Says($"has no authority: {path} holds no certificate in PEM form; {remedy}"));
        return options;
    }

    /// <summary>Reads the password: the file's only line. A relative path starts at the working directory.</summary>
    /// <param name="path">The file; null for no password.</param>
    /// <exception cref="ServiceException">The file cannot be read, or has not exactly one line.</exception>
    public string? ReadPassword(string? path)
    {
        if (path is null)
            return null;
        string remedy = $"put the password into that file as its only line, or correct `live.{Name}.password`";
        try
        {
            string password = InputFile.ReadText(path, PasswordBytesMax).TrimEnd('\r', '\n');
            return password.Length > 0 && !password.Any(char.IsControl) ? password
                : throw new ServiceException(Says($"has no password: {path} is empty, or is not one line of text; {remedy}"));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ServiceException(Says($"has no password: cannot read {path} ({failure.Message.TrimEnd('.')}); {remedy}"), failure);
        }
    }
}
