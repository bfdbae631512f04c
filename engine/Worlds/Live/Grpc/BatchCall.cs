using System.Runtime.InteropServices;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.V11;
using Aurigraph.Worlds.Intake;
using Google.Protobuf;
using Grpc.Core;
using Microsoft.AspNetCore.Http;
using Refusal = Aurigraph.Live.Endpoints.Replies.Refusal;

namespace Aurigraph.Live.Grpc;

/// <summary>Serves one call of <c>SubmitBatches</c>. It holds one batch at a time, and reads the next once the node has taken that one and
/// the client has taken its results. The flow control of HTTP/2 stops the client meanwhile.</summary>
/// <param name="node">The endpoints of a node that admits transactions.</param>
/// <param name="batches">What the client sends.</param>
/// <param name="answers">Takes the results.</param>
internal sealed class BatchCall(EndpointContext node, ClientStream<Batch> batches, BatchAnswers answers)
{
    private static readonly TimeSpan Recheck = TimeSpan.FromMilliseconds(2);

    /// <summary>How long a node that stops waits for open transactions. Its port waits longer for the call.</summary>
    private static readonly TimeSpan StopGrace = TimeSpan.FromMilliseconds(500);

    private readonly NodeEntrance _entrance = node.View.Entrance ?? throw new ArgumentException("The node admits nothing.", nameof(node));
    private readonly NodeIdentity _identity = node.View.Identity;
    private readonly VersionCheck _versions = new(node.View);
    private readonly StreamRefusals _order = new(node.View.Identity, node.Settings);

    // Why the network cannot take the present batch; null if it can.
    private Refusal? _oldVersion;

    private int Size => _identity.TransactionSize + _identity.SignatureSize;

    private ClientBatch Present => field ??= new ClientBatch(_entrance, Size);

    /// <summary>Serves the call. Whatever ends the reading, the transfers that the node has taken get their results first.</summary>
    /// <param name="results">Leads to the client.</param>
    /// <param name="aborted">Tells that the client has gone.</param>
    /// <exception cref="RequestRefusedException">The call ends with this refusal.</exception>
    public async Task RunAsync(IServerStreamWriter<BatchResults> results, CancellationToken aborted)
    {
        using CancellationTokenSource givesUp = new(Timeout.InfiniteTimeSpan, node.Settings.Clock);
        await using CancellationTokenRegistration onGivingUp = givesUp.Token.Register(answers.Close);
        await using CancellationTokenRegistration onAbort = aborted.Register(answers.Close);
        Task writing = answers.WriteAllAsync(results);
        try
        {
            await ReadAllAsync().ConfigureAwait(false);
        }
        finally
        {
            answers.EndInput();
            givesUp.CancelAfter(node.Settings.KeepAliveTimeout);
            await using CancellationTokenRegistration onStop = node.Closing.Register(() => givesUp.CancelAfter(StopGrace));
            await writing.ConfigureAwait(false);
        }
        if (answers.IsComplete)
            return;
        node.Closing.ThrowIfCancellationRequested();
        throw new RequestRefusedException(new Refusal(StatusCodes.Status504GatewayTimeout, "some transfers have no result yet",
            ResendAdvice.For(_identity), Reason: "timeout"));
    }

    private static Refusal Wrong(string error, string expected) => new(StatusCodes.Status400BadRequest, error, expected, "transactions");

    private static bool IsOfLoadDriver(Batch batch) => !batch.Due.IsEmpty;

    private async Task ReadAllAsync()
    {
        for (ulong number = 0; await NextAsync(number).ConfigureAwait(false) is { } batch; number++)
        {
            await TakeAllAsync(batch, number).ConfigureAwait(false);
            BodyPool.Return(batch.Transactions.Memory);
            // The library keeps the message until the next one arrives, and an idle stream is not charged for it.
            batch.Transactions = batch.Due = ByteString.Empty;
            Present.Close();
        }
    }

    private async ValueTask TakeAllAsync(Batch batch, ulong number)
    {
        Present.Open(batch.Transactions.Memory);
        _oldVersion = IsOfLoadDriver(batch) ? null : _versions.Judge();
        int count = Present.Count;
        if (!Present.IsWhole)
        {
            // The client may assume another size. Even the whole transfers would then be read from the wrong bytes.
            answers.Refuse(number, 0, count + 1, Wrong($"the batch has {batch.Transactions.Length} bytes",
                $"a multiple of {Size}: {_identity.TransactionSize} of each transfer, {_identity.SignatureSize} of its signature"
                + (_identity.Calls.Kinds > 0 ? "; a call has the length that it states" : "")));
            return;
        }
        for (int first = 0; first < count;)
            first += await TakeAsync(batch, number, first).ConfigureAwait(false);
    }

