using System.Diagnostics.CodeAnalysis;

namespace Aurigraph.Live.Threads;

/// <summary>A blocking queue of work for dedicated threads. An idle thread sleeps at once instead of spinning: where many processes share
/// few cores, spinning takes CPU time from the others.</summary>
/// <typeparam name="T">Type of a work item.</typeparam>
[SuppressMessage("Design", "CA1001", Justification = "Threads may use the queue after it is completed; the finalizer frees the semaphore.")]
internal sealed class WorkQueue<T>
{
    private readonly Lock _gate = new();
    private readonly Semaphore _wakeUps = new(0, int.MaxValue);
    private readonly Queue<T> _queue = new();
    private int _sleeping;
    private int _passedOn;
    private bool _completed;

    /// <summary>Adds an item. After <see cref="Complete"/> it is dropped.</summary>
    /// <remarks>The caller wakes at most one thread, which wakes the others. An event loop would pay for each.</remarks>
    public void Add(params ReadOnlySpan<T> work)
    {
        lock (_gate)
        {
            if (_completed)
                return;
            foreach (T one in work)
                _queue.Enqueue(one);
            int woken = Math.Min(_sleeping, work.Length);
            if (woken == 0)
                return;
            _sleeping -= woken;
            Interlocked.Add(ref _passedOn, woken - 1);
        }
        // Outside the lock: the woken thread often takes over this core at once, and would then wait for the lock.
        _wakeUps.Release();
    }

    /// <summary>Waits for an item.</summary>
    /// <returns>True with an item; false when the queue is completed and empty.</returns>
    public bool TryTake([MaybeNullWhen(false)] out T work)
    {
        while (true)
        {
            lock (_gate)
            {
                if (_queue.Count > 0 || _completed)
                    return _queue.TryDequeue(out work);
                _sleeping++;
            }
            _wakeUps.WaitOne();
            if (Interlocked.Exchange(ref _passedOn, 0) is > 0 and int others)
                _wakeUps.Release(others);
        }
    }

    /// <summary>Accepts no more items. Threads end when the queue is empty.</summary>
    public void Complete()
    {
        lock (_gate)
        {
            _completed = true;
            for (; _sleeping > 0; _sleeping--)
                _wakeUps.Release();
        }
    }
}
