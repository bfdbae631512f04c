namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>Measures how far a client is behind with the long replies of its connection. The time for which the node waits for the client
/// counts against it, and the bytes that it takes count for it. It cannot save up time, because the first bytes only fill buffers on the
/// way. Thread-safe.</summary>
/// <remarks>A client that is behind loses its connection only if another request lacks memory.</remarks>
/// <param name="clock">The clock.</param>
internal sealed class ReplyPace(TimeProvider clock)
{
    /// <summary>A client keeps up if it takes so many bytes in a second. The largest record then holds memory for a few seconds.</summary>
    private const double BytesPerSecond = 1_000_000;

    /// <summary>Covers a round trip around the world, in which a healthy client takes nothing.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(500);

    private readonly Lock _gate = new();
    private int _waiting;

    // The lag as it was at a timestamp. From then on, it grows while a write waits, and shrinks while none does.
    private TimeSpan _lag;
    private long _at;

    /// <summary>Whether a write waits for the client.</summary>
    public bool IsWaiting => Volatile.Read(ref _waiting) > 0;

    /// <summary>Whether a write waits, and the client has used up its grace.</summary>
    public bool IsBehind
    {
        get
        {
            lock (_gate)
                return _waiting > 0 && _lag + clock.GetElapsedTime(_at) > Grace;
        }
    }

    /// <summary>Waits for a write.</summary>
    /// <param name="write">Ends when the client has taken most of the bytes.</param>
    /// <param name="bytes">Their number.</param>
    public async Task FollowAsync(Task write, long bytes)
    {
        int waits = write.IsCompleted ? 0 : 1;
        Note(waits, takenBytes: 0);
        try
        {
            await write.ConfigureAwait(false);
        }
        finally
        {
            Note(-waits, bytes);
        }
    }

    private void Note(int moreWaiting, long takenBytes)
    {
        lock (_gate)
        {
            long now = clock.GetTimestamp();
            TimeSpan lag = _lag + ((_waiting > 0 ? 1 : -1) * clock.GetElapsedTime(_at, now));
            var earned = TimeSpan.FromSeconds(takenBytes / BytesPerSecond);
            (_lag, _at, _waiting) = (lag > earned ? lag - earned : TimeSpan.Zero, now, _waiting + moreWaiting);
        }
    }
}
