namespace Aurigraph.Live.Network.Recovery;

/// <summary>The pauses between the attempts of one connection. News of the peer ends a pause. Pauses end without an exception when they
/// are cancelled.</summary>
/// <param name="silence">The pace while the peer does not answer.</param>
/// <param name="time">Clock for the pauses.</param>
internal sealed class Redial(RedialPace silence, TimeProvider time)
{
    private TaskCompletionSource _news = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Says that the peer can be reached. It ends the current pause, or the next one. Safe to call from any thread.</summary>
    public void Hurry() => Volatile.Read(ref _news).TrySetResult();

    /// <summary>Waits for an answer to the open attempts, but only until another one is due.</summary>
    public Task AwaitAnswerAsync(Task answer, CancellationToken stop) =>
        TakeNewsAfterAsync(silence.PauseAsync(Task.WhenAny(answer, _news.Task), time, stop));

    /// <summary>Waits until the next attempt is due at a pace.</summary>
    public Task PauseAsync(RedialPace pace, CancellationToken stop) => TakeNewsAfterAsync(pace.PauseAsync(_news.Task, time, stop));

    /// <summary>Waits for a time.</summary>
    public Task PauseAsync(TimeSpan pause, CancellationToken stop) => TakeNewsAfterAsync(_news.Task.WaitAsync(pause, time, stop));

    private async Task TakeNewsAfterAsync(Task pause)
    {
        await pause.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // News that comes just now is not missed: an attempt follows. The old task ends, so that nothing keeps waiting for it.
        Interlocked.Exchange(ref _news, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).TrySetResult();
    }
}
