using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Threads;

/// <summary>Runs a chore of a node on the thread pool. Disposing waits for the step in progress, which may be writing a file.</summary>
internal sealed class RunningChore : IAsyncDisposable
{
    private readonly Channel<bool> _wakes =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    private readonly Task _running;

    /// <summary>Starts a chore.</summary>
    /// <param name="chore">The chore.</param>
    /// <param name="failed">Learns of an exception, which is a bug and ends the chore.</param>
    public RunningChore(IChore chore, Action<Exception> failed)
    {
        chore.Due += Wake;
        Wake();
        _running = Task.Run(() => RunAsync(chore, failed));
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _wakes.Writer.TryComplete();
        await _running.ConfigureAwait(false);
    }

    private void Wake() => _wakes.Writer.TryWrite(true);

    [SuppressMessage("Design", "CA1031", Justification = "Any exception is reported, and stops the node.")]
    private async Task RunAsync(IChore chore, Action<Exception> failed)
    {
        try
        {
            using ITimer timer = TimeProvider.System.CreateTimer(_ => Wake(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            await foreach (bool _ in _wakes.Reader.ReadAllAsync().ConfigureAwait(false))
                timer.Change(Duration.Max(chore.Advance(), IChore.PauseMin).ToTimeSpan(), Timeout.InfiniteTimeSpan);
        }
        catch (Exception failure)
        {
            failed(failure);
        }
    }
}
