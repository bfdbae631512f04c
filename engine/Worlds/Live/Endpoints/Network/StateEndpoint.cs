using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Live.Nodes;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Network;

/// <summary>Hashes of the node's state. Nodes can be compared when they have applied the same log index.</summary>
internal static class StateEndpoint
{
    public static void Map(RouteTable routes, EndpointContext context) =>
        routes.MapGet("/api/v11/state/hash", http => JsonReply.SendAsync(http, StatusCodes.Status200OK, Of(context)));

    private static JsonObject Of(EndpointContext context)
    {
        NodeReading reading = context.View.Read();
        return new JsonObject
        {
            ["nodeId"] = context.View.Id.ToString(),
            ["lastApplied"] = reading.AppliedIndex,
            ["transactionsApplied"] = reading.TransactionsApplied,
            ["stateHash"] = reading.StateHash,
        }.WithKnown("balancesHash", reading.BalancesHash).WithKnown("timestamp", JsonReply.Text(context.Now));
    }
}
