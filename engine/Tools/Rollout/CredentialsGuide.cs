using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Hosts;

namespace Aurigraph.Rollout;

/// <summary>The section of a rollout's README.md that says which token and certificate files each host needs.</summary>
internal static class CredentialsGuide
{
    private const string Folder = "/etc/aurigraph-keys";

    /// <summary>The section; empty for a rollout that stays on loopback and whose scenario has neither.</summary>
    public static string Text(ExperimentDefinition experiment, IReadOnlyList<HostPlan> hosts)
    {
        if (hosts.Count == 0 && experiment.Live is { Token: null, Certificates: null })
            return "";
        StringBuilder text = new($"""
            ## Add a token and certificates

            The rollout includes neither. Copy these files to {Folder}. Keep the key of the authority away from all hosts.

            | host | for a token | for certificates | DNS names in nodes.pem |
            | --- | --- | --- | --- |

            """);
        if (hosts.Count == 0)
            Row(text, experiment, "this machine", experiment.Deployment.Containers);
        foreach (HostPlan host in hosts.Where(h => h.Containers.Count > 0))
            Row(text, experiment, host.Id, [.. host.Containers.Select(c => c.Container)]);
        return text.Append($$"""

            1. Let only one group read them: `groupadd aurigraph-keys; chgrp aurigraph-keys {{Folder}}/*; chmod 640 {{Folder}}/*`.
            2. Give the nodes that group. With Compose, add `group_add: ["NUMBER_OF_THE_GROUP"]` and the volume
               `{{Folder}}:{{Folder}}:ro` to each of their services in a docker-compose.override.yml. With systemd, add
               `SupplementaryGroups=aurigraph-keys` under `[Service]` with `systemctl edit UNIT`.
            3. Add the lines for the files of the host under `live` in its scenario.yaml, and stop and start it. A new rollout replaces
               that file and deletes the override.

            ```yaml
              token: {{Folder}}/token
              certificates: { certificate: {{Folder}}/nodes.pem, key: {{Folder}}/nodes.key, authority: {{Folder}}/authority.pem }
            ```

            The token and authority.pem are the same everywhere. A driver needs authority.pem and a certificate of its own with its key.


            """).ToString().ReplaceLineEndings("\n");
    }

    private static void Row(StringBuilder text, ExperimentDefinition experiment, string host, IReadOnlyList<Container> containers) => text
        .Append($"| {host} | {(containers.Any(c => c.Role == experiment.Workload.SubmitTo) ? "token" : "nothing")} ")
        .Append($"| authority.pem, nodes.pem, nodes.key | {string.Join(", ", containers.SelectMany(c => c.Nodes))} |\n");
}