    /// <summary>Submits or refuses the next transfers of a batch that share their fate, and returns their number.</summary>
    private async ValueTask<int> TakeAsync(Batch batch, ulong number, int first)
    {
        if (first > 0)
            await answers.UntilTakenAsync(batches.Ends).ConfigureAwait(false);
        (int length, Refusal? fault) = Present.Alike(first, FaultOf);
        bool isValid = fault is null || RejectionReplies.IsTemporary(fault);
        if (isValid && _order.CountOvertaking(Present.BytesOf(first, length).Span, Size) is > 0 and int ahead)
        {
            _entrance.Refuse(ahead, RejectionReason.Overloaded);
            answers.Refuse(number, first, ahead, StreamRefusals.Overtaking);
            return ahead;
        }
        if (fault is null)
            return await SubmitAsync(batch, number, first, length).ConfigureAwait(false);
        Refuse(batch, number, first, length, fault);
        return length;
    }

    private async ValueTask<Batch?> NextAsync(ulong number)
    {
        await answers.UntilTakenAsync(batches.Ends).ConfigureAwait(false);
        try
        {
            return await batches.ReadAsync().ConfigureAwait(false);
        }
        catch (RequestRefusedException e) when (e.Refusal.Status != StatusCodes.Status408RequestTimeout)
        {
            answers.Refuse(number, first: 0, count: 0, e.Refusal);
            throw;
        }
    }

    private Refusal? FaultOf(ReadOnlySpan<byte> transfer)
    {
        if (ContractDeployment.IsMarked(transfer))
            return Wrong("it deploys a contract", "only transfers in a batch; deploy with Submit");
        return TransactionBytes.FaultOf(transfer, _identity) is { } fault ? Wrong(fault.Error, fault.Expected) : _oldVersion;
    }

    /// <summary>Submits as many transfers as find room, and returns their number. If none does in time, the node rejects all.</summary>
    private async ValueTask<int> SubmitAsync(Batch batch, ulong number, int first, int count)
    {
        TimeProvider clock = node.Settings.Clock;
        long[] due = DueTimes(batch, first, count);
        long began = clock.GetTimestamp();
        while (true)
        {
            bool isCutOff = !IsOfLoadDriver(batch) && _entrance.IsCutOff();
            if (!isCutOff && Present.TrySubmit(first, due, taken => answers.Expect(number, first, taken)) is > 0 and int room)
                return room;
            RejectionReason reason = isCutOff ? RejectionReason.Unreachable : Present.Obstacle;
            if (reason == RejectionReason.Unreachable || batches.Ends.IsCancellationRequested
                || clock.GetElapsedTime(began) >= node.Settings.SubmissionTimeout)
            {
                _entrance.Refuse(count, reason);
                Refuse(batch, number, first, count, RejectionReplies.Of(reason));
                return count;
            }
            await Task.Delay(Recheck, clock, CancellationToken.None).ConfigureAwait(false);
        }
    }

    /// <summary>Answers for transfers whose turn it was. If they may come again, the stream waits for them.</summary>
    private void Refuse(Batch batch, ulong number, int first, int count, Refusal refusal)
    {
        // The load driver never sends a transfer again, so its stream has nothing to wait for.
        if (!IsOfLoadDriver(batch))
            refusal = _order.OnRefused(Present.BytesOf(first, 1).Span, refusal);
        answers.Refuse(number, first, count, refusal);
    }

    private long[] DueTimes(Batch batch, int first, int count)
    {
        ReadOnlySpan<long> stated = node.Settings.TrustsDueTimes ? MemoryMarshal.Cast<byte, long>(batch.Due.Span) : default;
        long[] due = new long[count];
        long now = MonotonicClock.Instance.Now.Nanoseconds, earliest = 0;
        for (int i = 0; i < count; i++)
            due[i] = earliest = first + i < stated.Length ? Math.Clamp(stated[first + i], earliest, now) : now;
        return due;
    }
}
