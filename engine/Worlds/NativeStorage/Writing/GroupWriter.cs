using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;
using Aurigraph.Ordering;
using Aurigraph.Units;

namespace Aurigraph.Storage.Writing;

/// <summary>Carries out the writes of a store on one thread, with group commit.
/// <para>The thread takes the queued writes, within a <see cref="WriteBudget"/>, stages them all, commits once, and then replies in the
/// order of the queue. Writes that arrive meanwhile form the next group. If the queue is full, the caller blocks. That is a last resort,
/// since other limits bound what a node may have outstanding.</para>
/// <para>After an exception the thread reports it once and stops. The remaining writes get no reply.</para></summary>
internal sealed class GroupWriter : IWriteQueue
{
    private const int QueueLengthMax = 65_536;
    private const long QueuedBytesMax = 1L << 30;
    private const int GroupLengthMax = 4_096;

    private readonly GroupCommit _commit;
    private readonly object _lock = new();
    private readonly Queue<IQueuedWrite> _queue = new();
    private readonly List<IQueuedWrite> _group = [];
    private readonly WriteBudget _budget = new();
    private readonly AutoResetEvent _wakeUp = new(false);
    private readonly Thread _thread;
    private bool _isStarted;
    private bool _isSleeping;
    private long _queuedBytes;
    private long _groupBytes;
    private bool _stopping;
    private bool _failedAlready;

    /// <summary>Creates the thread, which starts with the first write.</summary>
    /// <param name="name">Name of the thread.</param>
    /// <param name="commit">What it does with each group.</param>
    public GroupWriter(string name, GroupCommit commit)
    {
        _commit = commit;
        _thread = new Thread(Run) { Name = name, IsBackground = true };
    }

    /// <summary>Queues a write. Ignores it if the store has failed or is closed.</summary>
    public void Enqueue(IQueuedWrite write)
    {
        lock (_lock)
        {
            while (IsFull(write.Bytes))
                Monitor.Wait(_lock);
            if (_stopping || _failedAlready)
                return;
            if (!_isStarted)
                _thread.UnsafeStart();
            _isStarted = true;
            _queue.Enqueue(write);
            _queuedBytes += write.Bytes;
            if (!_isSleeping)
                return;
            _isSleeping = false;
        }
        // Outside the lock: the woken thread often takes over this core at once, and would then wait for the lock.
        _wakeUp.Set();
    }

    /// <summary>Completes queued writes and ends the thread.</summary>
    public void Dispose()
    {
        lock (_lock)
        {
            _stopping = true;
            if (_isSleeping)
                _wakeUp.Set();
            _isSleeping = false;
            Monitor.PulseAll(_lock);
        }
        if (_isStarted)
            _thread.Join();
        _wakeUp.Dispose();
    }

    private bool IsFull(long bytes) =>
        !_stopping && !_failedAlready && _queue.Count > 0 && (_queue.Count >= QueueLengthMax || _queuedBytes + bytes > QueuedBytesMax);

    [SuppressMessage("Design", "CA1031", Justification = "Any exception stops the writer, which reports it and acknowledges nothing more.")]
    private void Run()
    {
        try
        {
            ThreadClock clock = new();
            _commit.Counters.AddWriter(() => clock.Nanoseconds);
            while (TakeGroup())
            {
                long began = Stopwatch.GetTimestamp();
                _commit.Write(CollectionsMarshal.AsSpan(_group));
                _budget.OnWritten(_groupBytes, Duration.FromSeconds(Stopwatch.GetElapsedTime(began).TotalSeconds));
                _commit.Acknowledge(CollectionsMarshal.AsSpan(_group));
                _group.Clear();
            }
        }
        catch (Exception failure)
        {
            Fail(failure);
        }
    }

    private bool TakeGroup()
    {
        bool sleeps;
        lock (_lock)
            sleeps = _isSleeping = _queue.Count == 0 && !_stopping;
        if (sleeps)
            _wakeUp.WaitOne();
        lock (_lock)
        {
            long bytes = 0;
            while (_group.Count < GroupLengthMax && _queue.TryPeek(out IQueuedWrite? next)
                && (_group.Count == 0 || bytes + next.Bytes <= _budget.Bytes))
            {
                _group.Add(_queue.Dequeue());
                bytes += next.Bytes;
            }
            (_queuedBytes, _groupBytes) = (_queuedBytes - bytes, bytes);
            Monitor.PulseAll(_lock);
            return _group.Count > 0;
        }
    }

    private void Fail(Exception failure)
    {
        lock (_lock)
        {
            _failedAlready = true;
            _queue.Clear();
            _group.Clear();
            Monitor.PulseAll(_lock);
        }
        _commit.Fail(failure);
    }
}
