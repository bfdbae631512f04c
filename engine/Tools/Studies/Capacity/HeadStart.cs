namespace Aurigraph.Studies.Capacity;

/// <summary>Begins work on a guess of its input. The result is used only if the guess proves right, so timing decides when an answer
/// is ready, but never what it is.</summary>
/// <typeparam name="TInput">The input. Equal inputs must give equal results.</typeparam>
/// <typeparam name="TResult">The result.</typeparam>
internal sealed class HeadStart<TInput, TResult> : IAsyncDisposable
    where TInput : class
    where TResult : class
{
    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _stop;
    private readonly Task<TResult?> _early;
    private TInput? _guessed;
    private bool _isTooLate;

    /// <summary>Waits for a guess in the background, and then does the work.</summary>
    /// <param name="guess">Returns the probable input, or null if the work is probably not needed.</param>
    /// <param name="work">Does the work.</param>
    /// <param name="cancellation">Cancels both.</param>
    public HeadStart(Func<CancellationToken, Task<TInput?>> guess, Func<TInput, CancellationToken, Task<TResult>> work,
        CancellationToken cancellation)
    {
        _stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        _early = RunAsync(guess, work);
    }

    /// <summary>Returns the result if the work began with this input. Otherwise stops the work, waits for its end, and returns
    /// null.</summary>
    /// <param name="input">The true input; null if the work is not needed.</param>
    /// <exception cref="OperationCanceledException">The guess was right, but the work was cancelled.</exception>
    public async Task<TResult?> TakeAsync(TInput? input)
    {
        bool isRight;
        lock (_lock)
        {
            _isTooLate = true;
            isRight = input is not null && input.Equals(_guessed);
        }
        if (isRight)
            return await _early.ConfigureAwait(false);
        await StopAsync().ConfigureAwait(false);
        return null;
    }

    /// <summary>Stops the work and waits for its end. Throws if it failed: a safety violation counts even in a needless run.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await StopAsync().ConfigureAwait(false);
        }
        finally
        {
            _stop.Dispose();
        }
    }

    private async Task<TResult?> RunAsync(
        Func<CancellationToken, Task<TInput?>> guess, Func<TInput, CancellationToken, Task<TResult>> work)
    {
        TInput? input = await guess(_stop.Token).ConfigureAwait(false);
        lock (_lock)
        {
            if (input is null || _isTooLate)
                return null;
            _guessed = input;
        }
        return await work(input, _stop.Token).ConfigureAwait(false);
    }

    private async Task StopAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        try
        {
            await _early.ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // It was asked to stop.
        }
    }
}
