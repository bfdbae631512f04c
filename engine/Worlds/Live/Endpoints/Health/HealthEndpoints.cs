using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Live.Nodes;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Health;

/// <summary>Liveness and readiness of a node, in the format of MicroProfile Health: a status and the checks behind it.</summary>
internal static class HealthEndpoints
{
    public static void Map(RouteTable routes, EndpointContext context)
    {
        routes.MapPublic("/q/health/live", http => SendAsync(http, Alive(context.View)));
        routes.MapPublic("/q/health/ready", http => SendAsync(http, Ready(context.View)));
        routes.MapPublic("/q/health", http =>
        {
            NodeResources resources = context.View.ReadResources();
            HealthCheck[] checks =
                [Alive(context.View), Ready(context.View), ResourceChecks.Descriptors(resources), ResourceChecks.Disk(resources)];
            return SendAsync(http, context.View.FindArchiveGaps() is { } gaps ? [.. checks, ArchiveCheck.Of(gaps)] : checks);
        });
    }

    private static HealthCheck Alive(INodeView view)
    {
        NodeReading reading = view.Read();
        return new HealthCheck("node", true,
            new JsonObject { ["node"] = view.Id.ToString(), ["state"] = reading.State, ["currentTerm"] = reading.Term });
    }

    private static HealthCheck Ready(INodeView view)
    {
        NodeReading reading = view.Read();
        JsonObject data = new JsonObject { ["commitIndex"] = reading.CommitIndex, ["lastApplied"] = reading.AppliedIndex }
            .WithKnown("leaderId", reading.Leader.IsNone ? null : reading.Leader.ToString())
            .WithKnown("reason", reading.IsReady ? null : reading.NotReady ?? "the node gives no reason");
        return new HealthCheck("consensus", reading.IsReady, data);
    }

    private static Task SendAsync(HttpContext http, params ReadOnlySpan<HealthCheck> checks)
    {
        bool up = true;
        JsonArray list = [];
        foreach (HealthCheck check in checks)
        {
            up &= check.IsUp;
            list.Add(new JsonObject { ["name"] = check.Name, ["status"] = Status(check.IsUp), ["data"] = check.Data });
        }
        return JsonReply.SendAsync(http, up ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable,
            new JsonObject { ["status"] = Status(up), ["checks"] = list });
    }

    private static string Status(bool up) => up ? "UP" : "DOWN";
}
