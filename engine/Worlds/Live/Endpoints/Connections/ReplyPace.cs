namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>Measures how far the client of a long reply is behind. The time for which the node waits for the client counts against it, and
/// the bytes that it takes count for it. It cannot save up time, because the first bytes only fill buffers on the way.</summary>
/// <remarks>A client that is behind loses its connection only if another request lacks memory. One write at a time.</remarks>
/// <param name="connection">The connection of the reply.</param>
internal sealed class ReplyPace(GatedConnection connection)
{
    /// <summary>A client keeps up if it takes so many bytes in a second. The largest record then holds memory for a few seconds.</summary>
    private const double BytesPerSecond = 1_000_000;

    /// <summary>Covers a round trip around the world, in which a healthy client takes nothing.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(500);

    private readonly TimeProvider _clock = connection.Gate.Clock;

    // These change only while the reply is not among the waiting ones, whose lock publishes them.
    private TimeSpan _lag;
    private long _waitsSince;

    private TimeSpan LagNow => _lag + _clock.GetElapsedTime(_waitsSince);

    /// <summary>Waits for a write.</summary>
    /// <param name="write">Ends when the client has taken most of the bytes.</param>
    /// <param name="bytes">Their number.</param>
    public async Task FollowAsync(Task write, long bytes)
    {
        if (!write.IsCompleted)
        {
            _waitsSince = _clock.GetTimestamp();
            connection.Replies.Add(this);
            await write.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            connection.Replies.Remove(this);
            _lag = LagNow;
        }
        await write.ConfigureAwait(false);
        var earned = TimeSpan.FromSeconds(bytes / BytesPerSecond);
        _lag = _lag > earned ? _lag - earned : TimeSpan.Zero;
        connection.NoteActivity();
    }

    /// <summary>The replies of a connection that wait for its client. Thread-safe.</summary>
    internal sealed class Waiting
    {
        private readonly HashSet<ReplyPace> _replies = [];

        public bool IsEmpty
        {
            get
            {
                lock (_replies)
                    return _replies.Count == 0;
            }
        }

        /// <summary>Whether the client is behind with one of them.</summary>
        public bool IsAnyBehind()
        {
            lock (_replies)
                return _replies.Any(reply => reply.LagNow > Grace);
        }

        public void Add(ReplyPace reply)
        {
            lock (_replies)
                _replies.Add(reply);
        }

        public void Remove(ReplyPace reply)
        {
            lock (_replies)
                _replies.Remove(reply);
        }
    }
}
