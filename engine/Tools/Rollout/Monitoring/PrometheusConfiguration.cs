using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Text;

namespace Aurigraph.Rollout.Monitoring;

/// <summary>The Prometheus configuration: which nodes to scrape, and how often.</summary>
internal static class PrometheusConfiguration
{
    /// <summary>Path within the rollout.</summary>
    public const string Path = "prometheus/prometheus.yml";

    /// <summary>The job of the gateways. The label <c>gateway</c> tells them apart.</summary>
    public const string GatewayJob = "haproxy";

    private const string Interval = "15s";

    /// <summary>The content of the file: one job per role, with all its nodes. Nodes set the same labels on their metrics; the labels here
    /// also exist for nodes that do not answer. Without placed gateways, it is the file for the combined Compose file.</summary>
    public static string Text(string scenario, IReadOnlyList<PlannedAddress> addresses, IReadOnlyList<PlacedGateway> gateways)
    {
        Target[] proxies = gateways.Count == 0 ? [TargetOf(GatewayJob, $"haproxy:{GatewayPorts.Statistics}")]
            : [.. gateways.Select(g => TargetOf(g.Host, g.MetricsAt))];
        Job[] jobs =
        [
            .. addresses.GroupBy(a => a.Node.Role).OrderBy(role => role.Key)
                .Select(role => new Job(RoleName.Of(role.Key), "/q/metrics", HonorLabels: true, [.. role.Select(TargetOf)])),
            new(GatewayJob, MetricsPath: null, HonorLabels: null, proxies),
        ];
        Defaults global = new(Interval, ScrapeTimeout: "10s", Interval, new Pairs { ["network"] = scenario });
        return YamlText.ForPrometheus(new Document(global, [AlertRules.Name], jobs), "Which nodes Prometheus scrapes, and how often.");
    }

    private static Target TargetOf(string gateway, string at) => new([at], new Pairs { ["gateway"] = gateway });

    private static Target TargetOf(PlannedAddress address) => new([$"{address.Host}:{address.HttpPort}"],
        new Pairs { ["node"] = address.Node.ToString(), ["role"] = RoleName.Of(address.Node.Role), ["container"] = address.Container.Id });

    private sealed record Document(Defaults Global, Words RuleFiles, IReadOnlyList<Job> ScrapeConfigs);

    private sealed record Defaults(string ScrapeInterval, string ScrapeTimeout, string EvaluationInterval, Pairs ExternalLabels);

    private sealed record Job(string JobName, string? MetricsPath, bool? HonorLabels, IReadOnlyList<Target> StaticConfigs);

    private sealed record Target(Words Targets, Pairs Labels);
}
