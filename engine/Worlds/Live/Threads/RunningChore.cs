using System.Diagnostics.CodeAnalysis;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Threads;

/// <summary>Runs a chore of a node on a thread that is named after it. On the thread pool, each look at an idle chore would wake three
/// threads, and slow motion could not tell that from work for clients. Disposing waits for the step in progress, which may be writing a
/// file.</summary>
internal sealed class RunningChore : IAsyncDisposable
{
    private readonly object _lock = new();
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool _isDue;
    private bool _isStopped;

    /// <summary>Starts a chore.</summary>
    /// <param name="chore">The chore.</param>
    /// <param name="failed">Learns of an exception, which is a bug and ends the chore.</param>
    public RunningChore(IChore chore, Action<Exception> failed)
    {
        chore.Due += Wake;
        new Thread(() => Run(chore, failed)) { IsBackground = true, Name = chore.GetType().Name }.Start();
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        lock (_lock)
        {
            _isStopped = true;
            Monitor.Pulse(_lock);
        }
        await _ended.Task.ConfigureAwait(false);
    }

    private void Wake()
    {
        lock (_lock)
        {
            _isDue |= !_isStopped;
            Monitor.Pulse(_lock);
        }
    }

    [SuppressMessage("Design", "CA1031", Justification = "Any exception is reported, and stops the node.")]
    private void Run(IChore chore, Action<Exception> failed)
    {
        try
        {
            Duration pause;
            do
                pause = Duration.Max(chore.Advance(), IChore.PauseMin);
            while (AwaitTurn(pause));
        }
        catch (Exception failure)
        {
            failed(failure);
        }
        finally
        {
            _ended.SetResult();
        }
    }

    /// <summary>Waits until the pause is over or the chore is due. Returns false if it is stopped, unless it was due before.</summary>
    private bool AwaitTurn(Duration pause)
    {
        lock (_lock)
        {
            if (!_isDue && !_isStopped)
                Monitor.Wait(_lock, (int)Math.Min(pause.Milliseconds, int.MaxValue));
            (bool wasDue, _isDue) = (_isDue, false);
            return wasDue || !_isStopped;
        }
    }
}
