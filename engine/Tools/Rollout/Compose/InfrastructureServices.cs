using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Gateway;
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

    /// <summary>The variables of Grafana, as entries of a YAML mapping on one line.</summary>
    public const string GrafanaVariables = "GF_AUTH_ANONYMOUS_ENABLED: \"true\", GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer, " +
        "GF_AUTH_DISABLE_LOGIN_FORM: \"true\", GF_AUTH_BASIC_ENABLED: \"false\", GF_ANALYTICS_REPORTING_ENABLED: \"false\"";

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
    public static (double Cores, ByteCount Memory) Needs(Deployment deployment) =>
        (Known.Sum(s => Limits(deployment, s.Name).Cores), new ByteCount(Known.Sum(s => Limits(deployment, s.Name).Memory.Bytes)));

    /// <summary>Adds the services to the file.</summary>
    public static void Append(StringBuilder text, Deployment deployment, bool hasGrpc)
    {
        Begin(text, deployment, "prometheus", PrometheusImage, GatewayPorts.Prometheus, 9_090);
        text.Append(
            "    command: [\"--config.file=/etc/prometheus/prometheus.yml\", \"--storage.tsdb.path=/prometheus\", " +
            "\"--storage.tsdb.retention.time=15d\", \"--storage.tsdb.retention.size=8GB\"]\n")
            .Append(Volumes("prometheus"));
        Begin(text, deployment, "grafana", GrafanaImage, GatewayPorts.Grafana, 3_000);
        text.Append("    environment: { " + GrafanaVariables + " }\n").Append(Volumes("grafana"));
        Begin(
            text, deployment, "haproxy", GatewayImage, GatewayPorts.Http, GatewayPorts.Http,
            [GatewayPorts.Clients, GatewayPorts.Statistics, .. hasGrpc ? (int[])[GatewayPorts.Grpc] : []]);
        text.Append(Volumes("haproxy"));
    }

    /// <summary>The key <c>volumes</c> of a service.</summary>
    public static string Volumes(string name)
    {
        string[] volumes = name switch
        {
            "prometheus" =>
            [
                $"./{PrometheusConfiguration.Path}:/etc/prometheus/prometheus.yml:ro",
                $"./{AlertRules.Path}:/etc/prometheus/{AlertRules.Name}:ro",
                "prometheus-data:/prometheus",
            ],
            "grafana" =>
            [
                $"./{GrafanaProvisioning.DataSourcePath}:/etc/grafana/provisioning/datasources/prometheus.yml:ro",
                $"./{GrafanaProvisioning.DashboardsPath}:/etc/grafana/provisioning/dashboards/aurigraph.yml:ro",
                $"./{DashboardDocument.Path}:{GrafanaProvisioning.DashboardFolder}/aurigraph.json:ro",
            ],
            _ => [$"./{GatewayConfiguration.Path}:/usr/local/etc/haproxy/haproxy.cfg:ro"],
        };
        return "    volumes:\n" + string.Concat(volumes.Select(v => $"      - {v}\n"));
    }

    private static void Begin(
        StringBuilder text, Deployment deployment, string name, string image, int published, int inside, params int[] alike)
    {
        (double cores, ByteCount memory) = Limits(deployment, name);
        text.Append(FormattableString.Invariant($"""
              {name}:
                image: {image}
                restart: unless-stopped
                networks: [ledger]
                security_opt: ["no-new-privileges:true"]
                logging: {"{ driver: json-file, options: { max-size: \"10m\", max-file: \"3\" } }"}
                ports:
                  - "127.0.0.1:{published}:{inside}"

            """).ReplaceLineEndings("\n"));
        foreach (int port in alike)
            text.Append(FormattableString.Invariant($"      - \"127.0.0.1:{port}:{port}\"\n"));
        text.Append("    deploy:\n      resources:\n")
            .Append(FormattableString.Invariant($"        limits: {{ cpus: \"{cores}\", memory: {memory.Bytes}b }}\n"));
    }

    /// <summary>The limits of a service: those of its reservation, or else its defaults. The defaults of Grafana are the minimum that its
    /// makers state, so it never gets less.</summary>
    public static (double Cores, ByteCount Memory) Limits(Deployment deployment, string name)
    {
        (_, double cores, ByteCount memory) = Known.First(s => s.Name == name);
        if (deployment.Infrastructure.FirstOrDefault(r => r.Name == name && r.Cores > 0 && r.Memory.Bytes > 0) is not { } reserved)
            return (cores, memory);
        return name == "grafana"
            ? (Math.Max(cores, reserved.Cores), new ByteCount(Math.Max(memory.Bytes, reserved.Memory.Bytes)))
            : (reserved.Cores, reserved.Memory);
    }
}
