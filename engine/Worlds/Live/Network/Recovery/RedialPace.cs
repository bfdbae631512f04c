namespace Aurigraph.Live.Network.Recovery;

/// <summary>How often the connections of a node try to reach peers that fail in one way. Each tries four times per election timeout, so
/// that a path is used soon after it works again. If many wait, they share a limited number of attempts per second.</summary>
/// <param name="electionTimeout">The shortest election timeout.</param>
/// <param name="spacing">The least mean time between two attempts of all connections together.</param>
internal sealed class RedialPace(TimeSpan electionTimeout, TimeSpan spacing)
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(2);

    private int _waiting;

    /// <summary>For hosts that do not answer or have no route, as in a partition.</summary>
    public static RedialPace ForSilence(TimeSpan electionTimeout) => new(electionTimeout, TimeSpan.FromMilliseconds(5));

    /// <summary>For hosts that refuse. Most often the peer is down, and it will call by itself when it starts.</summary>
    public static RedialPace ForRefusal(TimeSpan electionTimeout) => new(electionTimeout, TimeSpan.FromMilliseconds(100));

    /// <summary>Waits until the next attempt is due, or a task has ended. Ends without an exception when it is cancelled.</summary>
    public async Task PauseAsync(Task sooner, TimeProvider time, CancellationToken stop)
    {
        TimeSpan shared = spacing * Interlocked.Increment(ref _waiting);
        var longest = new TimeSpan(Math.Clamp(Math.Max(electionTimeout.Ticks / 4, shared.Ticks), PauseMin.Ticks, PauseMax.Ticks));
        TimeSpan pause = longest * (1 - (Random.Shared.NextDouble() / 4)); // Connections that broke together drift apart.
        await sooner.WaitAsync(pause, time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Interlocked.Decrement(ref _waiting);
    }
}
