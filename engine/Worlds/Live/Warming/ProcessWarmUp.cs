using Aurigraph.Live.Membership;

namespace Aurigraph.Live.Warming;

/// <summary>The <see cref="WarmUp"/> of a process that runs nodes. Its time counts from when a node first follows a leader, since no node
/// is ready before that. Thread-safe.</summary>
internal sealed class ProcessWarmUp : IAsyncDisposable
{
    private readonly CancellationTokenSource _limit = new();
    private readonly Lazy<Task> _practice;

    /// <summary>Begins to wait.</summary>
    /// <param name="membership">Starting it compiles about as much code as starting a node does.</param>
    /// <param name="practise">Runs the code that serves clients, until it is done or cancelled.</param>
    public ProcessWarmUp(ClusterMembership membership, Func<CancellationToken, Task> practise)
    {
        _practice = new Lazy<Task>(() => Task.Run(() => practise(_limit.Token), CancellationToken.None));
        Done = WaitAsync(membership);
    }

    /// <summary>Completes when the process is warm, or has no more time for that. It never fails.</summary>
    public Task Done { get; }

    /// <summary>A node has started. The practice can use the time until a leader is elected.</summary>
    public void OnNodeUp() => _ = _practice.Value;

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _limit.CancelAsync().ConfigureAwait(false);
        await Done.ConfigureAwait(false);
        await _practice.Value.ConfigureAwait(false);
        _limit.Dispose();
    }

    private async Task WaitAsync(ClusterMembership membership)
    {
        await membership.Due.WaitAsync(_limit.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _limit.CancelAfter(WarmUp.Limit);
        await WarmUp.WaitAsync(Task.WhenAll(membership.Started, _practice.Value), _limit.Token).ConfigureAwait(false);
    }
}
