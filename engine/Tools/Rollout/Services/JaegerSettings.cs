using Aurigraph.Rollout.Gateway;
using static System.FormattableString;

namespace Aurigraph.Rollout.Services;

/// <summary>The settings of Jaeger 2, which reads a file in the format of the OpenTelemetry Collector.</summary>
internal static class JaegerSettings
{
    /// <summary>The program.</summary>
    public const string Program = "jaeger";

    /// <summary>A guess with room for a trace across many nodes, and for the garbage of the heap.</summary>
    private const long BytesPerTrace = 100_000;

    /// <summary>Queries over gRPC. Nothing uses them, but Jaeger opens the port along with its pages.</summary>
    private const int QueryPort = 16_685;

    /// <summary>All ports that Jaeger listens on.</summary>
    public static IEnumerable<int> Ports => [GatewayPorts.JaegerSpans, GatewayPorts.JaegerPages, QueryPort];

    /// <summary>Names and values, none of which needs quotes in a unit. Jaeger would trace itself, to a port that is closed.</summary>
    public static IEnumerable<(string Name, string Value)> Variables(StartedService service) =>
        [("GOMEMLIMIT", Invariant($"{service.Memory.Bytes / 5 * 4}")), ("OTEL_TRACES_SAMPLER", "always_off")];

    /// <summary>The content of its file.</summary>
    /// <param name="service">Jaeger, with its limits.</param>
    /// <param name="spans">The address on which it receives spans.</param>
    /// <param name="pages">The address on which it shows them.</param>
    public static string Text(StartedService service, string spans, string pages) => Invariant($$"""
        # Jaeger 2 receives spans by OTLP over HTTP, and keeps the latest traces in memory.
        receivers:
          otlp:
            protocols:
              http: { endpoint: "{{spans}}:{{service.Port}}" }
        processors:
          batch: {}
        exporters:
          jaeger_storage_exporter: { trace_storage: latest }
        extensions:
          jaeger_storage:
            backends:
              latest:
                memory: { max_traces: {{Math.Max(service.Memory.Bytes / BytesPerTrace, 1)}} }
          jaeger_query:
            storage: { traces: latest }
            http: { endpoint: "{{pages}}:{{GatewayPorts.JaegerPages}}" }
            grpc: { endpoint: "127.0.0.1:{{QueryPort}}" }
        service:
          extensions: [jaeger_storage, jaeger_query]
          pipelines:
            traces: { receivers: [otlp], processors: [batch], exporters: [jaeger_storage_exporter] }
          telemetry:
            metrics: { level: none }

        """);
}
