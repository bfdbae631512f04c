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
internal sealed class JobThreads(CorePool cores, int threads) : IKernelEvent
{
    private readonly Queue<Part> _waiting = new();
    private readonly Part?[] _running = new Part?[threads];

    /// <summary>The number of threads without work.</summary>
    public int Idle { get; private set; } = threads;

    /// <summary>Queues a job. The parameters are those of <see cref="CorePool.SubmitJob"/>.</summary>
    public void Submit(int node, Duration cost, int parallelism, IKernelEvent completion, long argument)
    {
        int parts = Math.Min(parallelism, _running.Length);
        var part = new Part(node, cost / parts, parts == 1 ? completion : new Join(parts, completion), argument);
        for (int i = 0; i < parts; i++)
            _waiting.Enqueue(part);
        Start();
    }

    /// <summary>Drops the jobs of a node that has crashed. The cores must have dropped its work.</summary>
    public void Drop(int node)
    {
        for (int left = _waiting.Count; left > 0; left--)
        {
            if (_waiting.Dequeue() is var part && part.Node != node)
                _waiting.Enqueue(part);
        }
        for (int thread = 0; thread < _running.Length; thread++)
        {
            if (_running[thread]?.Node == node)
                (_running[thread], Idle) = (null, Idle + 1);
        }
        Start();
    }

    /// <summary>A thread has done its part.</summary>
    public void Fire(long argument)
    {
        Part done = _running[argument]!.Value;
        (_running[argument], Idle) = (null, Idle + 1);
        Start();
        done.Completion.Fire(done.Argument);
    }

    private void Start()
    {
        for (int thread = 0; Idle > 0 && _waiting.Count > 0; thread++)
        {
            if (_running[thread].HasValue)
                continue;
            Part part = _waiting.Dequeue();
            (_running[thread], Idle) = (part, Idle - 1);
            cores.SubmitJob(part.Node, part.Cost, 1, this, thread);
        }
    }

    private readonly record struct Part(int Node, Duration Cost, IKernelEvent Completion, long Argument);

    private sealed class Join(int parts, IKernelEvent completion) : IKernelEvent
    {
        private int _left = parts;

        public void Fire(long argument)
        {
            if (--_left == 0)
                completion.Fire(argument);
        }
    }
}
