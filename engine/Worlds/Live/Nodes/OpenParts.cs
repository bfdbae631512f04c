namespace Aurigraph.Live.Nodes;

/// <summary>Parts that were opened one after another, and are closed in the opposite order. Not thread-safe.</summary>
internal sealed class OpenParts : IAsyncDisposable
{
    private readonly Stack<Func<ValueTask>> _closings = new();

    /// <summary>Adds a part that is <see cref="IAsyncDisposable"/> or <see cref="IDisposable"/>, and returns it.</summary>
    public T Add<T>(T part)
        where T : class
    {
        if (part is IAsyncDisposable slow)
            _closings.Push(slow.DisposeAsync);
        else
            OnClose(((IDisposable)part).Dispose);
        return part;
    }

    /// <summary>Adds a step of closing.</summary>
    public void OnClose(Action close) => _closings.Push(() =>
    {
        close();
        return ValueTask.CompletedTask;
    });

    /// <summary>Adds a step of closing that takes a while.</summary>
    public void OnClosing(Func<Task> close) => _closings.Push(() => new ValueTask(close()));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        while (_closings.TryPop(out Func<ValueTask>? close))
            await close().ConfigureAwait(false);
    }
}
