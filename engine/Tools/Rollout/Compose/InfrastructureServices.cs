using Aurigraph.Experiment;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Monitoring;
using Aurigraph.Rollout.Services;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Compose;

/// <summary>The services beside the nodes: Prometheus, Grafana and HAProxy. None of them has a password. Grafana shows its dashboards to
/// everyone who can reach loopback, but does not let them change anything.</summary>
internal static class InfrastructureServices
{
    /// <summary>The image of Prometheus.</summary>
    public const string PrometheusImage = "prom/prometheus:v3.5.0";

    /// <summary>The image of Grafana.</summary>
    public const string GrafanaImage = "grafana/grafana:12.1.0";

    /// <summary>The image of HAProxy.</summary>
    public const string GatewayImage = "haproxy:3.2";

    private static readonly (string Name, string Value)[] GrafanaVariables =
    [
        ("GF_AUTH_ANONYMOUS_ENABLED", "true"), ("GF_AUTH_ANONYMOUS_ORG_ROLE", "Viewer"), ("GF_AUTH_DISABLE_LOGIN_FORM", "true"),
        ("GF_AUTH_BASIC_ENABLED", "false"), ("GF_ANALYTICS_REPORTING_ENABLED", "false"),
        // The image is pinned, and these would fetch what is not.
        ("GF_PLUGINS_PREINSTALL_DISABLED", "true"), ("GF_ANALYTICS_CHECK_FOR_UPDATES", "false"),
        ("GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES", "false"), ("GF_PLUGINS_PUBLIC_KEY_RETRIEVAL_DISABLED", "true"),
        ("GF_NEWS_NEWS_FEED_ENABLED", "false"),
    ];

    private static readonly (string Name, double Cores, ByteCount Memory)[] Known =
    [
        ("prometheus", 1, new ByteCount(1_000_000_000)),
        ("grafana", 1, new ByteCount(512_000_000)),
        ("haproxy", 1, new ByteCount(256_000_000)),
    ];

    /// <summary>Whether something is started for a reservation: one of these services, or a server that the nodes use.</summary>
    public static bool IsStarted(Deployment deployment, Reservation reservation) => Known.Any(s => s.Name == reservation.Name)
        || StartedService.Of(deployment).Any(s => s.Name == reservation.Name && s.Host == reservation.Host);

    /// <summary>The limits of the three services together.</summary>
    public static (double Cores, ByteCount Memory) Needs(ExperimentDefinition experiment) =>
        (Known.Sum(s => Limits(experiment, s.Name).Cores), new ByteCount(Known.Sum(s => Limits(experiment, s.Name).Memory.Bytes)));

    /// <summary>The services of the combined file, by name.</summary>
    public static IEnumerable<(string Name, ServiceDefinition Service)> OnBridge(ExperimentDefinition experiment)
    {
        string[] retention = ["--storage.tsdb.retention.time=15d", "--storage.tsdb.retention.size=8GB"];
        int[] grpc = experiment.Live.Services.GrpcPort is not null ? [GatewayPorts.Grpc] : [];
        return Limited(experiment, host: null,
            ("prometheus", Prometheus(retention).OnBridge([(GatewayPorts.Prometheus, 9_090)])),
            ("grafana", Grafana().OnBridge([(GatewayPorts.Grafana, 3_000)])),
            ("haproxy", Haproxy(experiment).OnBridge([GatewayPorts.Http, GatewayPorts.Clients, GatewayPorts.Statistics, .. grpc])));
    }

    /// <summary>Those of the services that a host runs, by name.</summary>
    public static IEnumerable<(string Name, ServiceDefinition Service)> OnHost(HostPlan host)
    {
        List<(string, ServiceDefinition)> services = [];
        if (host.HasMonitoring)
        {
            ServiceDefinition grafana =
                Grafana(("GF_SERVER_HTTP_ADDR", HostFiles.Loopback), ("GF_SERVER_HTTP_PORT", $"{GatewayPorts.Grafana}"));
            services.Add(("prometheus", Prometheus(SystemdUnits.PrometheusOptions).OnHostNetwork()));
            services.Add(("grafana", grafana.OnHostNetwork()));
        }
        if (host.Gateway is not null)
            services.Add(("haproxy", Haproxy(host.Experiment).OnHostNetwork()));
        return Limited(host.Experiment, host.Id, [.. services]);
    }

    /// <summary>The limits of a service: those of its reservation, or else its defaults. The defaults of Grafana are the minimum that its
    /// makers state, so it never gets less. Gateways can have several reservations, of which that of the host counts, or without a host
    /// the first.</summary>
    public static (double Cores, ByteCount Memory) Limits(ExperimentDefinition experiment, string name, string? host = null)
    {
        (_, double cores, ByteCount memory) = Known.First(s => s.Name == name);
        Reservation? reserved = experiment.Deployment.Infrastructure
            .Where(r => name != ClientTraffic.GatewayName || host is null || r.Host == host)
            .FirstOrDefault(r => r.Name == name && r.Cores > 0 && r.Memory.Bytes > 0);
        if (reserved is null)
            return (name == ClientTraffic.GatewayName ? Math.Max(cores, GatewayCores(experiment)) : cores, memory);
        return name == "grafana"
            ? (Math.Max(cores, reserved.Cores), new ByteCount(Math.Max(memory.Bytes, reserved.Memory.Bytes)))
            : (reserved.Cores, reserved.Memory);
    }

    /// <summary>Twice what the highest load keeps busy: the gateway's costs are rough, and a quota that is nearly used delays
    /// requests.</summary>
    private static double GatewayCores(ExperimentDefinition experiment) =>
        Math.Ceiling(2 * (ClientTraffic.Of(experiment)?.GatewayLoad(ClientStreams.HighestRate(experiment.Workload)) ?? 0));

    private static IEnumerable<(string Name, ServiceDefinition Service)> Limited(
        ExperimentDefinition experiment, string? host, params (string Name, ServiceDefinition Service)[] services)
    {
        foreach ((string name, ServiceDefinition service) in services)
        {
            (double cores, ByteCount memory) = Limits(experiment, name, host);
            yield return (name, service.Limited(cores, memory));
        }
    }

    private static ServiceDefinition Prometheus(IEnumerable<string> options) => new(PrometheusImage)
    {
        Command = ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus", .. options],
        Volumes =
        [
            $"./{PrometheusConfiguration.Path}:/etc/prometheus/prometheus.yml:ro",
            $"./{AlertRules.Path}:/etc/prometheus/{AlertRules.Name}:ro",
            "prometheus-data:/prometheus",
        ],
    };

    private static ServiceDefinition Grafana(params (string Name, string Value)[] variables) => new(GrafanaImage)
    {
        Environment = GrafanaVariables.Concat(variables).ToDictionary(StringComparer.Ordinal),
        Volumes =
        [
            $"./{GrafanaProvisioning.DataSourcePath}:/etc/grafana/provisioning/datasources/prometheus.yml:ro",
            $"./{GrafanaProvisioning.DashboardsPath}:/etc/grafana/provisioning/dashboards/aurigraph.yml:ro",
            $"./{DashboardDocument.Path}:{GrafanaProvisioning.DashboardFolder}/aurigraph.json:ro",
        ],
    };

    private static ServiceDefinition Haproxy(ExperimentDefinition experiment) => new(GatewayImage)
    {
        Secrets = [.. CredentialFile.OfGateway(experiment).Select(file => file.Name)],
        Volumes = [$"./{GatewayConfiguration.Path}:/usr/local/etc/haproxy/haproxy.cfg:ro"],
    };
}
