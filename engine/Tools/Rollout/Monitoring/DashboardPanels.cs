namespace Aurigraph.Rollout.Monitoring;

/// <summary>The panels of the dashboard. Events that all nodes see, such as elections, are taken from the node that counted the most.
/// Figures of a process are counted once per container.</summary>
internal static class DashboardPanels
{
    private const string Window = "[1m]";

    /// <summary>The panels in order, two in a row.</summary>
    public static IReadOnlyList<DashboardPanel> All { get; } =
    [
        new("Transactions per second", "short",
        [
            new($"sum(rate({MetricNames.Committed}{Window}))", "committed"),
            new($"sum(rate({MetricNames.Admitted}{Window}))", "admitted"),
            new($"sum by (reason) (rate({MetricNames.Rejected}{Window}))", "rejected: {{reason}}"),
        ]),
        new("Finality", "s", [Finality("0.5", "p50"), Finality("0.95", "p95"), Finality("0.99", "p99"), Mean()]),
        new("Cores in use, by role", "short",
            [new($"sum by (role) (max by (role, container) (rate({MetricNames.ProcessCpu}{Window})))", "{{role}}")]),
        new("Highest memory of a container, by role", "bytes",
            [new($"max by (role) (max by (role, container) ({MetricNames.ContainerMemory}))", "{{role}}")]),
        new("Memory by account, all nodes", "bytes",
            [new($"sum by (account) ({MetricNames.Memory})", "{{account}}")]),
        new("Leader", "short",
            [new($"{MetricNames.IsLeader} == 1", "{{node}}"), new($"count({MetricNames.IsLeader} == 1) or vector(0)", "leaders")]),
        new("Term and elections", "short",
            [new($"max({MetricNames.Term})", "term"), new($"max(increase({MetricNames.Elections}[1h]))", "elections in the last hour")]),
        new("Entries behind, slowest node by role", "short",
            [new($"max by (role) (scalar(max({MetricNames.CommitIndex})) - {MetricNames.AppliedIndex})", "{{role}}")]),
        new("Network sent, by class", "Bps", [new($"sum by (class) (rate({MetricNames.NetworkSent}{Window}))", "{{class}}")]),
        new("Network received, by class", "Bps", [new($"sum by (class) (rate({MetricNames.NetworkReceived}{Window}))", "{{class}}")]),
        new("Written to disk, by role", "Bps", [new($"sum by (role) (rate({MetricNames.DiskWritten}{Window}))", "{{role}}")]),
        new("Free disk space, by container", "bytes", [new($"min by (container) ({MetricNames.DiskFree})", "{{container}}")]),
        new("Free share of the fullest disk, by role", "percentunit",
            [new($"min by (role) ({MetricNames.DiskFree} / {MetricNames.DiskSize})", "{{role}}")]),
        new("Nodes up", "short", [new("sum by (job) (up)", "{{job}}")]),
        new("Resident memory of a process, with pages that others share", "bytes",
            [new($"max by (role) ({MetricNames.ProcessMemory})", "{{role}}")]),
    ];

    private static PanelQuery Finality(string quantile, string legend) =>
        new($"histogram_quantile({quantile}, sum by (le) (rate({MetricNames.Finality}_bucket{Window})))", legend);

    private static PanelQuery Mean() =>
        new($"sum(rate({MetricNames.Finality}_sum{Window})) / sum(rate({MetricNames.Finality}_count{Window}))", "mean");
}
