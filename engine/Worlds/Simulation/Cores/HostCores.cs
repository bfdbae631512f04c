using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>
/// The hardware threads of a host, for which its containers compete.
/// <para>Model. A free thread goes to the waiting container that has received the least core time, as in Linux's fair scheduler with
/// containers of equal weight. Slices are charged when they start. A container that had nothing to run starts level with the one served
/// last, so being idle neither earns nor costs it anything. A thread is granted for one slice, at most a quantum. While other containers
/// wait, a container queues again after each slice; otherwise it keeps its threads.</para>
/// <para>With sibling threads, C threads are C / 2 cores. While b threads are busy, b - C / 2 cores (if positive) have two busy threads,
/// each with the yield y, and the other cores have one, with speed 1. So for b &lt;= C / 2 the speed is 1, above that ((C - b) + (2 b - C)
/// y) / b, and y when all threads are busy. A slice keeps the speed that applies when it starts.</para>
/// <para>The cores that infrastructure reserves are not available to containers: whole threads are removed, and the remainder makes all
/// threads slower.</para>
/// <para>Not modelled: which threads share a core, caches, NUMA, weights.</para>
/// </summary>
public sealed class HostCores
{
    private readonly HostCoresSettings _settings;
    private readonly PriorityQueue<CorePool, (long Received, long Order)> _waiting = new();
    private readonly int[] _idle;
    private readonly (CorePool? Pool, long Serial)[] _last;
    private readonly double[] _speed;
    private readonly List<CorePool> _pools = [];
    private int _idleCount;
    private long _level;
    private long _order;

    /// <summary>Creates a host with idle threads.</summary>
    /// <param name="settings">Threads, siblings and reservations.</param>
    /// <exception cref="ArgumentException">A setting is out of its range.</exception>
    public HostCores(HostCoresSettings settings)
    {
        settings.Validate();
        _settings = settings;
        int threads = settings.Threads;
        _idle = [.. Enumerable.Range(0, threads).Reverse()];
        _idleCount = threads;
        _last = new (CorePool?, long)[threads];
        _speed = [.. Enumerable.Range(0, threads + 1).Select(settings.SpeedWith)];
    }

    /// <summary>Hardware threads that containers can use.</summary>
    public int Threads => _idle.Length;

    /// <summary>Hardware threads that run work of containers.</summary>
    public int Running => _idle.Length - _idleCount;

    /// <summary>Whether a container waits for a thread.</summary>
    internal bool HasWaiting => _waiting.Count > 0;

    /// <summary>The speed of a slice that starts now. Its thread already counts as busy.</summary>
    internal double Speed => _speed[Running];

    /// <summary>Thread time used so far, including reserved cores.</summary>
    /// <param name="now">The current time.</param>
    public Duration BusyTime(VirtualTime now)
    {
        double busy = _pools.Sum(p => (double)p.BusyTime().Nanoseconds) * _settings.ThreadShare;
        return new Duration((long)Math.Round(busy + (now.Nanoseconds * _settings.Reserved)));
    }

    /// <summary>Adds a container that uses these threads.</summary>
    internal void Add(CorePool pool) => _pools.Add(pool);

    /// <summary>Whether a slice that starts now keeps other runnable work waiting.</summary>
    /// <param name="ownWork">Whether the container has more work.</param>
    internal bool IsCrowded(bool ownWork) => _idleCount == 0 && (ownWork || _waiting.Count > 0);

    /// <summary>Whether a thread last ran other work.</summary>
    internal bool RanOtherWork(CorePool pool, int thread, long serial) => _last[thread] != (pool, serial);

    /// <summary>A slice begins; its full length is charged.</summary>
    internal void OnStarted(CorePool pool, int thread, long serial, long length)
    {
        _last[thread] = (pool, serial);
        pool.Received += length;
    }

    /// <summary>A slice ended early; the rest of its length is refunded.</summary>
    internal void OnPreempted(CorePool pool, long rest) => pool.Received -= rest;

    /// <summary>A thread becomes idle. The caller must call <see cref="Serve"/> next.</summary>
    internal void OnStopped(int thread) => _idle[_idleCount++] = thread;

    /// <summary>Queues a container if it has work to run, then grants the idle threads.</summary>
    internal void Serve(CorePool pool)
    {
        Enqueue(pool);
        while (_idleCount > 0 && _waiting.TryDequeue(out CorePool? next, out (long Received, long Order) key))
        {
            next.IsQueued = false;
            if (!next.WantsThread)
                continue;
            _level = Math.Max(_level, key.Received);
            next.StartNext(_idle[--_idleCount]);
            Enqueue(next);
        }
    }

    private void Enqueue(CorePool pool)
    {
        if (pool.IsQueued || !pool.WantsThread)
            return;
        pool.IsQueued = true;
        pool.Received = Math.Max(pool.Received, _level);
        _waiting.Enqueue(pool, (pool.Received, _order++));
    }
}
