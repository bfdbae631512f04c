using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Time;

/// <summary>
/// The virtual world's clock and event queue. Events fire in the order (time, sequence of posting).
/// <para>A kernel belongs to one thread: the one that created it or that last called <see cref="RunUntil"/>. When another thread posts an
/// event, its place in the order would depend on real timing. The kernel therefore throws <see cref="ForeignThreadException"/>, both on
/// that thread and from <see cref="RunUntil"/>.</para>
/// <para>Events run inside a task of <see cref="TaskScheduler"/>, so continuations of <c>await</c> become events as well. The caller's
/// synchronisation context is removed meanwhile, because it would take precedence over this scheduler and over that of Akka's
/// actors.</para>
/// </summary>
public sealed class Kernel
{
    /// <summary>The cancellation token is checked every 4096 events.</summary>
    private const long PollMask = 4096 - 1;

    // Each post checks its thread. Asking the runtime every time is a call into native code.
    [ThreadStatic]
    private static int _thisThread;

    private readonly DueEvents _due = new();
    private readonly EventCalendar _later = new();
    private readonly Dictionary<Type, object> _pools = [];
    private long _now;
    private long _eventCount;
    private int _ownerThread = Environment.CurrentManagedThreadId;
    private int _running;
    private bool _stopped;
    private ForeignThreadException? _foreign;

    /// <summary>Creates a kernel at time zero with no events.</summary>
    public Kernel()
    {
        TaskScheduler = new VirtualTaskScheduler(this);
        TimeProvider = new VirtualTimeProvider(this);
    }

    /// <summary>The current virtual time.</summary>
    public VirtualTime Now => new(_now);

    /// <summary>Events fired so far.</summary>
    public long EventCount => _eventCount;

    /// <summary>Called between two events, every few thousand of them, also while time stands still. It may call
    /// <see cref="Stop"/>.</summary>
    internal Action? Polled { get; set; }

    /// <summary>Events in the queue, including those of cancelled timers.</summary>
    public int PendingCount => _due.Count + _later.Count;

    /// <summary>The time of the next event; <see cref="VirtualTime.Never"/> when there is none.</summary>
    public VirtualTime NextEventAt => _due.Count > 0 ? Now : new(_later.NextTime);

    /// <summary>True while <see cref="RunUntil"/> is running.</summary>
    public bool IsRunning => _running != 0;

    /// <summary>True after <see cref="RunUntil"/> threw anything but a cancellation. The world may then be inconsistent.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Runs tasks and their continuations as events of this kernel.</summary>
    public TaskScheduler TaskScheduler { get; }

    /// <summary>The kernel's clock and timers as a <see cref="System.TimeProvider"/>. Runs start at
    /// <see cref="VirtualTimeProvider.Epoch"/>.</summary>
    public TimeProvider TimeProvider { get; }

    /// <summary>Posts an event for the current time, after all events that are already due.</summary>
    /// <param name="kernelEvent">The event to fire.</param>
    /// <param name="argument">Passed to the event.</param>
    /// <exception cref="ForeignThreadException">The kernel belongs to another thread.</exception>
    public void Post(IKernelEvent kernelEvent, long argument = 0)
    {
        if (!IsOwner)
            ThrowForeign(kernelEvent);
        _due.Add(kernelEvent, argument);
    }

    /// <summary>Posts an event for an instant. An event posted for <see cref="VirtualTime.Never"/> never fires and is not stored.</summary>
    /// <param name="time">When it fires; not in the past.</param>
    /// <param name="kernelEvent">The event to fire.</param>
    /// <param name="argument">Passed to the event.</param>
    /// <exception cref="ArgumentOutOfRangeException">The instant is in the past.</exception>
    /// <exception cref="ForeignThreadException">The kernel belongs to another thread.</exception>
    public void PostAt(VirtualTime time, IKernelEvent kernelEvent, long argument = 0)
    {
        if (!IsOwner)
            ThrowForeign(kernelEvent);
        long at = time.Nanoseconds;
        if (at > _now)
        {
            if (at != long.MaxValue)
                _later.Add(at, kernelEvent, argument);
        }
        else if (at == _now)
        {
            _due.Add(kernelEvent, argument);
        }
        else
        {
            throw InThePast(time, kernelEvent);
        }
    }

    /// <summary>Posts an event after a delay.</summary>
    /// <param name="delay">Not negative; zero posts for the current time.</param>
    /// <param name="kernelEvent">The event to fire.</param>
    /// <param name="argument">Passed to the event.</param>
    /// <exception cref="ArgumentOutOfRangeException">The delay is negative.</exception>
    /// <exception cref="ForeignThreadException">The kernel belongs to another thread.</exception>
    public void PostAfter(Duration delay, IKernelEvent kernelEvent, long argument = 0) => PostAt(Now + delay, kernelEvent, argument);

