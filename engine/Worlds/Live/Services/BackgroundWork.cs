namespace Aurigraph.Live.Services;

/// <summary>Work on the thread pool that runs until it ends or is disposed of.</summary>
internal sealed class BackgroundWork : IAsyncDisposable
{
    /// <summary>A client library may wait for its own timeout when a server hangs. A node does not stay for that.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;

    /// <summary>Starts the work. It handles its own failures, and ends or throws when its token is cancelled.</summary>
    public BackgroundWork(Func<CancellationToken, Task> work)
    {
        CancellationToken stop = _stop.Token;
        _running = Task.Run(() => work(stop), CancellationToken.None);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _running.WaitAsync(Patience, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }
}
