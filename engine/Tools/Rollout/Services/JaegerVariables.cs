using Aurigraph.Rollout.Gateway;
using static System.FormattableString;

namespace Aurigraph.Rollout.Services;

/// <summary>The settings of Jaeger. They are variables, because its options differ between versions and it refuses unknown ones.</summary>
internal static class JaegerVariables
{
    /// <summary>The program.</summary>
    public const string Program = "jaeger-all-in-one";

    /// <summary>A guess with room for a trace across many nodes, and for the garbage of the heap.</summary>
    private const long BytesPerTrace = 100_000;

    /// <summary>Jaeger cannot turn these receivers off, and would open them on all interfaces.</summary>
    private static readonly (string Name, int Port)[] Unused =
    [
        ("COLLECTOR_OTLP_GRPC", 4_317), ("COLLECTOR_GRPC_SERVER", 14_250), ("COLLECTOR_HTTP_SERVER", 14_268), ("ADMIN_HTTP", 14_269),
        ("QUERY_GRPC_SERVER", 16_685), ("HTTP_SERVER", 5_778), ("PROCESSOR_ZIPKIN_COMPACT_SERVER", 5_775),
        ("PROCESSOR_JAEGER_COMPACT_SERVER", 6_831), ("PROCESSOR_JAEGER_BINARY_SERVER", 6_832),
    ];

    /// <summary>All ports that Jaeger listens on.</summary>
    public static IEnumerable<int> Ports => [GatewayPorts.JaegerSpans, GatewayPorts.JaegerPages, .. Unused.Select(u => u.Port)];

    /// <summary>Names and values, none of which needs quotes in a unit.</summary>
    /// <param name="service">Jaeger, with its limits.</param>
    /// <param name="spans">The address on which it receives spans.</param>
    /// <param name="pages">The address on which it shows them.</param>
    public static IEnumerable<(string Name, string Value)> Of(StartedService service, string spans, string pages) =>
    [
        ("COLLECTOR_OTLP_ENABLED", "true"),
        ("COLLECTOR_OTLP_HTTP_HOST_PORT", Invariant($"{spans}:{service.Port}")),
        ("QUERY_HTTP_SERVER_HOST_PORT", Invariant($"{pages}:{GatewayPorts.JaegerPages}")),
        .. Unused.Select(u => ($"{u.Name}_HOST_PORT", Invariant($"127.0.0.1:{u.Port}"))),
        ("SPAN_STORAGE_TYPE", "memory"),
        ("MEMORY_MAX_TRACES", Invariant($"{Math.Max(service.Memory.Bytes / BytesPerTrace, 1)}")),
        ("GOMEMLIMIT", Invariant($"{service.Memory.Bytes / 5 * 4}")),
    ];
}
