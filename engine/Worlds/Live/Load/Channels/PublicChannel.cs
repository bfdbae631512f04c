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
/// <param name="lanes">The number of queues; at least 1.</param>
internal abstract class PublicChannel(PublicEndpoint endpoint, IChannelEvents events, IDisposable client, int perMessage, int lanes = 1)
    : ISubmissionChannel
{
    [SuppressMessage("Usage", "CA2213", Justification = "It has no timer and no handle, and the channel may be disposed of twice.")]
    private readonly CancellationTokenSource _ends = new();

    // The driver submits no more than there is room for.
    private readonly Channel<Message>[] _waiting = [.. Enumerable.Range(0, lanes).Select(_ => Channel.CreateUnbounded<Message>())];
    private int _room = ClientTraffic.WaitingMax(endpoint.Experiment);
    // Under overload, filling every little gap would send tiny batches, each of which costs almost as much as a full one.
    private readonly int _roomMin =
        Math.Min(Math.Min(perMessage, Granularity.SubmissionMax), ClientTraffic.WaitingMax(endpoint.Experiment) / 4);
    private Task _running = Task.CompletedTask;

    /// <inheritdoc/>
    public int Room => Volatile.Read(ref _room) is var room && room >= _roomMin ? room : 0;

    protected IChannelEvents Events => events;

    /// <summary>The size of a plain transfer with its signature, in bytes.</summary>
    protected int Size => endpoint.Size;

    /// <summary>Whether the transfers of a payer must share a queue. With ordered nonces, one that is overtaken would be too old.</summary>
    protected bool KeepsPayersTogether => lanes > 1 && endpoint.Experiment.Storage.Nonces == NonceRule.Ordered;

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
        int head = ClientFrames.SubmitHeader + (submission.Count * sizeof(long));
        Deal(new Message(submission.Number, 0, submission.Scheduled, frame.AsMemory(head)));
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

    /// <summary>Puts the transactions of a submission into the queues.</summary>
    protected abstract void Deal(Message submission);

    /// <summary>Cuts transactions into messages that a node reads.</summary>
    protected IEnumerable<Message> Cut(Message whole)
    {
        for (int first = 0, at = 0; first < whole.Due.Length;)
        {
            (int count, int bytes) = Fitting(whole.Content.Span[at..]);
            yield return whole with { First = first, Due = whole.Due.Slice(first, count), Content = whole.Content.Slice(at, bytes) };
            (first, at) = (first + count, at + bytes);
        }
    }

    /// <summary>Adds a message to a queue. Any number that is not negative stands for one of the queues.</summary>
    protected void Enqueue(Message message, long lane)
    {
        Interlocked.Add(ref _room, -message.Due.Length);
        _waiting[lane % lanes].Writer.TryWrite(message);
    }

    protected async ValueTask<Message> NextAsync(int worker, CancellationToken ends)
    {
        Message next = await _waiting[worker % lanes].Reader.ReadAsync(ends).ConfigureAwait(false);
        Interlocked.Add(ref _room, next.Due.Length);
        return next;
    }

    /// <summary>The number and the bytes of the first transactions that fit into a message with their due times; at least one.</summary>
    private (int Count, int Bytes) Fitting(ReadOnlySpan<byte> transactions)
    {
        const int RoomBytes = ClientTraffic.MessageBytesMax - ClientTraffic.FieldBytes;
        (int count, int bytes) = (0, 0);
        foreach (Range next in new TransactionRanges(transactions, Size))
        {
            if (count == perMessage || (count > 0 && next.End.Value + ((count + 1) * sizeof(long)) > RoomBytes))
                break;
            (count, bytes) = (count + 1, next.End.Value);
        }
        return (count, bytes);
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

    /// <summary>Transactions of a submission, with their due times in nanoseconds. They are consecutive from the place <c>First</c> on,
    /// unless there are <c>Places</c>: that list then has their places, from its index <c>First</c> on.</summary>
    protected readonly record struct Message(
        long Number, int First, ReadOnlyMemory<long> Due, ReadOnlyMemory<byte> Content, int[]? Places = null);
}
