using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Aurigraph.Experiment;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Live.Load.Channels;

/// <summary>What the channels of the public protocols share: a bounded queue of messages, and workers that all end when one
/// fails.</summary>
/// <param name="endpoint">The node.</param>
/// <param name="events">Gets the answers.</param>
/// <param name="client">The connections, which end with the channel.</param>
/// <param name="perMessage">Most transactions in a message; at least 1.</param>
/// <param name="lanes">The number of queues; at least 1. Messages with the same first payer share one.</param>
internal abstract class PublicChannel(PublicEndpoint endpoint, IChannelEvents events, IDisposable client, int perMessage, int lanes = 1)
    : ISubmissionChannel
{
    [SuppressMessage("Usage", "CA2213", Justification = "It has no timer and no handle, and the channel may be disposed of twice.")]
    private readonly CancellationTokenSource _ends = new();

    // The driver submits no more than there is room for.
    private readonly Channel<Message>[] _waiting = [.. Enumerable.Range(0, lanes).Select(_ => Channel.CreateUnbounded<Message>())];
    private int _room = ClientTraffic.WaitingMax(endpoint.Experiment);
    private Task _running = Task.CompletedTask;

    /// <inheritdoc/>
    public int Room => Math.Max(0, Volatile.Read(ref _room));

    protected IChannelEvents Events => events;

    /// <summary>Makes sure that the node takes transactions, and starts the workers.</summary>
    public async Task OpenAsync(CancellationToken cancellation)
    {
        try
        {
            await GreetAsync(_ends.Token).WaitAsync(cancellation).ConfigureAwait(false);
        }
        catch
        {
            client.Dispose();
            throw;
        }
        events.Opened(this);
        _running = RunAsync();
    }

    /// <inheritdoc/>
    public bool TrySubmit(Submission submission, byte[] frame)
    {
        ReadOnlyMemory<byte> content = frame.AsMemory(^(submission.Count * endpoint.Size));
        for (int first = 0; first < submission.Count; first += perMessage)
        {
            int count = Math.Min(perMessage, submission.Count - first);
            Enqueue(new Message(submission.Number, first, submission.Scheduled.AsMemory(first, count),
                content.Slice(first * endpoint.Size, count * endpoint.Size)));
        }
        return true;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _ends.CancelAsync().ConfigureAwait(false);
        await _running.ConfigureAwait(false);
    }

    /// <summary>Throws unless the node accepts this client.</summary>
    protected abstract Task GreetAsync(CancellationToken ends);

    /// <summary>Starts the tasks that send messages and read answers until they are cancelled.</summary>
    protected abstract Task[] StartWorkers(CancellationToken ends);

    protected void Enqueue(Message message)
    {
        Interlocked.Add(ref _room, -message.Due.Length);
        long payer = lanes == 1 ? 0 : Transfer.Read(message.Content.Span).From;
        _waiting[payer % lanes].Writer.TryWrite(message);
    }

    protected async ValueTask<Message> NextAsync(int worker, CancellationToken ends)
    {
        Message next = await _waiting[worker % lanes].Reader.ReadAsync(ends).ConfigureAwait(false);
        Interlocked.Add(ref _room, next.Due.Length);
        return next;
    }

    private async Task RunAsync()
    {
        Task[] workers = StartWorkers(_ends.Token);
        Task first = await Task.WhenAny(workers).ConfigureAwait(false);
        await _ends.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(workers).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The others only follow the first.
        client.Dispose();
        events.Closed(this, first.Exception?.InnerException is { } failure ? PublicEndpoint.CauseOf(failure) : null);
    }

    /// <summary>Consecutive transactions of a submission, with their due times in nanoseconds.</summary>
    protected readonly record struct Message(long Number, int First, ReadOnlyMemory<long> Due, ReadOnlyMemory<byte> Content);
}
