using Aurigraph.Live.Endpoints.Serving;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Metrics;

/// <summary>Serves the metrics to Prometheus.</summary>
internal static class MetricsEndpoint
{
    public static void Map(RouteTable routes, EndpointContext context)
    {
        PrometheusText format = new(
        [
            (NodeMetrics.NodeLabel, context.View.Id.ToString()),
            (NodeMetrics.RoleLabel, context.View.Id.Role.ToString().ToLowerInvariant())
        ]);
        routes.MapPublic("/q/metrics", http =>
        {
            http.Response.ContentType = PrometheusText.ContentType;
            return http.Response.WriteAsync(format.Write(NodeMetrics.All, context.Measure()), http.RequestAborted);
        });
    }
}
