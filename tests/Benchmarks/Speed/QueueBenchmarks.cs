using Aurigraph.Simulation.Time;
using BenchmarkDotNet.Attributes;

namespace Aurigraph.Benchmarks.Speed;

/// <summary>Measures the candidates for the kernel's queue: take an event, and add the next. The number of pending events stays constant
/// (the hold model of Vaucher and Duval, 1975).</summary>
[MemoryDiagnoser(displayGenColumns: false)]
public class QueueBenchmarks
{
    private const int Events = 1_000_000;

    private readonly DelayTable _delays = new();
    private readonly EventHeap _heap = new();
    private readonly EventCalendar _calendar = new();
    private readonly TimingWheel _wheel = new();
    private BareLoop _bare = null!;
    private long _sequence;

    /// <summary>Number of pending events. Option B has about 200, and 1,000 nodes have about 2,000.</summary>
    [Params(200, 1_000, 10_000, 100_000, 1_000_000)]
    public int Pending { get; set; }

    /// <summary>Fills the queues.</summary>
    [GlobalSetup]
    public void Fill()
    {
        _bare = new BareLoop(Pending);
        for (int i = 0; i < Pending; i++)
        {
            long time = _delays.Next();
            _heap.Add(time, _sequence++, _bare, 0);
            _calendar.Add(time, _bare, 0);
            _wheel.Add(time, _sequence++, _bare, 0);
        }
    }

    /// <summary>The priority queue of .NET.</summary>
    [Benchmark(Baseline = true, OperationsPerInvoke = Events)]
    public void BarePriorityQueue() => _bare.Run(Events);

    /// <summary>A 4-ary heap.</summary>
    [Benchmark(OperationsPerInvoke = Events)]
    public void Heap()
    {
        for (int i = 0; i < Events; i++)
            _heap.Add(_heap.NextTime + _delays.Next(), _sequence++, _heap.Take(out long argument), argument);
    }

    /// <summary>A calendar queue with a wheel behind it, which the kernel uses.</summary>
    [Benchmark(OperationsPerInvoke = Events)]
    public void Calendar()
    {
        for (int i = 0; i < Events; i++)
            _calendar.Add(_calendar.NextTime + _delays.Next(), _calendar.Take(out long argument), argument);
    }

    /// <summary>A hierarchical timing wheel.</summary>
    [Benchmark(OperationsPerInvoke = Events)]
    public void Wheel()
    {
        for (int i = 0; i < Events; i++)
            _wheel.Add(_wheel.NextTime + _delays.Next(), _sequence++, _wheel.Take(out long argument), argument);
    }
}
