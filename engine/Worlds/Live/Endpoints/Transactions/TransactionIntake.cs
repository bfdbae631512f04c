using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Telemetry;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Submits the transactions of clients and finds their status, for HTTP and gRPC alike. Each method throws
/// <see cref="RequestRefusedException"/> with the reply for a request that it cannot serve.</summary>
internal sealed class TransactionIntake(EndpointContext context)
{
    /// <summary>The HTTP path of transactions.</summary>
    public const string Path = "/api/v11/transactions";

    /// <summary>The header in which the load driver of a live run says when a transaction was due.</summary>
    public const string DueHeader = "aurigraph-due";

    private const int IdLength = 32;

    private readonly RejectionPace _pace = new(context.Settings.Clock);
    private readonly VersionCheck _versions = new(context.View);

    /// <summary>Returns the ID of a transaction.</summary>
    public static string IdOf(ReadOnlySpan<byte> transaction) => Convert.ToHexStringLower(SHA256.HashData(transaction))[..IdLength];

    /// <summary>Checks that the node admits transactions, and that the request has the TLS that they need.</summary>
    public void RequirePermission(HttpContext http)
    {
        if (!context.View.Identity.Admits)
            throw new RequestRefusedException(NotAdmitting(context.View.Identity));
        context.Guard.RequireTls(http);
    }

    /// <summary>Submits a transaction that <see cref="TransactionBytes"/> has checked.</summary>
    public async ValueTask<KnownTransaction> SubmitAsync(byte[] transaction, HttpContext http)
    {
        if (ContractDeployment.IsMarked(transaction))
            RequireDeployable(ContractDeployment.CodeOf(transaction));
        // The load driver may start right after a new network. The node holds its transactions until the version is agreed.
        if (!http.Request.Headers.ContainsKey(DueHeader) && _versions.Judge() is { } early)
            throw new RequestRefusedException(early);
        RequireLeader(transaction, http.Request);
        using Activity? span = context.Traces.Begin(http.Request);
        SubmissionOutcome outcome = await OfferAsync(transaction, http).ConfigureAwait(false);
        if (span is not null)
            SubmissionTraces.End(span, IdOf(transaction), outcome.Rejection);
        if (outcome.Rejection is { } reason)
            throw new RequestRefusedException(RejectionReplies.Of(reason));
        string admitted = outcome.Id ?? throw new InvariantException("A transaction was admitted without an ID.");
        TransactionStatus? status = context.View.Find(admitted);
        return outcome.IsRepeated && status is not null
            ? Known(status) : new KnownTransaction(admitted, KnownTransaction.Pending, transaction, status?.AdmittedAt);
    }

    /// <summary>Holds up a client whose transaction was refused, if the reason is overload. See <see cref="RejectionPace"/>.</summary>
    /// <param name="reason">The reason in the refusal; null for none.</param>
    /// <param name="cancellation">Tells that the client has gone.</param>
    public Task SlowDownAsync(string? reason, CancellationToken cancellation) =>
        reason is "overloaded" or "memory" ? Task.Delay(_pace.NextWait(), context.Settings.Clock, cancellation) : Task.CompletedTask;

    /// <summary>Returns the status of a transaction.</summary>
    /// <param name="id">Its ID, as the client has sent it.</param>
    /// <param name="cancellation">Tells that the client has gone.</param>
    public async Task<KnownTransaction> FindAsync(string id, CancellationToken cancellation)
    {
        id = id.ToLowerInvariant();
        if (id.Length != IdLength || !id.All(char.IsAsciiHexDigitLower))
            throw new RequestRefusedException(new Refusal(StatusCodes.Status400BadRequest,
                "this is not the ID of a transaction", "32 hexadecimal digits, as in the reply to the submission", "id"));
        (TransactionStatus? found, bool couldNotAsk) = await context.View.LookUpAsync(id, cancellation).ConfigureAwait(false);
        if (found is null && couldNotAsk)
            throw new RequestRefusedException(new Refusal(StatusCodes.Status503ServiceUnavailable,
                "this node does not know the transaction, and cannot ask Redis", "ask again later, or ask the node that admitted it"));
        TransactionStatus status = found ?? throw new RequestRefusedException(new Refusal(StatusCodes.Status404NotFound,
            "no transaction with this ID is known here",
            "the ID of a transaction submitted to this node; a node remembers the last 100,000 until it restarts", "id"));
        return Known(status);
    }

    /// <summary>Returns whether a transaction that was submitted here still waits for its outcome.</summary>
    public bool IsPending(string id) => context.View.Find(id)?.Status == KnownTransaction.Pending;

    private KnownTransaction Known(TransactionStatus status) => new(status.Id, status.Status, status.Bytes, status.AdmittedAt)
    {
        FinalizedAt = status.FinalizedAt,
        NonceStatus = status.NonceStatus,
        Result = status.Result,
        Index = status.Index,
        TraceId = context.Settings.TraceOf(status.Id),
    };

    /// <summary>A transaction that the node already holds is never refused: its client would think that no copy can be paid.</summary>
    private void RequireLeader(byte[] transaction, HttpRequest request)
    {
        if (context.View.Entrance is not { } entrance || request.Headers.ContainsKey(DueHeader) || !entrance.IsCutOff()
            || context.View.Find(IdOf(transaction)) is { Status: not "REJECTED" })
            return;
        entrance.Refuse(1, RejectionReason.Unreachable);
        throw new RequestRefusedException(RejectionReplies.Of(RejectionReason.Unreachable));
    }

    /// <summary>Every deployment of a client passes here before it is ordered.</summary>
    private void RequireDeployable(ReadOnlySpan<byte> code)
    {
        if (context.Settings.Contracts() is { } stored && !stored.CanHold(code))
            throw new RequestRefusedException(new Refusal(StatusCodes.Status507InsufficientStorage,
                $"the ledger has no room for this code: it holds {stored.Count} contracts with {stored.Bytes} bytes",
                $"at most {ContractStore.CountMax} contracts and {ContractStore.BytesMax} bytes in all; none is ever removed",
                Reason: "full"));
    }

    private VirtualTime DueOf(HttpRequest request) =>
        context.Settings.TrustsDueTimes && long.TryParse(request.Headers[DueHeader], CultureInfo.InvariantCulture, out long due)
            ? new VirtualTime(Math.Clamp(due, 0, MonotonicClock.Instance.Now.Nanoseconds))
            : MonotonicClock.Instance.Now;

    private async ValueTask<SubmissionOutcome> OfferAsync(byte[] transaction, HttpContext http)
    {
        var held = GatedConnection.Of(http);
        held.Hold();
        try
        {
            return await context.View.SubmitAsync(transaction, DueOf(http.Request), http.RequestAborted)
                .WaitAsync(context.Settings.SubmissionTimeout, context.Settings.Clock, http.RequestAborted).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            throw new RequestRefusedException(new Refusal(StatusCodes.Status504GatewayTimeout,
                "the node neither admitted nor rejected the transaction in time",
                $"check {Path}/{IdOf(transaction)}; {ResendAdvice.For(context.View.Identity)}", Reason: "timeout"));
        }
        finally
        {
            held.Release();
        }
    }

    private static Refusal NotAdmitting(NodeIdentity identity)
    {
        string[] others = [.. identity.Nodes.Where(n => n.Node.Role == NodeRole.Business).Select(n => n.Address).Take(8)];
        return new Refusal(StatusCodes.Status421MisdirectedRequest, "this node admits no transactions",
            others.Length == 0 ? "a node whose /api/v11/info says admits_transactions" : $"a business node: {string.Join(", ", others)}");
    }
}
