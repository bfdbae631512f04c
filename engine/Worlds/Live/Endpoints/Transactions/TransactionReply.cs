using System.Security.Cryptography;
using System.Text.Json;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Worlds.Intake;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Describes transactions in replies.</summary>
internal static class TransactionReply
{
    /// <summary>Describes a transaction with its current status.</summary>
    public static void Write(Utf8JsonWriter reply, KnownTransaction known)
    {
        string? contract = known.ContractHash;
        reply.WriteStartObject();
        reply.WriteString("id"u8, known.Id);
        reply.WriteString("txHash"u8, Convert.ToHexStringLower(SHA256.HashData(known.Bytes.Span)));
        reply.WriteString("status"u8, known.Status);
        reply.WriteString("transactionType"u8,
            known.IsTransfer ? SubmissionBody.TransferType : contract is null ? SubmissionBody.CallType : SubmissionBody.DeploymentType);
        reply.WriteString("fromAddress"u8, known.Head.From.ToString());
        if (known.IsTransfer)
        {
            reply.WriteString("toAddress"u8, known.Head.To.ToString());
            reply.WriteNumber("amount"u8, known.Head.Amount);
        }
        WriteKnown(reply, "contractHash"u8, contract);
        reply.WriteString("nonce"u8, known.Head.Nonce.ToString());
        WriteKnown(reply, "createdAt"u8, known.AdmittedAt is { } admitted ? JsonReply.Text(admitted) : null);
        WriteKnown(reply, "nonceStatus"u8, known.NonceStatus);
        WriteKnown(reply, "outcome"u8, OutcomeWords.Of(known.Result.Outcome));
        WriteKnown(reply, "earlier"u8, OutcomeWords.Of(known.Result.Earlier));
        if (known.Result.Code != 0)
            reply.WriteNumber("resultCode"u8, known.Result.Code);
        if (known.Index.Value > 0)
            reply.WriteNumber("logIndex"u8, known.Index.Value);
        WriteKnown(reply, "finalizedAt"u8, known.FinalizedAt is { } final ? JsonReply.Text(final) : null);
        if (known.FinalizedAt - known.AdmittedAt is { } finality)
            reply.WriteNumber("finalityTimeMs"u8, JsonReply.Rounded(finality.TotalMilliseconds));
        WriteKnown(reply, "traceId"u8, known.TraceId);
        reply.WriteEndObject();
    }

    private static void WriteKnown(Utf8JsonWriter reply, ReadOnlySpan<byte> name, string? value)
    {
        if (value is not null)
            reply.WriteString(name, value);
    }
}
