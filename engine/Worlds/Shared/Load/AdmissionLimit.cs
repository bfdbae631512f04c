using Aurigraph.Units;

namespace Aurigraph.Worlds.Load;

/// <summary>Decides whether a node takes more transactions. It limits those that are open, from submission until they are final or
/// rejected. Pure, and not thread-safe.
/// <para>Normally the limit is what fits into memory. That can be minutes of work for an overloaded network, which every later
/// transaction would wait for. So while a backlog persists although transactions become final, the limit is what becomes final within a
/// horizon (Little's law). A standstill, such as an election, is no overload.</para></summary>
/// <param name="most">The transactions that fit into memory.</param>
/// <param name="horizon">How long a transaction may wait under overload; positive.</param>
internal sealed class AdmissionLimit(long most, Duration horizon)
{
    /// <summary>A standstill can spoil two periods: the one in which it begins, and the one in which it ends.</summary>
    private const int PeriodsUntilOverload = 3;

    private const long LimitMin = 100;

    private readonly long _most = most;
    private VirtualTime? _periodStart;
    private long _open;
    private long _openBefore;
    private long _final;
    private double _usuallyCarried;
    private int _periodsBehind;
    private bool _hasRefused;

    /// <summary>No transactions are taken while this many are open.</summary>
    public long Limit { get; private set; } = most;

    /// <summary>The transactions that were taken, and are neither final nor rejected.</summary>
    public long Open => _open;

    /// <summary>Decides about transactions without taking them. Those that the limit does not allow count as refused.</summary>
    /// <param name="count">The number of transactions.</param>
    /// <param name="now">The current time.</param>
    /// <param name="displaced">So many fewer fit into memory at the moment.</param>
    /// <returns>How many it allows, from 0 to <paramref name="count"/>.</returns>
    public long Allow(long count, VirtualTime now, long displaced = 0)
    {
        Duration period = now - (_periodStart ??= now);
        if (period * 2 >= horizon)
            EndPeriod(period, now);
        long allowed = Math.Clamp(Math.Min(Limit, _most - displaced) - _open, 0, count);
        _hasRefused |= allowed < count;
        return allowed;
    }

    /// <summary>Takes as many transactions of a group as the limit allows.</summary>
    /// <returns>How many, from 0 to <paramref name="count"/>.</returns>
    public int Take(int count, VirtualTime now, long displaced = 0)
    {
        int taken = (int)Allow(count, now, displaced);
        _open += taken;
        return taken;
    }

    /// <summary>Transactions that were taken are final.</summary>
    public void OnFinal(int count) => (_open, _final) = (_open - count, _final + count);

    /// <summary>Transactions that were taken are rejected after all.</summary>
    public void OnRejected(int count) => _open -= count;

    private void EndPeriod(Duration period, VirtualTime now)
    {
        // An overloaded network finalizes in bursts. A limit that followed each of them would let in the next one.
        double carried = _final * horizon.Seconds / period.Seconds;
        _usuallyCarried += (carried - _usuallyCarried) * Math.Min(1, period.Seconds / (2 * horizon.Seconds));
        bool isLimited = Limit < _most;
        if (_final > 0 || isLimited)
        {
            // A burst also shortens the backlog for a moment. Whoever had to refuse is behind all the same, unless nothing is left to do.
            // One quiet period does not end an overload.
            bool isBehind = (_hasRefused && _open > 0) || (_open > Math.Max(LimitMin, carried) && _open > 0.9 * _openBefore);
            _periodsBehind = isBehind || isLimited ? Math.Clamp(_periodsBehind + (isBehind ? 1 : -1), 0, PeriodsUntilOverload) : 0;
            bool isOverloaded = _periodsBehind >= (isLimited ? 1 : PeriodsUntilOverload);
            Limit = Math.Min(_most, isOverloaded ? Math.Max(LimitMin, (long)_usuallyCarried) : 2 * Limit);
        }
        (_periodStart, _openBefore, _final, _hasRefused) = (now, _open, 0, false);
    }
}
