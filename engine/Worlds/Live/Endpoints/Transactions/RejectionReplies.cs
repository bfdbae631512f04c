using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Node.Ports;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Error replies for rejected transactions.</summary>
internal static class RejectionReplies
{
    /// <summary>Whether the node may take the same transaction later.</summary>
    public static bool IsTemporary(Refusal refusal) => refusal.Reason is "overloaded" or "memory" or "unreachable" or "version";

    /// <summary>Returns the reply for a rejection reason.</summary>
    public static Refusal Of(RejectionReason reason) => Of(reason.ToString().ToLowerInvariant());

    /// <summary>Returns the reply for a rejection reason, named as in summary.json.</summary>
    public static Refusal Of(string reason) => reason switch
    {
        "invalid" => new Refusal(StatusCodes.Status422UnprocessableEntity, "the signature is not valid for this transaction and its payer",
            "a signature of all bytes before it, by the key of fromAddress", "signature", reason),
        "overloaded" => new Refusal(StatusCodes.Status429TooManyRequests, "the node holds as many transactions as it may",
            "send it again later, or to another node", null, reason),
        "memory" => new Refusal(StatusCodes.Status503ServiceUnavailable, "the node has no memory left for transactions",
            "send it again later, or to another node", null, reason),
        "unreachable" => new Refusal(StatusCodes.Status503ServiceUnavailable, "the node cannot reach a leader",
            "send it again later, or to another node", null, reason),
        _ => new Refusal(StatusCodes.Status503ServiceUnavailable, "the node rejected the transaction",
            "send it again later, or to another node", null, reason),
    };
}
