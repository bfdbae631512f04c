using System.Buffers;
using Aurigraph.Experiment;
using Aurigraph.Live.Load.Channels;
using Aurigraph.Live.Network;
using Aurigraph.Live.Time;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Live.Load;

/// <summary>Submits the load of one node, on its own thread. Each time the thread wakes, it submits all due transactions together, or
/// <see cref="Offers"/> them while the node is overloaded. Transactions that are due while the node is unreachable count as rejected. The
/// driver reconnects until it is stopped.</summary>
internal sealed partial class OriginDriver : IChannelEvents, IAsyncDisposable
{
    /// <summary>Enough to fill the cores, and few enough to notice the deadline with the slowest scheme.</summary>
    private const int PreparedAtOnce = 256;

    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(100);

    private readonly NodeId _node;
    private readonly OpenChannel _connect;
    private readonly TransferSource _source;
    private readonly JournalProbe? _journal;
    private readonly Acknowledgements _acknowledged;
    private readonly int _openMax;
    private readonly Duration _latenessMax;
    private readonly Action<string> _log;
    private readonly Lock _gate = new();
    private readonly Dictionary<long, Submission> _open = [];
    private readonly Offers _offers;
    private readonly OriginFigures _figures = new();
    private readonly CancellationTokenSource _stop = new();
    private ReadOnlyMemory<byte> _prepared;
    private ISubmissionChannel? _connection;
    private Task _reconnecting = Task.CompletedTask;
    private Thread? _thread;
    private long _number;
    private ulong _nonce;
    private long _openCount;
    private long _submitted;
    private long _refused;
    private long _lateness;
    private long _unsent;
    private bool _hasEnded;

    public OriginDriver(
        NodeId node, OpenChannel connect, TransferSource source, ByteCount frameMax,
        JournalProbe? journal, Acknowledgements acknowledged, Duration latenessMax, Action<string> log)
    {
        (_latenessMax, _offers) = (latenessMax, new Offers(asksFor: latenessMax));
        (_node, _connect, _source, _journal, _acknowledged, _log) = (node, connect, source, journal, acknowledged, log);
        _nonce = source.FirstNonce;
        _openMax = Math.Min(Granularity.SubmissionMax, ClientFrames.TransactionsIn(source.LargestSize, frameMax));
    }

    /// <summary>Transactions submitted so far.</summary>
    public long Submitted => Interlocked.Read(ref _submitted);

    /// <summary>Transactions rejected so far.</summary>
    public long Refused => Interlocked.Read(ref _refused);

    /// <summary>Transactions neither final nor rejected, on the current connection.</summary>
    public long Open => Interlocked.Read(ref _openCount);

    /// <summary>Longest delay between a due time and its submission.</summary>
    public Duration Lateness => new(Interlocked.Read(ref _lateness));

    /// <summary>Transactions that were left out so far, because this driver was too late.</summary>
    public long Unsent => Interlocked.Read(ref _unsent);

    /// <summary>Makes the first connection. Later ones follow by themselves.</summary>
    public Task ConnectAsync(CancellationToken cancellation) => _connect(this, cancellation);

    /// <summary>Creates transactions in advance: so many, or those that are ready at an instant.</summary>
    /// <returns>How many it has created.</returns>
    public long Prepare(int count, VirtualTime until)
    {
        // The sizes of a mix vary, so it may fill the array a little early. One more step always fits.
        int expected = count * _source.MeanSize, step = Math.Min(PreparedAtOnce, _openMax);
        ArrayBufferWriter<byte> prepared = new(expected + (step * _source.LargestSize));
        for (int made = 0; made < count && prepared.WrittenCount < expected && MonotonicClock.Instance.Now < until; made += step)
            prepared.Write(_source.Next(Math.Min(step, count - made)));
        _prepared = prepared.WrittenMemory;
        return _prepared.Length / _source.MeanSize;
    }

    /// <summary>Sets the measurement window.</summary>
    public void Measure(VirtualTime from, VirtualTime until) => _figures.Begin(from, until);

    /// <summary>Starts submitting a load of its own.</summary>
    /// <param name="arrivals">The due times, from the start.</param>
    /// <param name="start">Start of the load.</param>
    /// <param name="until">Its end.</param>
    public void Start(ArrivalClock arrivals, VirtualTime start, VirtualTime until)
    {
        var schedule = new LoadSchedule(arrivals, start, until, _latenessMax) { Pause = Pause };
        _thread = new Thread(() => Run(schedule, until + _latenessMax)) { IsBackground = true, Name = $"load {_node}" };
        _thread.Start();
    }

    /// <summary>Passes the figures to a reader while nothing changes them.</summary>
    public void Read(Action<OriginFigures> reader)
    {
        lock (_gate)
            reader(_figures);
    }

