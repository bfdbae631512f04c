using Akka.Dispatch;
using Aurigraph.Live.Time;
using Aurigraph.Storage.Writing;
using Aurigraph.Units;

namespace Aurigraph.Live.Threads;

/// <summary>One thread that runs work, fires timers and reads sockets. A node runs on one loop, so a message goes from its socket through
/// the actors to the next socket without waking another thread. The loop never spins.
/// <para>Work runs in the order in which it was posted. It must not throw. The queues have no limit of their own: an actor is in them at
/// most once, and so is a socket.</para></summary>
internal sealed class EventLoop
{
    /// <summary>After this much work the loop looks at its timers and sockets, so that busy actors cannot starve them.</summary>
    private const int WorkPerTurn = 16;

    private readonly IWaiter _waiter = Epoll.IsSupported ? new Epoll() : new PortableWaiter();
    private readonly Lock _gate = new();
    private readonly Queue<IRunnable> _work = new();
    private readonly PriorityQueue<IRunnable, (long Due, long Order)> _timers = new();
    private volatile ThreadClock? _clock;
    private long _order;

    // Whether the thread has found nothing to do and nobody has woken it since. Only then does new work cost a system call.
    private bool _isSleeping;
    private bool _isStopped;

    /// <summary>Starts the thread.</summary>
    /// <param name="name">Name of the thread.</param>
    public EventLoop(string name) => new Thread(Run) { IsBackground = true, Name = name }.Start();

    /// <summary>Watches sockets for this loop; null on systems where it cannot.</summary>
    public Epoll? Sockets => _waiter as Epoll;

    /// <summary>CPU time of the thread so far, in nanoseconds; zero where the system does not tell.</summary>
    public long CpuNanoseconds => _clock?.Nanoseconds ?? 0;

    /// <summary>Runs work soon. Any thread may call it. After <see cref="Stop"/> the work is dropped.</summary>
    public void Post(IRunnable work)
    {
        bool wakes;
        lock (_gate)
        {
            if (!_isStopped)
                _work.Enqueue(work);
            (wakes, _isSleeping) = (_isSleeping, false);
        }
        // Outside the lock: the woken thread often takes over this core at once, and would then wait for the lock.
        if (wakes)
            _waiter.Wake();
    }

    /// <summary>Runs work at an instant of the monotonic clock, or soon after it. Any thread may call it.</summary>
    public void PostAt(VirtualTime due, IRunnable work)
    {
        bool wakes;
        lock (_gate)
        {
            wakes = _isSleeping && due < FirstDue();
            _isSleeping &= !wakes;
            _timers.Enqueue(work, (due.Nanoseconds, ++_order));
        }
        if (wakes)
            _waiter.Wake();
    }

    /// <summary>Ends the thread after the work that is posted. Timers that are not due are dropped.</summary>
    public void Stop()
    {
        lock (_gate)
            _isStopped = true;
        _waiter.Wake();
    }

    private void Run()
    {
        _clock = new ThreadClock();
        using IWaiter waiter = _waiter;
        while (true)
        {
            PostDueTimers();
            for (int done = 0; done < WorkPerTurn && Take() is { } work; done++)
                work.Run();
            VirtualTime until;
            bool sleeps;
            lock (_gate)
            {
                if (_isStopped && _work.Count == 0)
                    return;
                until = FirstDue();
                sleeps = _isSleeping = _work.Count == 0 && until > MonotonicClock.Instance.Now;
            }
            if (sleeps)
            {
                waiter.Sleep(until);
                lock (_gate)
                    _isSleeping = false;
            }
            waiter.Dispatch(sleeps);
        }
    }

    private IRunnable? Take()
    {
        lock (_gate)
            return _work.TryDequeue(out IRunnable? work) ? work : null;
    }

    private void PostDueTimers()
    {
        VirtualTime now = MonotonicClock.Instance.Now;
        lock (_gate)
        {
            while (!_isStopped && FirstDue() <= now)
                _work.Enqueue(_timers.Dequeue());
        }
    }

    private VirtualTime FirstDue() =>
        _timers.TryPeek(out _, out (long Due, long Order) first) ? new VirtualTime(first.Due) : VirtualTime.Never;
}
