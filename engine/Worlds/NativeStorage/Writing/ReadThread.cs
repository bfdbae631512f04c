using System.Diagnostics.CodeAnalysis;
using Aurigraph.Storage.Faults;

namespace Aurigraph.Storage.Writing;

/// <summary>Carries out reads on one thread, in order. The queue is bounded, as in <see cref="GroupWriter"/>.</summary>
internal sealed class ReadThread : IReadQueue
{
    private const int QueueLengthMax = 65_536;

    private readonly object _lock = new();
    private readonly Queue<Action> _queue = new();
    private readonly string _place;
    private readonly Action<Exception> _failed;
    private readonly DiskGate? _disk;
    private readonly Thread _thread;
    private bool _isStarted;
    private bool _isReading;
    private bool _stopping;

    /// <summary>Creates the thread, which starts with the first read.</summary>
    /// <param name="name">Name of the thread.</param>
    /// <param name="place">The folder, for errors.</param>
    /// <param name="failed">Called once if a read fails; no further reads are carried out.</param>
    /// <param name="disk">Makes reads fail or hang; null if no faults are injected.</param>
    public ReadThread(string name, string place, Action<Exception> failed, DiskGate? disk = null)
    {
        (_place, _failed, _disk) = (place, failed, disk);
        _thread = new Thread(Run) { Name = name, IsBackground = true };
    }

    /// <summary>Whether no read is queued or running.</summary>
    public bool IsIdle
    {
        get
        {
            lock (_lock)
                return !_isReading && _queue.Count == 0;
        }
    }

    /// <inheritdoc/>
    public void Enqueue(Action read, long amount = 0)
    {
        lock (_lock)
        {
            while (_queue.Count >= QueueLengthMax && !_stopping)
                Monitor.Wait(_lock);
            if (_stopping)
                return;
            if (!_isStarted)
                _thread.UnsafeStart();
            _isStarted = true;
            _queue.Enqueue(read);
            Monitor.PulseAll(_lock);
        }
    }

    /// <summary>Ends the thread after the current read. Drops queued reads.</summary>
    public void Dispose()
    {
        Stop();
        if (_isStarted)
            _thread.Join();
    }

    private void Stop()
    {
        lock (_lock)
        {
            _stopping = true;
            _queue.Clear();
            Monitor.PulseAll(_lock);
        }
    }

    [SuppressMessage("Design", "CA1031", Justification = "Any exception stops the thread and is reported.")]
    private void Run()
    {
        try
        {
            var blocked = new BlockedTime();
            _disk?.AddReader(blocked.Read);
            while (Next() is { } read)
            {
                blocked.SetWorking(isWorking: true);
                _disk?.BeforeRead();
                if (_disk?.Emulated is { } emulated)
                    emulated.Read(read);
                else
                    read();
                blocked.SetWorking(isWorking: false);
            }
        }
        catch (Exception failure)
        {
            Stop();
            _failed(StoreFailedException.OfRead(_place, failure));
        }
    }

    private Action? Next()
    {
        lock (_lock)
        {
            _isReading = false;
            while (_queue.Count == 0 && !_stopping)
                Monitor.Wait(_lock);
            if (!_queue.TryDequeue(out Action? read))
                return null;
            _isReading = true;
            Monitor.PulseAll(_lock);
            return read;
        }
    }
}