    /// <summary>Makes <see cref="RunUntil"/> return after the current event. Pending events stay in the queue.</summary>
    public void Stop() => _stopped = true;

    /// <summary>Fires all events up to and including an instant, then sets the clock to it. With <see cref="VirtualTime.Never"/> it runs
    /// until no event is left, and the clock stays at the last event. The calling thread becomes the kernel's owner.</summary>
    /// <param name="end">The instant to run to; not in the past.</param>
    /// <param name="cancellation">Checked every few thousand events.</param>
    /// <returns>True when the instant was reached; false when <see cref="Stop"/> ended the run earlier.</returns>
    /// <exception cref="OperationCanceledException">The token was cancelled. The kernel stopped between two events and can
    /// continue.</exception>
    /// <exception cref="ForeignThreadException">Another thread posted an event during the run.</exception>
    /// <exception cref="InvalidOperationException">The kernel is already running.</exception>
    public bool RunUntil(VirtualTime end, CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(end.Nanoseconds, _now, nameof(end));
        if (Interlocked.CompareExchange(ref _running, 1, 0) != 0)
            throw new InvalidOperationException("The kernel is already running; neither an event nor a second thread can run it.");
        try
        {
            _ownerThread = Environment.CurrentManagedThreadId;
            _stopped = false;
            bool reached = Inside(() => Loop(end.Nanoseconds, cancellation));
            ThrowIfForeign();
            return reached;
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            HasFailed = true;
            throw;
        }
        finally
        {
            _running = 0;
        }
    }

    /// <summary>Calls a function inside a task of <see cref="TaskScheduler"/>, so that tasks it starts or continues become
    /// events.</summary>
    internal T Inside<T>(Func<T> function)
    {
        SynchronizationContext? context = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        try
        {
            var task = new Task<T>(function, CancellationToken.None);
            task.RunSynchronously(TaskScheduler);
            return task.GetAwaiter().GetResult();
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(context);
        }
    }

    /// <summary>Throws if the calling thread does not own the kernel. <see cref="RunUntil"/> then throws as well.</summary>
    /// <param name="what">What the caller was about to enqueue, for the message.</param>
    internal void RequireOwner(object what)
    {
        if (!IsOwner)
            ThrowForeign(what);
    }

    /// <summary>Whether the calling thread owns the kernel.</summary>
    internal bool IsOwner
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => _thisThread == _ownerThread || LearnThread() == _ownerThread;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static int LearnThread() => _thisThread = Environment.CurrentManagedThreadId;

    /// <summary>The pool that all components on this kernel share for a type. Call this once and keep the result.</summary>
    internal Pool<T> PoolOf<T>()
        where T : class => (Pool<T>)(CollectionsMarshal.GetValueRefOrAddDefault(_pools, typeof(T), out _) ??= new Pool<T>());

    private bool Loop(long end, CancellationToken cancellation)
    {
        long last = end == long.MaxValue ? long.MaxValue - 1 : end;
        while (!_stopped)
        {
            IKernelEvent kernelEvent;
            long argument;
            // Calendar events for the current time were posted before the clock reached it, so they come first.
            if (_later.NextTime <= _now || (_due.Count == 0 && _later.NextTime <= last))
            {
                _now = _later.NextTime;
                kernelEvent = _later.Take(out argument);
            }
            else if (_due.Count > 0)
            {
                kernelEvent = _due.Take(out argument);
            }
            else
            {
                if (end != long.MaxValue)
                    _now = end;
                return true;
            }
            _eventCount++;
            kernelEvent.Fire(argument);
            if ((_eventCount & PollMask) == 0)
                Poll(cancellation);
        }
        return false;
    }

    private ArgumentOutOfRangeException InThePast(VirtualTime time, IKernelEvent kernelEvent) =>
        new(nameof(time), time, $"{kernelEvent} was posted for {time}, but it is already {Now}: post for now or later.");

    private void Poll(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        ThrowIfForeign();
        Polled?.Invoke();
    }

    private void ThrowIfForeign()
    {
        if (Volatile.Read(ref _foreign) is { } foreign)
            throw new ForeignThreadException(foreign);
    }

    [DoesNotReturn]
    private void ThrowForeign(object what)
    {
        var exception = new ForeignThreadException(Environment.CurrentManagedThreadId, _ownerThread, what, Now);
        Interlocked.CompareExchange(ref _foreign, exception, null);
        throw exception;
    }
}