    /// <summary>Returns when the last transaction of the load is submitted or left out.</summary>
    public void Finish() => _thread?.Join();

    /// <summary>Stops submitting.</summary>
    public void Stop()
    {
        if (!_stop.IsCancellationRequested)
            _stop.Cancel();
        _thread?.Join();
    }

    /// <summary>Stops submitting and disconnects.</summary>
    public async Task DisconnectAsync()
    {
        Stop();
        await _reconnecting.ConfigureAwait(false);
        ISubmissionChannel? connection;
        lock (_gate)
            connection = _connection;
        if (connection is not null)
            await connection.DisposeAsync().ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await DisconnectAsync().ConfigureAwait(false);
        _stop.Dispose();
    }

    /// <inheritdoc/>
    public void Opened(ISubmissionChannel channel)
    {
        lock (_gate)
            _connection = channel;
    }

    /// <inheritdoc/>
    public void Forget(long number)
    {
        lock (_gate)
        {
            if (!_open.TryGetValue(number, out Submission? submission))
                return;
            if (--submission.Open <= 0)
                _open.Remove(number);
            Interlocked.Decrement(ref _openCount);
            Abandoned?.Invoke(1);
        }
    }

    /// <summary>The connection ended, and the answers to open submissions are lost. The audit finds out whether those transactions are in
    /// the log.</summary>
    public void Closed(ISubmissionChannel channel, string? why)
    {
        lock (_gate)
        {
            if (_connection != channel)
                return;
            _connection = null;
            foreach (Submission unfinished in _open.Values)
                unfinished.PassFinalPlaces(_acknowledged);
            _open.Clear();
            _offers.Clear();
            long abandoned = Interlocked.Exchange(ref _openCount, 0);
            Abandoned?.Invoke(abandoned);
            if (_stop.IsCancellationRequested)
                return;
            _log($"the connection to {_node} ended{(why is null ? "" : $": {why}")}; reconnecting");
            _reconnecting = ReconnectAsync();
        }
    }

    private async Task ReconnectAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(RetryAfter, _stop.Token).ConfigureAwait(false);
                await _connect(this, _stop.Token).ConfigureAwait(false);
                return;
            }
            catch (ConnectionException)
            {
                continue; // Still down. Transactions that are due meanwhile are rejected and counted.
            }
            catch (OperationCanceledException) when (_stop.IsCancellationRequested)
            {
                return;
            }
        }
    }

    /// <inheritdoc/>
    public void Settle(long number, int first, int count, RejectionReason? rejected)
    {
        lock (_gate)
        {
            if (!_open.TryGetValue(number, out Submission? submission))
                return;
            if (first < 0 || count < 1 || first + (long)count > submission.Count)
                throw new FormatException(
                    $"{_node} answered for {count} transactions from index {first} of a submission of {submission.Count}.");
            CountAnswered(submission, count);
            if (rejected is { } reason)
            {
                _figures.OnRefused(reason, count);
                submission.Answers?.OnRejected(first, count, reason);
                if (reason == RejectionReason.Overloaded)
                    _offers.OnOverloaded(MonotonicClock.Instance.Now);
            }
            else
            {
                _acknowledged.Add(submission.FirstNonce + (ulong)first, count);
                _figures.OnAcknowledged(submission.Scheduled.AsSpan(first, count), MonotonicClock.Instance.Now);
                submission.Answers?.OnFinal(first, count);
            }
        }
        Interlocked.Add(ref _openCount, -count);
        if (rejected is not null)
            Interlocked.Add(ref _refused, count);
    }

    /// <inheritdoc/>
    public void Settle(long number, ReadOnlySpan<int> places, RejectionReason? rejected)
    {
        if (rejected is null)
        {
            Acknowledge(number, places);
            return;
        }
        foreach (int place in places)
            Settle(number, place, 1, rejected);
    }

    private void Acknowledge(long number, ReadOnlySpan<int> places)
    {
        lock (_gate)
        {
            if (!_open.TryGetValue(number, out Submission? submission))
                return;
            submission.FinalPlaces ??= new bool[submission.Count];
            long[] due = new long[places.Length];
            for (int i = 0; i < places.Length; i++)
            {
                submission.FinalPlaces[places[i]] = true;
                due[i] = submission.Scheduled[places[i]];
                submission.Answers?.OnFinal(places[i], 1);
            }
            _figures.OnAcknowledged(due, MonotonicClock.Instance.Now);
            CountAnswered(submission, places.Length);
        }
        Interlocked.Add(ref _openCount, -places.Length);
    }

    private void CountAnswered(Submission submission, int count)
    {
        submission.Open -= count;
        if (submission.Open > 0)
            return;
        _open.Remove(submission.Number);
        submission.PassFinalPlaces(_acknowledged);
    }
}
