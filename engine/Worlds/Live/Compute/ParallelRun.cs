using Aurigraph.Node.Ports;

namespace Aurigraph.Live.Compute;

/// <summary>Executes one batch on the calling thread and on threads of a pool. Another thread is called in only while more transactions
/// are ready than threads will take them, and leaves when it finds none. So a chain on one account stays on one thread, and the batch
/// finishes even if the pool is busy.</summary>
/// <param name="batch">The batch.</param>
/// <param name="lanes">The most threads, including the caller; from 1 to the lanes of the batch.</param>
/// <param name="start">Gives work to the pool.</param>
internal sealed class ParallelRun(IParallelBatch batch, int lanes, Action<Action> start)
{
    // Guards the batch and all fields. The caller waits on it, which a Lock does not allow.
    private readonly Stack<int> _freeLanes = new(Enumerable.Range(1, lanes - 1));

    // Threads that were called in or woken, and have not looked for a transaction yet.
    private int _coming;
    private bool _isCallerWaiting;

    /// <summary>Returns when all transactions have finished.</summary>
    public void Run() => Work(lane: 0);

    private void Work(int lane)
    {
        for (bool hasExecuted = false; TakeNext(lane, hasExecuted); hasExecuted = true)
            batch.Execute(lane);
    }

    private bool TakeNext(int lane, bool hasExecuted)
    {
        lock (_freeLanes)
        {
            if (hasExecuted)
                batch.Finish(lane);
            else if (lane > 0)
                _coming--;
            while (lane == 0 && batch is { Ready: 0, IsDone: false })
            {
                _isCallerWaiting = true;
                Monitor.Wait(_freeLanes);
                _coming--;
            }
            bool hasWork = batch.Ready > 0;
            if (hasWork)
                batch.Begin(lane);
            else if (lane > 0)
                _freeLanes.Push(lane);
            CallOthers();
            return hasWork;
        }
    }

    private void CallOthers()
    {
        if (_isCallerWaiting && (batch.IsDone || batch.Ready > 0))
        {
            (_isCallerWaiting, _coming) = (false, _coming + 1);
            Monitor.Pulse(_freeLanes);
        }
        for (; batch.Ready > _coming && _freeLanes.Count > 0; _coming++)
            CallIn(_freeLanes.Pop());
    }

    private void CallIn(int lane) => start(() => Work(lane));
}
