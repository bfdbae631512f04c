using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;
using Aurigraph.V11;
using Aurigraph.Worlds.Intake;
using Google.Protobuf;
using Grpc.Core;
using Microsoft.AspNetCore.Http;
using Refusal = Aurigraph.Live.Endpoints.Replies.Refusal;

namespace Aurigraph.Live.Grpc;

/// <summary>Answers the calls of transactions.proto. Clients never see the text of an exception.</summary>
/// <param name="node">What the endpoints of the node share.</param>
internal sealed class TransactionService(EndpointContext node) : V11.Transactions.TransactionsBase
{
    private readonly CallMemory _memory = node.View.Entrance?.Calls ?? CallMemory.Unlimited();

    /// <inheritdoc/>
    public override Task<Transaction> Submit(SubmitRequest request, ServerCallContext context) => AnswerAsync(context, async () =>
    {
        node.Intake.RequirePermission(context.GetHttpContext());
        using IDisposable room = _memory.TryOpenCall(request.CalculateSize()) ?? throw NoMemory();
        try
        {
            return await SubmitAsync(GrpcMessages.BytesOf(request, node.View.Identity), context).ConfigureAwait(false);
        }
        catch (RequestRefusedException e)
        {
            await node.Intake.SlowDownAsync(e.Refusal.Reason, context.CancellationToken).ConfigureAwait(false);
            throw;
        }
    });

    /// <inheritdoc/>
    public override Task<Transaction> GetStatus(StatusRequest request, ServerCallContext context) => AnswerAsync(
        context, async () => GrpcMessages.Of(await node.Intake.FindAsync(request.Id, context.CancellationToken).ConfigureAwait(false)));

    /// <inheritdoc/>
    public override Task<AccountsReply> GetAccounts(AccountsRequest request, ServerCallContext context) =>
        AnswerAsync(context, () => AccountsCall.AnswerAsync(node, request, context.CancellationToken));

    /// <summary>Answers <c>GetRecord</c>, and writes the reply itself.</summary>
    public Task SendRecordAsync(RecordRequest request, ServerCallContext context) => AnswerAsync(context, async () =>
    {
        HttpContext http = context.GetHttpContext();
        await node.Records.ReadAsync(request.Key, http, reading => LongReply.SendAsync(http, RecordCall.MessageOf(reading)))
            .ConfigureAwait(false);
        return true;
    });

    /// <summary>Reads a request only when the window has room. The flow control of HTTP/2 then stops the client. Reading does not wait
    /// for the last result, which may wait for Redis.</summary>
    public override Task SubmitStream(
        IAsyncStreamReader<SubmitRequest> requestStream, IServerStreamWriter<SubmitResult> responseStream, ServerCallContext context) =>
        AnswerAsync(context, async () =>
        {
            node.Intake.RequirePermission(context.GetHttpContext());
            await using StreamMemory room = RoomFor(context);
            using ClientStream<SubmitRequest> requests = new(node, requestStream, room, context);
            await using SubmitWindow window = new(node, _memory, requests, Paced(responseStream, context));
            StreamRefusals order = new(node.View.Identity, node.Settings);
            while (await requests.ReadAsync().ConfigureAwait(false) is { } request)
            {
                Task<SubmitResult> deciding = Decide(request, order, context, out bool overtakes);
                // The library keeps the message until the next one arrives, and an idle stream is not charged for it.
                request.ClearTransaction();
                window.Add(deciding);
                // A node without room refuses at once. The stream then waits with its next request, not with this result.
                if (!overtakes && deciding.IsCompletedSuccessfully && (await deciding.ConfigureAwait(false)).Refused is { } refused)
                    await node.Intake.SlowDownAsync(refused.Reason, requests.Ends).ConfigureAwait(false);
                await window.UntilRoomAsync().ConfigureAwait(false);
            }
            return true;
        });

