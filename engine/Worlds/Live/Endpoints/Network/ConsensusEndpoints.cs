using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Network;

/// <summary>Consensus state of this node, and of all nodes as each reports it.</summary>
internal static class ConsensusEndpoints
{
    /// <summary>Path of a node's own consensus state.</summary>
    public const string StatusPath = "/api/v11/consensus/status";

    public static void Map(RouteTable routes, EndpointContext context)
    {
        // Nodes ask each other for this in plain text, and it tells no more than health and metrics do.
        routes.MapPublic(StatusPath, http => JsonReply.SendAsync(http, StatusCodes.Status200OK, StatusOf(context)));
        routes.MapGet("/api/v11/consensus/nodes", async http =>
        {
            IReadOnlyList<PeerAnswer> answers = await context.Peers.AskAsync(http.RequestAborted).ConfigureAwait(false);
            await JsonReply.SendAsync(http, StatusCodes.Status200OK, Of(context, answers)).ConfigureAwait(false);
        });
    }

    private static JsonObject StatusOf(EndpointContext context)
    {
        JsonObject status = ConsensusStatus.Of(context).ToJson(context.View.Identity.Nodes.Count);
        if (context.View.Voters is { } voters)
            status["voters"] = new JsonArray([.. voters.Select(v => JsonValue.Create(v.ToString()))]);
        return status;
    }

    private static JsonObject Of(EndpointContext context, IReadOnlyList<PeerAnswer> answers)
    {
        var health = ClusterHealth.Of(answers);
        return new JsonObject
        {
            ["nodes"] = new JsonArray([.. answers.Select(a => a.ToJson())]),
            ["totalNodes"] = answers.Count,
            ["silentNodes"] = new JsonArray([.. answers.Where(a => a.Status is null).Select(a => JsonValue.Create(a.Node.ToString()))]),
            ["leaderNode"] = health.Leader,
            ["consensusHealth"] = health.Word,
            ["timestamp"] = JsonReply.Text(context.Now),
        };
    }
}
