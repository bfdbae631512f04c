using Aurigraph.Live.Endpoints.Metrics;

namespace Aurigraph.Live.Services;

/// <summary>The metrics of PostgreSQL and Redis. A node has values only for the services that it uses.</summary>
internal static class ServiceMetrics
{
    /// <summary>Name of the metric that tells whether a service can be used.</summary>
    public const string Up = "aurigraph_service_up";

    /// <summary>Name of the metric for what the export lacks.</summary>
    public const string ExportLag = "aurigraph_export_lag_entries";

    /// <summary>All of them, in output order.</summary>
    public static IReadOnlyList<MetricFamily> All { get; } =
    [
        new(Up, MetricKind.Gauge, "1 if the node's last attempt to use a service succeeded, else 0.",
            s => s.Node.Services.Select(r => new MetricSample("", "service", r.Name, r.IsUp ? 1 : 0))),
        new("aurigraph_service_errors_total", MetricKind.Counter, "Attempts to use a service that failed.",
            s => s.Node.Services.Select(r => new MetricSample("", "service", r.Name, r.Errors))),
        Backlog(ExportLag, "Log entries that this node applied and that PostgreSQL lacks.", Service.PostgresName),
        Backlog("aurigraph_statuses_waiting", "Statuses of transactions that wait to be written to Redis.", Service.RedisName),
    ];

    private static MetricFamily Backlog(string name, string help, string service) => new(name, MetricKind.Gauge, help,
        s => s.Node.Services.Where(r => r.Name == service && r.Backlog is not null)
            .Select(r => new MetricSample("", null, "", r.Backlog!.Value)));
}
