using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>
/// A fixed number of threads that the nodes of a process share for one kind of job.
/// <para>Model. A job is split into equal parts, and a free thread takes the oldest part. Those that wait do not compete for cores, so a
/// backlog of signatures leaves the threads of the stores their share.</para>
/// <para>The queue has no limit of its own: mempools, windows and write buffers limit the jobs.</para>
/// </summary>
/// <param name="cores">The cores of the container.</param>
/// <param name="threads">The number of threads; at least 1.</param>
internal sealed class JobThreads(CorePool cores, int threads)
{
    private readonly int _threads = threads;
    private readonly Queue<Job> _waiting = new();

    // By node: the threads that work for it.
    private int[] _busy = [];

    /// <summary>The number of threads without work.</summary>
    public int Idle { get; private set; } = threads;

    /// <summary>Queues a job. The parameters are those of <see cref="CorePool.SubmitJob"/>.</summary>
    public void Submit(int node, Duration cost, int parallelism, IKernelEvent completion, long argument)
    {
        if (node >= _busy.Length)
            Array.Resize(ref _busy, node + 1);
        int parts = Math.Min(parallelism, _threads);
        var job = new Job(this, node, cost / parts, parts, completion, argument);
        // Threads are idle only while nothing waits.
        if (Idle > 0)
            StartParts(job);
        if (job.Unstarted > 0)
            _waiting.Enqueue(job);
    }

    /// <summary>Drops the jobs of a node that has crashed. The cores must have dropped its work.</summary>
    public void Drop(int node)
    {
        for (int left = _waiting.Count; left > 0; left--)
        {
            if (_waiting.Dequeue() is var job && job.Node != node)
                _waiting.Enqueue(job);
        }
        if (node < _busy.Length)
            Free(node, _busy[node]);
    }

    private void Free(int node, int count)
    {
        bool mayWait = Idle == 0;
        _busy[node] -= count;
        Idle += count;
        while (mayWait && Idle > 0 && _waiting.TryPeek(out Job? next))
        {
            StartParts(next);
            if (next.Unstarted == 0)
                _waiting.Dequeue();
        }
    }

    private void StartParts(Job job)
    {
        int parts = Math.Min(Idle, job.Unstarted);
        Idle -= parts;
        job.Unstarted -= parts;
        _busy[job.Node] += parts;
        cores.SubmitParts(job.Node, job.PartCost, parts, job);
    }

    private sealed class Job(JobThreads owner, int node, Duration partCost, int parts, IKernelEvent completion, long passed) : IKernelEvent
    {
        private int _unfinished = parts;

        public int Node => node;

        public Duration PartCost => partCost;

        public int Unstarted { get; set; } = parts;

        /// <summary>This many parts are done.</summary>
        public void Fire(long argument)
        {
            owner.Free(node, (int)argument);
            _unfinished -= (int)argument;
            if (_unfinished == 0)
                completion.Fire(passed);
        }
    }
}
