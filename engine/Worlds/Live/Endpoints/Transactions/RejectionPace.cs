namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Spreads out the replies to requests that found the node overloaded. Reading a request and answering it costs about as much as
/// ordering its transaction, so clients that send again at once would leave the node no time for those that it has admitted. A client that
/// waits for its reply sends nothing. Thread-safe.</summary>
/// <param name="clock">The clock.</param>
internal sealed class RejectionPace(TimeProvider clock)
{
    /// <summary>The time between two replies under lasting overload.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(5);

    /// <summary>The longest wait, and the time whose unused replies may leave at once.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly long _start = clock.GetTimestamp();
    private TimeSpan _lastTurn = -WaitMax;

    /// <summary>Takes the next turn, and returns how long its reply waits.</summary>
    public TimeSpan NextWait()
    {
        TimeSpan now = clock.GetElapsedTime(_start);
        lock (_gate)
        {
            _lastTurn = new TimeSpan(Math.Clamp((_lastTurn + Interval).Ticks, (now - WaitMax).Ticks, (now + WaitMax).Ticks));
            return _lastTurn > now ? _lastTurn - now : TimeSpan.Zero;
        }
    }
}
