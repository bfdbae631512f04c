using Aurigraph.Experiment;

namespace Aurigraph.Rollout.Credentials;

/// <summary>A file that only its owner may read, and that Compose or systemd hands to the processes that need it.</summary>
/// <param name="Name">Name of the secret in Compose.</param>
/// <param name="Path">Path within the rollout, and within the folder of a host.</param>
/// <param name="Key">The key of the scenario that names the file; empty if nodes do not read it.</param>
internal record CredentialFile(string Name, string Path, string Key)
{
    /// <summary>Where containers find their secrets.</summary>
    public const string ContainerFolder = "/run/secrets";

    /// <summary>Path in a container.</summary>
    public string InContainer => $"{ContainerFolder}/{Name}";

    /// <summary>Path in a systemd unit.</summary>
    public string InUnit => $"${{CREDENTIALS_DIRECTORY}}/{Path}";

    /// <summary>Variable that Compose reads it from.</summary>
    public string Variable => $"AURIGRAPH_{Name.ToUpperInvariant().Replace('-', '_').Replace('.', '_')}";

    /// <summary>The token, the secret of the accounts and the certificates that every node reads.</summary>
    /// <param name="live">Settings with paths within the rollout: see <see cref="RolloutCredentials.AppliedTo"/>.</param>
    public static IEnumerable<CredentialFile> OfNodes(LiveSettings live)
    {
        if (live.Token is { } token)
            yield return new(token, token, "live.token");
        if (live.AccountSecret is { } accounts)
            yield return new(accounts, accounts, "live.accountSecret");
        if (live.Certificates is not { } files)
            yield break;
        yield return new(files.Certificate, files.Certificate, "live.certificates.certificate");
        yield return new(files.PrivateKey, files.PrivateKey, "live.certificates.key");
        yield return new(files.Authority, files.Authority, "live.certificates.authority");
    }

    /// <summary>What the gateway reads: the authority to check nodes, and a certificate for its own clients.</summary>
    public static IEnumerable<CredentialFile> OfGateway(ExperimentDefinition experiment) =>
        OfNodes(experiment.Live with { Token = null, AccountSecret = null });
}
