using Aurigraph.Rollout.Gateway;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>The section of a rollout's README.md about the folders of the hosts.</summary>
internal static class HostGuide
{
    /// <summary>The section.</summary>
    /// <param name="hosts">The hosts; at least one.</param>
    /// <param name="targets">All admitting nodes, as <c>drive --target</c> takes them.</param>
    public static string Text(IReadOnlyList<HostPlan> hosts, string targets) => Invariant($"""
        ## Start on the real hosts

        The commands above run everything on one machine. To use the hosts of the scenario, copy each folder to its host, with its
        permissions (`rsync -a`), because it holds secrets.

        | folder | address | runs |
        | --- | --- | --- |
        {string.Join('\n', hosts.Select(Row))}

        On each host, in any order, use either Compose with the image from above, or systemd 247 or later. The units need `aurigraph-sim`
        in /usr/local/bin, and `prometheus` and `haproxy` on the host that runs them. Grafana starts only with Compose.{Programs(hosts)}

        ```
        bash start.sh compose        # or: sudo bash start.sh systemd. Waits up to {HostScripts.WaitSeconds} s until the nodes are live
        aurigraph-sim drive scenario.yaml --for 30s --target {targets}
        bash stop.sh compose         # or: sudo bash stop.sh systemd. Keeps the data
        ```

        Prometheus, Grafana and the gateway listen on loopback of their host, on the ports {GatewayPorts.Http} to {GatewayPorts.Grpc}.

        **Nodes listen on the address of their host.** Whoever reaches it can read their state, so use a private network or a firewall.
        {Encryption(hosts[0])}


        """).ReplaceLineEndings("\n");

    private static string Encryption(HostPlan host) => host.Experiment.Live.Certificates is null
        ? "Transactions travel between hosts without encryption. `rollout --secure` generates certificates and a token."
        : "Nodes speak TLS with each other.";

    private static string Programs(IReadOnlyList<HostPlan> hosts) => string.Concat(hosts.SelectMany(h => h.Started).Select(s =>
        $"\nThe units of {s.Host} need " +
        (s.IsJaeger ? "`jaeger` 2." : s.IsPostgres ? "the server of PostgreSQL." : "`redis-server`.")));

    private static string Row(HostPlan host)
    {
        IEnumerable<string> runs = host.Containers.Select(c => c.Container.Id + (c.PinnedCores is { } cores ? $" (cores {cores})" : ""))
            .Concat(host.Started.Select(s => s.Title));
        return $"| {host.Folder} | {host.Address} | " +
            $"{string.Join(", ", host.HasMonitoring ? runs.Append("Prometheus, Grafana, HAProxy") : runs)} |";
    }
}
