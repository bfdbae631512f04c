using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Live.Transactions;
using static System.FormattableString;

namespace Aurigraph.Rollout.Credentials;

/// <summary>The section of a rollout's README.md about its token, keys and certificates.</summary>
internal static class CredentialsGuide
{
    /// <summary>The section; empty for a rollout that has none.</summary>
    /// <param name="experiment">The experiment as it is rolled out.</param>
    /// <param name="hasAuthorityKey">Whether the rollout issues its certificates.</param>
    public static string Text(ExperimentDefinition experiment, bool hasAuthorityKey)
    {
        LiveSettings live = experiment.Live;
        if (live is { Token: null, Certificates: null, AccountSecret: null })
            return "";
        StringBuilder text = new("## Token, keys and certificates\n\n");
        text.Append("Only you can read these files. The nodes get them at their start.\n\n");
        if (live.Token is { } token)
            text.Append($"- Clients send the line in the file {token} as `Authorization: Bearer TOKEN`, to submit and to read.\n");
        if (experiment.Crypto.Scheme != SignatureScheme.None)
            text.Append(live.AccountSecret is { } secret ? KeysFrom(secret) : "- The keys of the accounts follow from the seed.\n");
        if (live.Certificates is not { } files)
            return text.Append("- There are no certificates, so nothing is encrypted.\n\n").ToString();
        text.Append($"- Nodes and drivers use {files.Certificate} and {files.PrivateKey}. Clients with TLS trust {files.Authority}.\n")
            .Append("- The gateway passes gRPC on as it comes. ")
            .Append(ClientTls.IsRequired(experiment) ? "All clients must speak TLS.\n" : "It and the nodes also take plain text.\n");
        if (hasAuthorityKey)
            text.Append($"- {RolloutCredentials.AuthorityKeyPath} signs certificates. Copy it to no host.\n")
                .Append(Invariant($"- Certificates last {ClusterAuthority.LifetimeDays} days. "))
                .Append(Invariant($"Run `rollout` in their last {ClusterAuthority.RenewalDays} days, and restart the nodes.\n"));
        return text.Append('\n').ToString();
    }

    private static string KeysFrom(string secret) =>
        $"- The keys of the accounts follow from {secret}. **Keep a copy:** the ledger cannot run without it. This prints the key of "
        + "account 7, as docs/reference/signatures.md explains:\n"
        + Invariant($"  `printf 'account key %d' $((7 % {AccountKeys.KeyCount})) ")
        + $"| openssl mac -digest SHA256 -macopt hexkey:$(cat {secret}) HMAC`\n";
}
