using System.Text.Json.Nodes;
using Aurigraph.Applications.Mixes;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Network;

/// <summary>Name, version and settings of the node.</summary>
internal static class InfoEndpoint
{
    /// <summary>Protobuf puts a tag and a length before the bytes of a large call.</summary>
    private const int GrpcFieldBytes = 4;

    public static void Map(RouteTable routes, EndpointContext context) =>
        routes.MapGet("/api/v11/info", http => JsonReply.SendAsync(http, StatusCodes.Status200OK, Of(context)));

    private static long BatchStreamsOf(EndpointContext context) => context.GrpcPort is null || context.View.Entrance is not { } entrance
        ? 0 : Math.Min(entrance.Calls.BatchStreamsMax, context.Settings.ConcurrentConnectionsMax);

    private static JsonObject Of(EndpointContext context)
    {
        NodeIdentity identity = context.View.Identity;
        DateTimeOffset now = context.Now;
        return new JsonObject
        {
            ["platform"] = new JsonObject
            {
                ["name"] = "Aurigraph.Sim",
                ["version"] = identity.Version,
                ["description"] = $"node {context.View.Id} of scenario {identity.Scenario}, live",
            },
            ["runtime"] = new JsonObject
            {
                ["dotnet_version"] = Environment.Version.ToString(),
                ["uptime_seconds"] = JsonReply.Rounded((now - identity.Started).TotalSeconds),
                ["start_time"] = JsonReply.Text(identity.Started),
            },
            ["features"] = new JsonObject
            {
                ["consensus"] = "hyperraft",
                ["cryptography"] = identity.Scheme,
                ["api_version"] = "v11",
                ["supported_protocols"] = context.GrpcPort is null ? new JsonArray("http/1.1") : new JsonArray("http/1.1", "grpc"),
            },
            ["network"] = new JsonObject
            {
                ["node_id"] = context.View.Id.ToString(),
                ["node_type"] = context.View.Id.Role.ToString().ToLowerInvariant(),
                ["network_id"] = identity.Cluster,
                ["cluster_size"] = identity.Nodes.Count,
                ["api_endpoint"] = context.Address is null ? null : new Uri(context.Address, "/api/v11").ToString(),
                ["ports"] = new JsonObject { ["http"] = context.Address?.Port }.WithKnown("grpc", context.GrpcPort),
                ["admits_transactions"] = identity.Admits,
            },
            ["transactions"] = new JsonObject
            {
                ["accounts"] = identity.Accounts,
                ["transaction_bytes"] = identity.TransactionSize,
                ["signature_bytes"] = identity.SignatureSize,
                ["contract_bytes"] = ContractDeployment.Room(identity.TransactionSize),
                ["call_bytes"] = identity.Calls.BytesMax,
                ["call_bytes_http"] = Math.Min(identity.Calls.BytesMax, SubmissionBody.RawBytesMax(context.Settings.BodyBytesMax)),
                ["call_bytes_grpc"] = Math.Min(identity.Calls.BytesMax, context.Settings.BodyBytesMax - GrpcFieldBytes),
                ["record_bytes"] = identity.Calls.Records.ValueBytesMax,
                ["keys_per_call"] = identity.Calls.Records.KeysMax,
                ["application"] = identity.Calls.Application?.Name ?? Payments.OwnName,
                ["application_version"] = (identity.Calls.Application ?? new Payments()).Version,
                ["nonces"] = identity.NonceRule,
                ["outcomes_kept"] = identity.KeptOutcomes,
                ["batch_streams"] = BatchStreamsOf(context),
            },
            ["build"] = new JsonObject { ["version"] = identity.Version, ["commit"] = ProgramRelease.Commit },
            ["protocol"] = context.View.Read().Protocol?.ToJson(),
            ["timestamp"] = JsonReply.Text(now),
        };
    }
}
