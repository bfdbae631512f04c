using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Tests.Threads;

public sealed class JobThreadsTests : IKernelEvent
{
    private static readonly Duration Cost = Duration.FromMilliseconds(10);

    private readonly Kernel _kernel = new();
    private readonly CorePool _cores;
    private readonly JobThreads _threads;
    private readonly List<(long Job, double AtMs)> _done = [];

    public JobThreadsTests()
    {
        _cores = new CorePool(_kernel, new CorePoolSettings { Cores = 8, Quantum = Duration.FromMilliseconds(1), ProcessOfNode = [0, 0] });
        _threads = new JobThreads(_cores, 2);
    }

    [Fact]
    public void Jobs_start_in_their_order_while_a_thread_is_free()
    {
        _threads.Submit(0, Cost, 1, this, 1);
        _threads.Submit(1, Cost, 1, this, 2);
        _threads.Submit(0, Cost, 8, this, 3);
        Assert.Equal(0, _threads.Idle);
        _kernel.RunUntil(VirtualTime.Zero + (Cost * 10L));
        Assert.Equal([(1, 10), (2, 10), (3, 15)], _done);
        Assert.Equal(2, _threads.Idle);
    }

    [Fact]
    public void A_crash_frees_the_threads_of_its_node_and_drops_its_waiting_jobs()
    {
        _threads.Submit(0, Cost, 2, this, 1);
        _threads.Submit(0, Cost, 1, this, 2);
        _threads.Submit(1, Cost, 1, this, 3);
        _cores.Cancel(0);
        _threads.Drop(0);
        _kernel.RunUntil(VirtualTime.Zero + (Cost * 10L));
        Assert.Equal([(3, 10)], _done);
    }

    void IKernelEvent.Fire(long argument) => _done.Add((argument, (_kernel.Now - VirtualTime.Zero).Milliseconds));
}
