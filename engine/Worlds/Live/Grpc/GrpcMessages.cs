using System.Security.Cryptography;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;
using Aurigraph.V11;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microsoft.AspNetCore.Http;
using Refusal = Aurigraph.Live.Endpoints.Replies.Refusal;

namespace Aurigraph.Live.Grpc;

/// <summary>Converts between the messages of transactions.proto and what <see cref="TransactionIntake"/> takes and returns.</summary>
internal static class GrpcMessages
{
    /// <summary>The trailer that names the reason of a refusal.</summary>
    public const string ReasonTrailer = "aurigraph-reason";

    /// <summary>The header in which a stream of batches says whether nonces are <c>ordered</c> or <c>any</c>.</summary>
    public const string NoncesHeader = "aurigraph-nonces";

    /// <summary>A message begins with a flag and its length.</summary>
    public const int PrefixBytes = 1 + sizeof(uint);

    private const string FieldTrailer = "aurigraph-field";

    /// <summary>Returns all bytes of the transaction in a request.</summary>
    /// <exception cref="RequestRefusedException">The request is not valid.</exception>
    public static byte[] BytesOf(SubmitRequest request, NodeIdentity identity) => request switch
    {
        { TransactionCase: SubmitRequest.TransactionOneofCase.Raw } => TransactionBytes.Checked(request.Raw.ToByteArray(), identity),
        // A signature covers all numbers, so it tells a 0 that Protobuf has left out from one that the client forgot.
        { Transfer: { HasFromAddress: false, Signature.IsEmpty: true } }
            or { Deployment: { HasFromAddress: false, Signature.IsEmpty: true } } => throw Missing("fromAddress"),
        { Transfer: { HasToAddress: false, Signature.IsEmpty: true } } => throw Missing("toAddress"),
        { Transfer: { HasAmount: false, Signature.IsEmpty: true } } => throw Missing("amount"),
        { Transfer: { } t } => TransactionBytes.OfTransfer(
            t.FromAddress, t.ToAddress, t.Amount, t.HasNonce ? t.Nonce : null, t.Signature.Span, identity),
        { Deployment: { } d } => TransactionBytes.OfDeployment(
            d.FromAddress, d.Code.Span, d.HasNonce ? d.Nonce : null, d.Signature.Span, identity),
        _ => throw TransactionBytes.Wrong(null, "the request has no transaction", "one of: raw, transfer, deployment"),
    };

    /// <summary>Describes a transaction.</summary>
    public static Transaction Of(KnownTransaction known)
    {
        Transaction reply = new()
        {
            Id = known.Id,
            TxHash = Convert.ToHexStringLower(SHA256.HashData(known.Bytes.Span)),
            Status = known.Status switch
            {
                KnownTransaction.Pending => TransactionState.Pending,
                "FINALIZED" => TransactionState.Finalized,
                "REJECTED" => TransactionState.Rejected,
                _ => TransactionState.Unspecified,
            },
            FromAddress = (ulong)known.Head.From,
            Nonce = known.Head.Nonce,
            ContractHash = known.ContractHash ?? "",
            CreatedAt = known.AdmittedAt?.ToTimestamp(),
            FinalizedAt = known.FinalizedAt?.ToTimestamp(),
            NonceStatus = known.NonceStatus ?? "",
            TraceId = known.TraceId ?? "",
            Executed = known.Result == default ? null : Of(known.Result, known.Index),
        };
        if (known.IsTransfer)
            (reply.ToAddress, reply.Amount) = ((ulong)known.Head.To, (ulong)known.Head.Amount);
        return reply;
    }

    /// <summary>Describes what the ledger did, and with which entry of the log.</summary>
    public static Execution Of(TransferResult result, LogIndex index) => new()
    {
        Outcome = (Outcome)result.Outcome,
        Earlier = (Earlier)result.Earlier,
        LogIndex = (ulong)index.Value,
        ResultCode = result.Code,
    };

    /// <summary>Describes a refusal within a stream.</summary>
    public static V11.Refusal Of(Refusal refusal) => new()
    {
        Code = (int)CodeOf(refusal),
        Error = refusal.Error,
        Expected = refusal.Expected,
        Field = refusal.Field ?? "",
        Reason = refusal.Reason ?? "",
    };

    /// <summary>Returns the exception that ends a call with a refusal.</summary>
    public static RpcException Ending(Refusal refusal)
    {
        Metadata trailers = [];
        if (refusal.Reason is { } reason)
            trailers.Add(ReasonTrailer, reason);
        if (refusal.Field is { } field)
            trailers.Add(FieldTrailer, field);
        return new RpcException(new Status(CodeOf(refusal), $"{refusal.Error}. Expected: {refusal.Expected}"), trailers);
    }

    private static RequestRefusedException Missing(string field) => TransactionBytes.Wrong(field, $"{field} is missing",
        "a number; if your client leaves out a 0, generate it again from this node's transactions.proto, or send the bytes as raw");

    private static StatusCode CodeOf(Refusal refusal) => refusal.Status switch
    {
        StatusCodes.Status400BadRequest or StatusCodes.Status422UnprocessableEntity => StatusCode.InvalidArgument,
        StatusCodes.Status401Unauthorized => StatusCode.Unauthenticated,
        StatusCodes.Status403Forbidden => StatusCode.PermissionDenied,
        StatusCodes.Status413PayloadTooLarge => StatusCode.ResourceExhausted,
        StatusCodes.Status404NotFound => StatusCode.NotFound,
        StatusCodes.Status421MisdirectedRequest => StatusCode.FailedPrecondition,
        StatusCodes.Status429TooManyRequests or StatusCodes.Status507InsufficientStorage => StatusCode.ResourceExhausted,
        StatusCodes.Status503ServiceUnavailable => StatusCode.Unavailable,
        StatusCodes.Status408RequestTimeout or StatusCodes.Status504GatewayTimeout => StatusCode.DeadlineExceeded,
        _ => StatusCode.Internal,
    };
}
