using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints.Replies;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Describes transactions in replies.</summary>
internal static class TransactionReply
{
    /// <summary>Describes a transaction with its current status.</summary>
    public static JsonObject Of(KnownTransaction known)
    {
        string? contract = known.ContractHash;
        JsonObject reply = new()
        {
            ["id"] = known.Id,
            ["txHash"] = Convert.ToHexStringLower(SHA256.HashData(known.Bytes.Span)),
            ["status"] = known.Status,
            ["transactionType"] = contract is null ? SubmissionBody.TransferType : SubmissionBody.DeploymentType,
            ["fromAddress"] = known.Head.From.ToString(),
        };
        if (contract is null)
        {
            reply["toAddress"] = known.Head.To.ToString();
            reply["amount"] = known.Head.Amount;
        }
        return reply.WithKnown("contractHash", contract).WithKnown("nonce", known.Head.Nonce.ToString())
            .WithKnown("createdAt", known.AdmittedAt is { } admitted ? JsonReply.Text(admitted) : null)
            .WithKnown("nonceStatus", known.NonceStatus)
            .WithKnown("finalizedAt", known.FinalizedAt is { } final ? JsonReply.Text(final) : null)
            .WithMeasured("finalityTimeMs", (known.FinalizedAt - known.AdmittedAt)?.TotalMilliseconds)
            .WithKnown("traceId", known.TraceId);
    }
}
