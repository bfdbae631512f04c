using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>
/// The CPU quota of a container: a budget of core time per period, shared by all cores that the container runs on.
/// <para>Model. Each period begins with a budget of cores x period; unused budget is lost. Each busy core draws on it. When the budget is
/// spent, the container stops until the next period begins. A container that keeps H cores busy under a limit of L runs for period x L / H
/// and is stopped for period x (1 - L / H), as under CFS bandwidth control in Linux.</para>
/// <para>Not modelled: the 5 ms slices in which Linux hands the budget to cores, of which each core can keep a millisecond unused; bursts
/// saved from earlier periods.</para>
/// <para>Costs one event per period while more cores are busy than the limit, and one more when the container is stopped.</para>
/// </summary>
internal sealed class CpuQuota(Kernel kernel, QuotaSettings settings, Action spent, Action refilled) : IKernelEvent
{
    private const long Refill = -1;

    private readonly long _period = settings.Period.Nanoseconds;
    private readonly long _share = (long)(settings.Period.Nanoseconds * settings.Cores);
    private readonly long _phase = settings.Phase.Nanoseconds;
    private long _left = (long)(settings.Period.Nanoseconds * settings.Cores);
    private long _periodNumber = settings.Phase.Nanoseconds / settings.Period.Nanoseconds;
    private VirtualTime _countedUntil = VirtualTime.Zero;
    private int _running;
    private long _timer;
    private VirtualTime _timerAt = VirtualTime.Never;
    private bool _isThrottled;
    private VirtualTime _throttledSince;
    private long _throttledNanoseconds;

    /// <summary>Time for which the container had work but was stopped, up to now.</summary>
    public Duration ThrottledTime => new(_throttledNanoseconds + (_isThrottled ? (kernel.Now - _throttledSince).Nanoseconds : 0));

    /// <summary>Whether any of the period's budget is left. Callers ask only when they have work; if the answer is false, they are called
    /// back when the next period begins.</summary>
    public bool MayRun()
    {
        if (_isThrottled)
            return false;
        Count();
        if (_left > 0)
            return true;
        _isThrottled = true;
        _throttledSince = kernel.Now;
        kernel.PostAt(PeriodEnd, this, Refill);
        return false;
    }

    /// <summary>A core starts to work.</summary>
    public void OnStarted()
    {
        Count();
        _running++;
        Arm();
    }

    /// <summary>A core stops working.</summary>
    public void OnStopped()
    {
        Count();
        _running--;
    }

    /// <summary>The budget may be spent, or the next period begins.</summary>
    void IKernelEvent.Fire(long argument)
    {
        if (argument == Refill)
        {
            _isThrottled = false;
            _throttledNanoseconds += (kernel.Now - _throttledSince).Nanoseconds;
            refilled();
        }
        else if (argument == _timer)
        {
            _timerAt = VirtualTime.Never;
            OnTimer();
        }
    }

    private VirtualTime PeriodEnd => new(((_periodNumber + 1) * _period) - _phase);

    private void OnTimer()
    {
        Count();
        if (_running == 0)
            return;
        if (_left >= _running)
        {
            Arm();
            return;
        }
        // Less than a nanosecond is left for each core, which cannot be used.
        _left = 0;
        spent();
    }

    /// <summary>Subtracts the core time used since the last call. A new period begins with a full budget.</summary>
    private void Count()
    {
        long number = (kernel.Now.Nanoseconds + _phase) / _period;
        if (number != _periodNumber)
        {
            _periodNumber = number;
            _left = _share;
            _countedUntil = new VirtualTime((number * _period) - _phase);
        }
        _left -= (kernel.Now - _countedUntil).Nanoseconds * _running;
        _countedUntil = kernel.Now;
    }

    /// <summary>Sets a timer for the instant at which the budget is spent if nothing changes. An earlier timer stays, and checks the budget
    /// again when it fires.</summary>
    private void Arm()
    {
        VirtualTime at = new(kernel.Now.Nanoseconds + (Math.Max(0, _left) / _running));
        if (at >= PeriodEnd)
        {
            if (_period * _running <= _share)
                return;
            at = new VirtualTime(PeriodEnd.Nanoseconds + (_share / _running));
        }
        if (at >= _timerAt)
            return;
        _timerAt = at;
        kernel.PostAt(at, this, ++_timer);
    }
}
