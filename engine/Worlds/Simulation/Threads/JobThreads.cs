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

    // By node: the waiting job that further messages of a stream may join.
    private readonly Dictionary<int, Job> _lastOfStream = [];

    /// <summary>The number of threads without work.</summary>
    public int Idle { get; private set; } = threads;

    /// <summary>Queues a job. The parameters are those of <see cref="CorePool.SubmitJob"/>.</summary>
    public void Submit(int node, Duration cost, int parallelism, IKernelEvent completion, long argument)
    {
        int parts = Math.Min(parallelism, _threads);
        Queue(new Job(this, node, cost / parts, parts, completion, argument));
    }

    /// <summary>Queues the work for a message of a stream. A thread that has a core goes on to the next message until its quantum ends,
    /// so messages that wait share one turn. With a turn for each, a busy host would starve the stream.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    /// <param name="cost">The CPU time; positive.</param>
    /// <param name="quantum">The length of a turn.</param>
    /// <param name="completion">Fires with 0 when the turn has ended.</param>
    public void SubmitOfStream(int node, Duration cost, Duration quantum, IKernelEvent completion)
    {
        if (_lastOfStream.TryGetValue(node, out Job? last) && last.Unstarted > 0 && last.PartCost + cost <= quantum)
            last.Join(cost, completion);
        else
            Queue(_lastOfStream[node] = new Job(this, node, cost, 1, completion, 0));
    }

    /// <summary>Drops the jobs of a node that has crashed. The cores must have dropped its work.</summary>
    public void Drop(int node)
    {
        for (int left = _waiting.Count; left > 0; left--)
        {
            if (_waiting.Dequeue() is var job && job.Node != node)
                _waiting.Enqueue(job);
        }
        _lastOfStream.Remove(node);
        if (node < _busy.Length)
            Free(node, _busy[node]);
    }

    private void Queue(Job job)
    {
        if (job.Node >= _busy.Length)
            Array.Resize(ref _busy, job.Node + 1);
        // Threads are idle only while nothing waits.
        if (Idle > 0)
            StartParts(job);
        if (job.Unstarted > 0)
            _waiting.Enqueue(job);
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
        private List<IKernelEvent>? _joined;

        public int Node => node;

        public Duration PartCost { get; private set; } = partCost;

        public int Unstarted { get; set; } = parts;

        /// <summary>Adds work to a job of one part that has not started.</summary>
        public void Join(Duration cost, IKernelEvent done)
        {
            PartCost += cost;
            (_joined ??= []).Add(done);
        }

        /// <summary>This many parts are done.</summary>
        public void Fire(long argument)
        {
            owner.Free(node, (int)argument);
            _unfinished -= (int)argument;
            if (_unfinished > 0)
                return;
            completion.Fire(passed);
            _joined?.ForEach(done => done.Fire(0));
        }
    }
}
