using System.Net.Http;
using System.Threading.Channels;
using Aurigraph.Experiment;
using Aurigraph.Live.Time;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.V11;
using Transfer = Aurigraph.Node.Transactions.Transfer;

namespace Aurigraph.Live.Load.Channels;

/// <summary>Speaks <c>http</c> or <c>grpc</c>: it submits each transaction alone, and asks for its status when it should be final. The
/// oldest are asked for first, and one that is still pending holds up its worker. So most are asked for once. With ordered
/// nonces, each payer keeps to one worker: a transfer that is overtaken would be too old.</summary>
internal sealed class PollingChannel(PublicEndpoint endpoint, IChannelEvents events, ISingleCalls calls)
    : PublicChannel(endpoint, events, calls, perMessage: 1, lanes: endpoint.Experiment.Storage.Nonces == NonceRule.Ordered ? Workers : 1)
{
    /// <summary>Requests at a time: so many that submit, and as many that ask. A prime, as payers are dealt to nodes in turn.</summary>
    private const int Workers = 47;

    private const int AdmittedMax = 100_000;

    private readonly ISingleCalls _calls = calls;
    private readonly Channel<Admitted> _admitted = Channel.CreateBounded<Admitted>(AdmittedMax);
    private readonly Duration _pause = endpoint.Experiment.Batching.MaxDelay + endpoint.Experiment.Consensus.AppendDelay
        + (Duration.FromMilliseconds(50) * endpoint.Experiment.Live.Slowdown);

    /// <inheritdoc/>
    protected override Task GreetAsync(CancellationToken ends) => _calls.GreetAsync(ends);

    /// <inheritdoc/>
    protected override Task[] StartWorkers(CancellationToken ends) =>
        [.. Enumerable.Range(0, Workers).SelectMany(worker => (Task[])[SubmitAsync(worker, ends), PollAsync(ends)])];

    /// <inheritdoc/>
    protected override void Deal(Message submission)
    {
        foreach (Message one in Cut(submission))
            Enqueue(one, KeepsPayersTogether ? Transfer.Read(one.Content.Span).From : 0);
    }

    private async Task SubmitAsync(int worker, CancellationToken ends)
    {
        while (true)
        {
            Message next = await NextAsync(worker, ends).ConfigureAwait(false);
            (string? id, RejectionReason? rejected) = await _calls.SubmitAsync(next.Content, next.Due.Span[0], ends).ConfigureAwait(false);
            VirtualTime askAt = MonotonicClock.Instance.Now + _pause;
            if (id is not null)
                await _admitted.Writer.WriteAsync(new Admitted(next.Number, next.First, id, askAt), ends).ConfigureAwait(false);
            else
                Events.Settle(next.Number, next.First, 1, rejected ?? throw new HttpRequestException("a reply has no ID"));
        }
    }

    private async Task PollAsync(CancellationToken ends)
    {
        while (true)
        {
            Admitted next = await _admitted.Reader.ReadAsync(ends).ConfigureAwait(false);
            TransactionState state = TransactionState.Pending;
            for (Duration wait = next.AskAt - MonotonicClock.Instance.Now; state == TransactionState.Pending; wait = _pause)
            {
                await Task.Delay(Duration.Max(wait, Duration.Zero).ToTimeSpan(), ends).ConfigureAwait(false);
                state = await _calls.StateOfAsync(next.Id, ends).ConfigureAwait(false);
            }
            if (state is TransactionState.Finalized or TransactionState.Rejected)
                Events.Settle(next.Number, next.Place, 1, state == TransactionState.Rejected ? RejectionReason.Overloaded : null);
            else
                Events.Forget(next.Number);
        }
    }

    private readonly record struct Admitted(long Number, int Place, string Id, VirtualTime AskAt);
}
