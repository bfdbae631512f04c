using System.Runtime.InteropServices;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Intake;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Transactions;
using Aurigraph.V11;
using Grpc.Core;
using Microsoft.AspNetCore.Http;
using Refusal = Aurigraph.Live.Endpoints.Replies.Refusal;

namespace Aurigraph.Live.Grpc;

/// <summary>Serves one call of <c>SubmitBatches</c>. It holds one batch at a time, and reads the next once the node has taken that one and
/// the client has taken its results. The flow control of HTTP/2 stops the client meanwhile.</summary>
/// <param name="node">The endpoints of a node that admits transactions.</param>
/// <param name="batches">What the client sends.</param>
internal sealed class BatchCall(EndpointContext node, ClientStream<Batch> batches)
{
    private static readonly TimeSpan Recheck = TimeSpan.FromMilliseconds(2);

    /// <summary>How long a node that stops waits for open transactions. Its port waits longer for the call.</summary>
    private static readonly TimeSpan StopGrace = TimeSpan.FromMilliseconds(500);

    private readonly NodeEntrance _entrance = node.View.Entrance ?? throw new ArgumentException("The node admits nothing.", nameof(node));
    private readonly NodeIdentity _identity = node.View.Identity;
    private readonly BatchAnswers _answers = new();

    private int Size => _identity.TransactionSize + _identity.SignatureSize;

    /// <summary>Serves the call. Whatever ends the reading, the transfers that the node has taken get their results first.</summary>
    /// <param name="results">Leads to the client.</param>
    /// <param name="aborted">Tells that the client has gone.</param>
    /// <exception cref="RequestRefusedException">The call ends with this refusal.</exception>
    public async Task RunAsync(IServerStreamWriter<BatchResults> results, CancellationToken aborted)
    {
        using CancellationTokenSource givesUp = new(Timeout.InfiniteTimeSpan, node.Settings.Clock);
        await using CancellationTokenRegistration onGivingUp = givesUp.Token.Register(_answers.Close);
        await using CancellationTokenRegistration onAbort = aborted.Register(_answers.Close);
        Task writing = _answers.WriteAllAsync(results);
        try
        {
            await ReadAllAsync().ConfigureAwait(false);
        }
        finally
        {
            _answers.EndInput();
            givesUp.CancelAfter(node.Settings.KeepAliveTimeout);
            await using CancellationTokenRegistration onStop = node.Closing.Register(() => givesUp.CancelAfter(StopGrace));
            await writing.ConfigureAwait(false);
        }
        if (_answers.IsComplete)
            return;
        node.Closing.ThrowIfCancellationRequested();
        throw new RequestRefusedException(new Refusal(StatusCodes.Status504GatewayTimeout, "some transfers have no result yet",
            "they may still become final, so sending them again is safe only with ordered nonces", Reason: "timeout"));
    }

    private static Refusal Wrong(string error, string expected) => new(StatusCodes.Status400BadRequest, error, expected, "transactions");

    private async Task ReadAllAsync()
    {
        for (ulong number = 0; await NextAsync(number).ConfigureAwait(false) is { } batch; number++)
        {
            int count = Math.DivRem(batch.Transactions.Length, Size, out int rest);
            if (rest > 0)
            {
                // The client may assume another size. Even the whole transfers would then be read from the wrong bytes.
                _answers.Refuse(number, 0, count + 1, Wrong($"the batch has {batch.Transactions.Length} bytes",
                    $"a multiple of {Size}: {_identity.TransactionSize} of each transfer, {_identity.SignatureSize} of its signature"));
                continue;
            }
            for (int first = 0, length; first < count; first += length)
            {
                (length, Refusal? fault) = Alike(batch.Transactions.Span[(first * Size)..]);
                if (fault is null)
                    length = await SubmitAsync(batch, number, first, length).ConfigureAwait(false);
                else
                    _answers.Refuse(number, first, length, fault);
            }
        }
    }

    private async ValueTask<Batch?> NextAsync(ulong number)
    {
        await _answers.UntilTakenAsync(batches.Ends).ConfigureAwait(false);
        try
        {
            return await batches.ReadAsync().ConfigureAwait(false);
        }
        catch (RequestRefusedException e) when (e.Refusal.Status != StatusCodes.Status408RequestTimeout)
        {
            _answers.Refuse(number, first: 0, count: 0, e.Refusal);
            throw;
        }
    }

    /// <summary>Returns how many transfers at the start are valid, or are wrong in the same way.</summary>
    private (int Length, Refusal? Fault) Alike(ReadOnlySpan<byte> transfers)
    {
        Refusal? fault = FaultOf(transfers[..Size]);
        int length = 1;
        while (length * Size < transfers.Length && FaultOf(transfers.Slice(length * Size, Size)) == fault)
            length++;
        return (length, fault);
    }

    private Refusal? FaultOf(ReadOnlySpan<byte> transfer)
    {
        if (ContractDeployment.IsMarked(transfer))
            return Wrong("it deploys a contract", "only transfers in a batch; deploy with Submit");
        return TransactionBytes.FaultOf(transfer, _identity) is { } fault ? Wrong(fault.Error, fault.Expected) : null;
    }

    /// <summary>Submits as many transfers as find room, and returns their number. If none does in time, the node rejects all.</summary>
    private async ValueTask<int> SubmitAsync(Batch batch, ulong number, int first, int count)
    {
        TimeProvider clock = node.Settings.Clock;
        long[] due = DueTimes(batch, first, count);
        long began = clock.GetTimestamp();
        int room;
        while ((room = _entrance.Reserve(count)) == 0 && clock.GetElapsedTime(began) < node.Settings.SubmissionTimeout
            && !batches.Ends.IsCancellationRequested)
            await Task.Delay(Recheck, clock, CancellationToken.None).ConfigureAwait(false);

        int taken = room == 0 ? count : room;
        ReadOnlyMemory<byte> content = batch.Transactions.Memory.Slice(first * Size, taken * Size);
        if (content.Length < batch.Transactions.Length)
            (due, content) = (due[..taken], content.ToArray()); // A part would keep the whole batch in memory.
        var group = new TransactionGroup(due, content, _answers.Expect(number, first, taken));
        if (room > 0)
            _entrance.SubmitReserved(group);
        else
            _entrance.Submit(group);
        return taken;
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
