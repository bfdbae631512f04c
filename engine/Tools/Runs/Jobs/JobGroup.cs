namespace Aurigraph.Runs.Jobs;

/// <summary>Awaits work that is only useful as a whole.</summary>
public static class JobGroup
{
    /// <summary>Starts the work for all items. The first failure cancels the rest, and is thrown when they have ended.</summary>
    /// <returns>The results, in the order of the items.</returns>
    /// <exception cref="OperationCanceledException">The work was cancelled.</exception>
    public static async Task<TResult[]> AllAsync<TItem, TResult>(
        IEnumerable<TItem> items, Func<TItem, CancellationToken, Task<TResult>> start, CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        return await Task.WhenAll(items.Select(OneAsync)).ConfigureAwait(false);

        async Task<TResult> OneAsync(TItem item)
        {
            try
            {
                return await start(item, stop.Token).ConfigureAwait(false);
            }
            catch (Exception problem) when (problem is not OperationCanceledException)
            {
                await stop.CancelAsync().ConfigureAwait(false);
                throw;
            }
        }
    }
}
