using Aurigraph.Live.Memory;
using Aurigraph.Live.Threads;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Live.Nodes;

/// <summary>Records in the journals at regular intervals what the nodes of a process have used so far. Thread-safe.
/// <para>The system measures CPU time and memory per process, and the shares of the nodes add up to that. CPU time is divided in
/// proportion to that of their loops. Each node is charged the memory that it has reserved, and an equal share of the rest. The
/// background writes of RocksDB are divided equally too.</para></summary>
internal sealed class UsageSampler : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly Lock _gate = new();
    private readonly List<Sampled> _nodes = [];
    private readonly MergeWrites _merges = new();
    private readonly ManualResetEventSlim _stop = new(initialState: false, spinCount: 0);
    private readonly Thread _thread;
    private long _cpu;
    private RuntimeUse _collector;

    /// <summary>Starts to sample. That does not slow down in slow motion, so it has a thread of its own, which no quota limits.</summary>
    public UsageSampler()
    {
        _thread = new Thread(Run) { IsBackground = true, Name = "usage sampler" };
        _thread.Start();
    }

    /// <summary>Samples a node from now on.</summary>
    /// <returns>Records that the node holds no memory any more. Call it before its journal closes.</returns>
    public Action Add(NodeId node, JournalProbe journal, NodeCounters counters, EventLoop loop)
    {
        var sampled = new Sampled(node, journal, counters, loop);
        lock (_gate)
            _nodes.Add(sampled);
        Sample();
        return () =>
        {
            lock (_gate)
            {
                Sample();
                _nodes.Remove(sampled);
                UsageSample last = counters.Sample();
                journal.On(new ResourcesUsed(node, sampled.Complete(last) with { Memory = new long[last.Memory.Count] }));
            }
        };
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _stop.Set();
        _thread.Join();
        _stop.Dispose();
    }

    private void Run()
    {
        while (!_stop.Wait(Interval))
            Sample();
    }

    private void Sample()
    {
        lock (_gate)
        {
            if (_nodes.Count == 0)
                return;
            long cpu = (long)Environment.CpuUsage.TotalTime.TotalNanoseconds;
            long[] weights = _nodes.ConvertAll(n => 1 + n.TakeLoopTime()).ToArray();
            UsageSample[] samples = _nodes.ConvertAll(n => n.Counters.Sample()).ToArray();
            double cpuPerWeight = (double)(cpu - _cpu) / weights.Sum();
            long rest = Math.Max(0, ProcessMemory.Held - samples.Sum(s => s.Memory.Sum())) / _nodes.Count;
            var collector = new RuntimeUse(0, GC.GetTotalAllocatedBytes(), (long)GC.GetTotalPauseDuration().TotalNanoseconds);
            RuntimeUse collected = collector.With(_collector, (now, before) => Math.Max(0, now - before) / samples.Length);
            (_cpu, _collector) = (cpu, collector);
            long merged = _merges.Take() / samples.Length;
            for (int i = 0; i < _nodes.Count; i++)
            {
                Sampled node = _nodes[i];
                node.Cpu += (long)(weights[i] * cpuPerWeight);
                long writing = Math.Max(0, samples[i].Runtime.WriterNanoseconds - node.Runtime.WriterNanoseconds);
                node.Runtime += collected with { LoopNanoseconds = weights[i] - 1, WriterNanoseconds = writing };
                node.Merged += merged;
                UsageSample sample = node.Complete(samples[i]) with { ResidentBytes = samples[i].Memory.Sum() + rest };
                node.Journal.On(new ResourcesUsed(node.Id, sample));
            }
        }
    }

    private sealed class Sampled(NodeId id, JournalProbe journal, NodeCounters counters, EventLoop loop)
    {
        private long _loopTime;

        public NodeId Id => id;

        public JournalProbe Journal => journal;

        public NodeCounters Counters => counters;

        /// <summary>The node's share of the CPU time so far, in nanoseconds.</summary>
        public long Cpu { get; set; }

        /// <summary>Its loop and its share of garbage collection so far.</summary>
        public RuntimeUse Runtime { get; set; }

        /// <summary>Its share of the bytes that RocksDB has flushed and merged so far.</summary>
        public long Merged { get; set; }

        /// <summary>Adds its shares of the process to what the node has counted itself.</summary>
        public UsageSample Complete(UsageSample own) =>
            own with { CpuNanoseconds = Cpu, Runtime = Runtime, WrittenBytes = own.WrittenBytes + Merged };

        /// <summary>Returns the CPU time of its loop since the last call, in nanoseconds.</summary>
        public long TakeLoopTime()
        {
            long before = _loopTime;
            _loopTime = Math.Max(before, loop.CpuNanoseconds);
            return _loopTime - before;
        }
    }
}
