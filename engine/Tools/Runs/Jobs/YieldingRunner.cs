namespace Aurigraph.Runs.Jobs;

/// <summary>Runs jobs that are not urgent. It hands another runner only as many as that one has slots, and keeps the others back in the
/// order of the calls. So a job that goes to that runner directly does not wait behind all of them.</summary>
/// <param name="inner">Runs the jobs.</param>
public sealed class YieldingRunner(IJobRunner inner) : IJobRunner
{
    private readonly Lock _lock = new();
    private readonly Queue<TaskCompletionSource> _waiting = new();
    private int _handedOver;

    /// <inheritdoc/>
    public int Slots => inner.Slots;

    /// <inheritdoc/>
    public async Task<TResult> RunAsync<TResult>(IJob<TResult> job, CancellationToken cancellation)
        where TResult : class
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            _waiting.Enqueue(turn);
            HandOver();
        }
        using (cancellation.Register(() => turn.TrySetCanceled(cancellation)))
            await turn.Task.ConfigureAwait(false);
        try
        {
            return await inner.RunAsync(job, cancellation).ConfigureAwait(false);
        }
        finally
        {
            lock (_lock)
            {
                _handedOver--;
                HandOver();
            }
        }
    }

    // A semaphore would not do: the number of slots changes when workers come and go.
    private void HandOver()
    {
        while (_handedOver < inner.Slots && _waiting.TryDequeue(out TaskCompletionSource? next))
            _handedOver += next.TrySetResult() ? 1 : 0;
    }
}
