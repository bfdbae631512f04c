using Aurigraph.Runs.Jobs;

namespace Aurigraph.Testbed.Workers;

/// <summary>Decides which worker runs which job. A job waits, or belongs to one worker; only that worker's answer completes it. The board
/// outlives the coordinator's actor systems. Callable from any thread.</summary>
internal sealed class JobBoard
{
    /// <summary>A job fails when this many workers were lost with it, because it may be what kills them.</summary>
    public const int LossesMax = 5;

    private readonly Lock _lock = new();
    private readonly PriorityQueue<Entry, long> _waiting = new();
    private readonly Dictionary<string, Taker> _workers = new(StringComparer.Ordinal);
    private Exception? _closed;
    private long _tickets;

    /// <summary>The slots of all workers.</summary>
    public int Slots
    {
        get
        {
            lock (_lock)
                return _workers.Values.Sum(w => w.Slots);
        }
    }

    /// <summary>Adds a job, and returns its result as JSON. A cancelled job is not assigned any more.</summary>
    public Task<string> PostAsync(string kind, string job, CancellationToken cancellation)
    {
        lock (_lock)
        {
            if (_closed is not null)
                return Task.FromException<string>(_closed);
            var entry = new Entry(new Assignment(++_tickets, kind, job), cancellation);
            _waiting.Enqueue(entry, _tickets);
            Assign();
            return entry.Result.Task.WaitAsync(cancellation);
        }
    }

    /// <summary>Adds a worker. <paramref name="send"/> must not block.</summary>
    public void Enlist(string worker, int slots, Action<Assignment> send)
    {
        lock (_lock)
        {
            _workers.Add(worker, new Taker(slots, send, []));
            Assign();
        }
    }

    /// <summary>Completes a job, unless the worker does not have it any more.</summary>
    public void Complete(string worker, Completion completion)
    {
        lock (_lock)
        {
            if (!_workers.TryGetValue(worker, out Taker? taker) || !taker.Jobs.Remove(completion.Ticket, out Entry? entry))
                return;
            if (completion.Result is { } result)
                entry.Result.SetResult(result);
            else
                entry.Result.SetException(new JobFailedException($"A job failed on worker {worker}: {completion.Failure}"));
            Assign();
        }
    }

    /// <summary>Removes a worker, and gives its jobs to the others.</summary>
    /// <param name="worker">The worker.</param>
    /// <param name="isLost">False if it left in order, so that its jobs are not to blame.</param>
    /// <returns>How many jobs it had.</returns>
    public int Remove(string worker, bool isLost)
    {
        lock (_lock)
        {
            if (!_workers.Remove(worker, out Taker? taker))
                return 0;
            foreach ((long ticket, Entry entry) in taker.Jobs)
            {
                if (isLost && ++entry.Losses == LossesMax)
                    entry.Result.SetException(new ClusterException($"{LossesMax} workers were lost with the same job, the last {worker}. "
                        + "Give them more memory or fewer --jobs, and check that all members reach each other."));
                else
                    _waiting.Enqueue(entry, ticket);
            }
            Assign();
            return taker.Jobs.Count;
        }
    }

    /// <summary>Fails all present and future jobs.</summary>
    public void Close(Exception reason)
    {
        lock (_lock)
        {
            _closed ??= reason;
            foreach (Entry entry in _waiting.UnorderedItems.Select(i => i.Element).Concat(_workers.Values.SelectMany(w => w.Jobs.Values)))
                entry.Result.SetException(reason);
            _waiting.Clear();
            _workers.Clear();
        }
    }

    private void Assign()
    {
        while (_workers.Values.MaxBy(w => w.Free) is { Free: > 0 } taker && _waiting.TryDequeue(out Entry? entry, out long ticket))
        {
            if (entry.Cancellation.IsCancellationRequested)
                continue;
            taker.Jobs.Add(ticket, entry);
            taker.Send(entry.Assignment);
        }
    }

    private sealed record Taker(int Slots, Action<Assignment> Send, Dictionary<long, Entry> Jobs)
    {
        public int Free => Slots - Jobs.Count;
    }

    private sealed record Entry(Assignment Assignment, CancellationToken Cancellation)
    {
        public TaskCompletionSource<string> Result { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public int Losses { get; set; }
    }
}
