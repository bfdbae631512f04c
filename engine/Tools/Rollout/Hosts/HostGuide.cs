using Aurigraph.Experiment;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Text;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Rollout.Hosts;

/// <summary>What the README.md of a rollout, and that of each host, says about the hosts.</summary>
internal static class HostGuide
{
    /// <summary>The section of the rollout's README.md.</summary>
    /// <param name="hosts">The hosts; at least one.</param>
    /// <param name="targets">All admitting nodes, as <c>drive --target</c> takes them.</param>
    public static string Text(IReadOnlyList<HostPlan> hosts, string targets) => Invariant($"""
        ## Start on the real hosts

        The commands above run everything on one machine. To use the hosts of the scenario, copy each folder to its host, with its
        permissions (`rsync -a`), because it holds secrets.

        | folder | address | runs |
        | --- | --- | --- |
        {string.Join('\n', hosts.Select(host => $"| {host.Folder} | {host.Address} | {Runs(host)} |"))}

        On each host, in any order, use either Compose with the image from above, or systemd 247 or later. The units need
        `{ProgramName.Text}` in /usr/local/bin, and `prometheus` and `haproxy` on the hosts that run them.
        Grafana starts only with Compose.{Programs(hosts)}

        ```
        bash start.sh compose        # or: sudo bash start.sh systemd. Waits up to {HostScripts.WaitSeconds} s until the nodes are live
        # Only on a ledger that you will throw away:
        {ProgramName.Text} drive scenario.yaml --for 30s --target {targets}
        bash stop.sh compose         # or: sudo bash stop.sh systemd. Keeps the data
        ```

        Nodes listen on the address of their host. Whoever reaches it can read their health and their metrics.
        {Encryption(hosts[0])}

        {Disks(hosts)}{Clients(hosts[0])}
        """).ReplaceLineEndings("\n");

    /// <summary>The README.md in the folder of a host.</summary>
    public static string Of(HostPlan host) => $"""
        # {host.Id} at {host.Address}

        This host runs {Runs(host)}. Keep the permissions of this folder, because it holds secrets.

        ```
        bash start.sh compose        # or: sudo bash start.sh systemd
        bash stop.sh compose         # or: sudo bash stop.sh systemd. Keeps the data
        ```

        {Sections(host)}The README.md of the whole rollout says what to install first.

        """.ReplaceLineEndings("\n");

    private static string Sections(HostPlan host) =>
        Disks([host]) + KernelSettings.Guide(host.Experiment, host.Buffers) + (host.Gateway is null ? "" : Clients(host));

    private static string Disks(IReadOnlyList<HostPlan> hosts) => hosts.All(h => h.Disks.Count == 0) ? "" : Invariant($"""
        ## Disks

        Format and mount each disk before the first start, and add it to /etc/fstab.
        {DiskSteps.Striping}

        | host | data path | size | holds the data of |
        | --- | --- | ---: | --- |
        {string.Join('\n', hosts.SelectMany(h => h.Disks).Select(Row))}

        A host without `dataPath` in the scenario keeps its data under {DataDisk.SystemPath}, which is usually on the system disk.
        To use another disk, write its mount point as `deployment.hosts[].dataPath`, and run `rollout` again.

        `start.sh` refuses a disk that is not mounted, has less than {DiskSteps.SizePercentMin} % of the size above, or lacks room for
        what its nodes will store. To start anyway, for example for a trial, add `{DiskSteps.Override}`.

        It also refuses to start if the data of an earlier start is missing, or would be left behind. To go on without that data, add
        `{EarlierDataSteps.Override}`.


        """);

    private static string Row(DataDisk disk) =>
        $"| {disk.Host} | {(disk.Path is null ? $"`{DataDisk.SystemPath}` (no `dataPath`)" : $"`{disk.Path}`")} "
        + $"| {(disk.Size is { } size ? NumberFormat.DiskSize(size.Bytes) : "not stated")} "
        + $"| {string.Join(", ", disk.Containers.Select(c => c.Id))} |";

    private static string Clients(HostPlan host)
    {
        List<string> points = [.. GatewayAccess.Of(host.Experiment).Select(QuotedText.Markdown)];
        if (host.Gateways.Count > 1)
            points.Add("Without Redis, ask for the status of a transaction at the gateway that took it. Another one may answer 404.");
        if (host.Gateways[0].IsOpen)
            points.Add("Clients send the token to submit and to read. Health checks and metrics need none.");
        if (host.Gateways[0].IsOpen && ClientTls.IsUsed(host.Experiment))
            points.Add("Generated certificates name the address of each gateway. For another DNS name, use your own certificates.");
        points.Add($"The ports {GatewayPorts.Clients} to {GatewayPorts.Grafana} (drivers, statistics, Prometheus and Grafana) listen only "
            + "on loopback.");
        points.AddRange(host.Gateways.Where(g => g.ScrapedFrom is not null).Select(g =>
            $"Prometheus reads the metrics of {g.Host} at {g.MetricsAt}. In the firewall, open that port only for {g.ScrapedFrom}."));
        return $"## Clients and gateways\n\n{string.Concat(points.Select(point => $"- {point}\n"))}\n";
    }

    private static string Encryption(HostPlan host) => host.Experiment.Live.Certificates is null
        ? "Transactions travel between hosts without encryption."
        : "Nodes speak TLS with each other.";

    private static string Programs(IReadOnlyList<HostPlan> hosts) => string.Concat(hosts.SelectMany(h => h.Started).Select(s =>
        $"\nThe units of {s.Host} need " +
        (s.IsJaeger ? "`jaeger` 2." : s.IsPostgres ? "the server of PostgreSQL." : "`redis-server`.")));

    private static string Runs(HostPlan host)
    {
        List<string> runs = [.. host.Containers.Select(c => c.Container.Id + (c.PinnedCores is { } cores ? $" (cores {cores})" : ""))];
        runs.AddRange(host.Started.Select(s => s.Title));
        if (host.HasMonitoring)
            runs.AddRange("Prometheus", "Grafana");
        if (host.Gateway is not null)
            runs.Add("HAProxy");
        return string.Join(", ", runs);
    }
}
