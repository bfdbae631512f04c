using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Node.Ledger;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Contracts;

/// <summary>Returns deployed code by its hash.</summary>
internal static class ContractEndpoint
{
    private const int HashLength = 64;

    public static void Map(RouteTable routes, EndpointContext context) => routes.MapGet("/api/v11/contracts/{id}", http =>
        JsonReply.SendAsync(http, StatusCodes.Status200OK, Of(((string)http.Request.RouteValues["id"]!).ToLowerInvariant(), context)));

    private static JsonObject Of(string hash, EndpointContext context)
    {
        if (hash.Length != HashLength || !hash.All(char.IsAsciiHexDigitLower))
            throw new RequestRefusedException(new Refusal(StatusCodes.Status400BadRequest,
                "this is not the hash of a contract", "the SHA-256 of its code, as 64 hexadecimal digits", "id"));
        ContractStore stored = context.Settings.Contracts() ?? throw new RequestRefusedException(new Refusal(
            StatusCodes.Status421MisdirectedRequest, "this node executes no transactions, so it keeps no contracts",
            "a validator or a business node"));
        if (context.View.Read().Outdated is { } reason)
            throw new RequestRefusedException(
                new Refusal(StatusCodes.Status503ServiceUnavailable, reason, "ask again later, or ask another node"));
        ReadOnlyMemory<byte> code = stored.Find(hash);
        if (code.IsEmpty)
            throw new RequestRefusedException(new Refusal(StatusCodes.Status404NotFound, "no contract with this hash is stored here",
                "the contractHash of a deployment that this node has applied, which may be a moment after it is final", "id"));
        return new JsonObject { ["contractHash"] = hash, ["sizeBytes"] = code.Length, ["data"] = Convert.ToBase64String(code.Span) };
    }
}