    /// <inheritdoc/>
    public override Task SubmitBatches(
        IAsyncStreamReader<Batch> requestStream, IServerStreamWriter<BatchResults> responseStream, ServerCallContext context) =>
        AnswerAsync(context, async () =>
        {
            node.Intake.RequirePermission(context.GetHttpContext());
            await using StreamMemory room = RoomFor(context);
            // The client learns that its token is good, and whether it may send a transfer twice.
            await context.WriteResponseHeadersAsync([new(GrpcMessages.NoncesHeader, node.View.Identity.NonceRule)]).ConfigureAwait(false);
            using ClientStream<Batch> batches = new(node, requestStream, room, context);
            using BatchAnswers answers = new(_memory);
            await new BatchCall(node, batches, answers).RunAsync(Paced(responseStream, context), context.CancellationToken)
                .ConfigureAwait(false);
            return true;
        });

    private static Task<SubmitResult> Refused(Refusal refusal) => Task.FromResult(new SubmitResult { Refused = GrpcMessages.Of(refusal) });

    private StreamMemory RoomFor(ServerCallContext stream)
    {
        HttpContext http = stream.GetHttpContext();
        return StreamMemory.TryOpen(new StreamClaim(_memory, GatedConnection.Of(http)), http.Request.BodyReader, node.Settings)
            ?? throw NoMemory();
    }

    private PacedResults<T> Paced<T>(IServerStreamWriter<T> results, ServerCallContext stream)
        where T : IMessage => new(results, GatedConnection.Of(stream.GetHttpContext()), _memory);

    private RequestRefusedException NoMemory()
    {
        node.Refusals.Add(RefusalKind.TooMany);
        return new RequestRefusedException(new Refusal(StatusCodes.Status429TooManyRequests,
            "the node has no memory for another call, and has taken nothing of this one",
            "call again later or at another node, use fewer streams, or give the node more `memory`", Reason: "overloaded"));
    }

    /// <summary>Submits or refuses one request of a stream.</summary>
    /// <exception cref="RequestRefusedException">The stream ends.</exception>
    private Task<SubmitResult> Decide(SubmitRequest request, StreamRefusals order, ServerCallContext context, out bool overtakes)
    {
        overtakes = false;
        byte[] transaction;
        try
        {
            transaction = GrpcMessages.BytesOf(request, node.View.Identity);
        }
        catch (RequestRefusedException e)
        {
            return Refused(e.Refusal);
        }
        overtakes = order.CountOvertaking(transaction, transaction.Length) > 0;
        if (!overtakes)
            return ResultOfAsync(transaction, order, context);
        node.View.Entrance?.Refuse(1, RejectionReason.Overloaded);
        return Refused(StreamRefusals.Overtaking);
    }

    /// <summary>A node without room refuses before this returns, so the order learns of it before the next request is read.</summary>
    private async Task<SubmitResult> ResultOfAsync(byte[] transaction, StreamRefusals order, ServerCallContext context)
    {
        try
        {
            return new SubmitResult { Admitted = await SubmitAsync(transaction, context).ConfigureAwait(false) };
        }
        catch (RequestRefusedException e)
        {
            return new SubmitResult { Refused = GrpcMessages.Of(order.OnRefused(transaction, e.Refusal)) };
        }
    }

    private async Task<Transaction> SubmitAsync(byte[] transaction, ServerCallContext context) =>
        GrpcMessages.Of(await node.Intake.SubmitAsync(transaction, context.GetHttpContext()).ConfigureAwait(false));

    private async Task<T> AnswerAsync<T>(ServerCallContext context, Func<Task<T>> answer)
    {
        try
        {
            node.Guard.RequireToken(context.GetHttpContext());
            return await answer().ConfigureAwait(false);
        }
        catch (RequestRefusedException e)
        {
            throw GrpcMessages.Ending(e.Refusal);
        }
        catch (OperationCanceledException) when (node.Closing.IsCancellationRequested)
        {
            throw GrpcMessages.Ending(new Refusal(StatusCodes.Status503ServiceUnavailable, "the node stops",
                ResendAdvice.For(node.View.Identity)));
        }
        // The library ends a call whose client has gone, or whose connection has failed.
        catch (Exception e) when (e is not (RpcException or IOException or OperationCanceledException)
            && !context.CancellationToken.IsCancellationRequested)
        {
            node.Report(e);
            throw GrpcMessages.Ending(ErrorReplies.Failure);
        }
    }
}
