using System.Text;
using Aurigraph.Experiment;
using static System.FormattableString;

namespace Aurigraph.Rollout.Credentials;

/// <summary>The section of a rollout's README.md about its token and certificates.</summary>
internal static class CredentialsGuide
{
    /// <summary>The section; empty for a rollout that has neither.</summary>
    /// <param name="experiment">The experiment as it is rolled out.</param>
    /// <param name="hasAuthorityKey">Whether the rollout issues its certificates.</param>
    public static string Text(ExperimentDefinition experiment, bool hasAuthorityKey)
    {
        LiveSettings live = experiment.Live;
        if (live is { Token: null, Certificates: null })
            return "";
        StringBuilder text = new("## Token and certificates\n\nOnly you can read these files. The nodes get them at their start.\n\n");
        if (live.Token is { } token)
            text.Append($"- Clients send the line in the file {token} as `Authorization: Bearer TOKEN`. ")
                .Append("Account keys are test keys, so whoever has the token can spend from any account.\n");
        if (live.Certificates is not { } files)
            return text.Append("- There are no certificates, so the token travels without encryption. `rollout --secure` adds them.\n\n")
                .ToString();
        text.Append($"- Nodes and drivers use {files.Certificate} and {files.PrivateKey}. Clients with TLS trust {files.Authority}.\n")
            .Append("- The gateway speaks TLS with the nodes over HTTP, and passes gRPC on as it comes. ")
            .Append(experiment.Workload.UsesTls ? "Its clients must speak TLS.\n" : "Its HTTP port takes plain text.\n");
        if (live.Token is not null && !experiment.Workload.UsesTls)
            text.Append("- Nodes take plain text too, in which the token is not encrypted. `workload.client.tls: true` refuses that.\n");
        if (hasAuthorityKey)
            text.Append($"- {RolloutCredentials.AuthorityKeyPath} signs certificates. Copy it to no host.\n")
                .Append(Invariant($"- Certificates last {ClusterAuthority.LifetimeDays} days. "))
                .Append(Invariant($"Run `rollout` in their last {ClusterAuthority.RenewalDays} days, and restart the nodes.\n"));
        return text.Append('\n').ToString();
    }
}
