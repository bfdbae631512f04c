namespace Aurigraph.Rollout.Gateway;

/// <summary>Ports of the gateway, of monitoring and of the servers that nodes use. They do not overlap with the ports of nodes.</summary>
public static class GatewayPorts
{
    /// <summary>HTTP from readers, by round robin.</summary>
    public const int Http = 7_500;

    /// <summary>Load drivers, which reach the first admitting node here.</summary>
    public const int Clients = 7_501;

    /// <summary>Statistics of the gateway.</summary>
    public const int Statistics = 7_502;

    /// <summary>Prometheus.</summary>
    public const int Prometheus = 7_503;

    /// <summary>Grafana.</summary>
    public const int Grafana = 7_504;

    /// <summary>gRPC, to the node with the fewest connections; only with <c>live.grpcPort</c>.</summary>
    public const int Grpc = 7_505;

    /// <summary>PostgreSQL. Not its usual port, where the server that a package installs may already listen.</summary>
    public const int Postgres = 7_506;

    /// <summary>Redis. Not its usual port, for the same reason.</summary>
    public const int Redis = 7_507;

    /// <summary>Only the metrics of a gateway, for Prometheus on another host.</summary>
    public const int Metrics = 7_508;

    /// <summary>Jaeger's receiver for OTLP/HTTP.</summary>
    public const int JaegerSpans = 4_318;

    /// <summary>Jaeger's pages.</summary>
    public const int JaegerPages = 16_686;
}
