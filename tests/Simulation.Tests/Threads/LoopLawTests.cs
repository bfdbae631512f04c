using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Tests.Threads;

public class LoopLawTests
{
    private const long Us = 1_000;

    private readonly Kernel _kernel = new();
    private readonly List<long> _done = [];
    private readonly CorePool _cores;
    private readonly ProcessCode _code = new();

    public LoopLawTests() =>
        _cores = new CorePool(_kernel, new CorePoolSettings { Cores = 4, Quantum = new Duration(1_000 * Us), ProcessOfNode = [0, 0] });

    [Fact]
    public void Only_a_sleeping_loop_pays_for_waking()
    {
        NodeLoop loop = Loop(NodeCosts.None.With(NodeCost.WakeUp, 50 * Us).With(NodeCost.WakeUpLatency, 5 * Us));
        foreach (long at in new[] { 100, 130, 1_000 })
            At(at, () => loop.Add(new Duration(10 * Us), Done()));
        Run(2_000);
        Assert.Equal([165, 175, 1_065], _done);
        Assert.Equal(130 * Us, _cores.BusyTime().Nanoseconds);
    }

    [Theory]
    [InlineData(1_000)]
    [InlineData(20_000)]
    [InlineData(40_000)]
    public void Wake_ups_per_message_fall_as_in_a_queue_with_a_set_up_time(double perSecond)
    {
        const double Service = 20e-6, SetUp = 50e-6, Seconds = 2;
        NodeLoop loop = Loop(NodeCosts.None.With(NodeCost.WakeUp, SetUp * 1e9));
        var gaps = new SeededGenerator(1);
        int messages = 0;
        for (double at = 0; (at += gaps.NextStandardExponential() / perSecond) < Seconds; messages++)
            _kernel.PostAt(new VirtualTime((long)(at * 1e9)), new Call(() => loop.Add(Duration.FromSeconds(Service), Done())));
        Run(3_000_000);
        double expected = (1 - (perSecond * Service)) / (1 + (perSecond * SetUp));
        Assert.InRange(Counts(loop)["wakeUp"] / messages, 0.95 * expected, 1.05 * expected);
    }

    [Fact]
    public void A_loop_uses_one_core_however_many_there_are()
    {
        NodeLoop loop = Loop(NodeCosts.None);
        At(1, () => Enumerable.Range(0, 100).ToList().ForEach(_ => loop.Add(new Duration(100 * Us), Done())));
        Run(20_000);
        Assert.Equal(10_001, _done.Max());
    }

    [Fact]
    public void A_short_message_waits_at_most_three_quanta_for_a_long_one()
    {
        NodeLoop loop = Loop(NodeCosts.None);
        At(1, () => loop.Add(new Duration(50_000 * Us), Done()));
        At(10, () => loop.Add(new Duration(10 * Us), Done()));
        Run(60_000);
        Assert.InRange(_done[0], 10, 3_020);
        Assert.Equal(50_011, _done[1]);
    }

    [Fact]
    public void Code_is_colder_after_a_longer_sleep_and_another_loop_of_the_process_warms_it()
    {
        NodeLoop first = Loop(NodeCosts.None), second = Loop(NodeCosts.None, node: 1);
        At(90_000, () => first.Charge(0));
        At(100_000, () => second.Charge(0));
        Run(200_000);
        Assert.Equal(0.9, Counts(first)["coldWakeUp"], 1e-9);
        Assert.Equal(0.5, Counts(second)["coldWakeUp"], 1e-9);
    }

    [Fact]
    public void Nothing_from_before_a_crash_completes()
    {
        NodeLoop loop = Loop(NodeCosts.None.With(NodeCost.WakeUpLatency, 50 * Us));
        At(1, () => loop.Add(new Duration(10 * Us), Done()));
        At(20, loop.Clear);
        At(30, () => loop.Add(new Duration(10 * Us), Done()));
        Run(1_000);
        Assert.Equal([90], _done);
    }

    [Fact]
    public void Writes_that_arrive_during_a_sync_share_the_next_one_and_its_CPU_time()
    {
        NodeLoop loop = Loop(NodeCosts.None.With(NodeCost.SyncCpu, 100 * Us).With(NodeCost.WritePerByte, 10));
        var groups = new List<long>();
        var writer = new WriterThread(_kernel, _cores, 0, loop, (bytes, completion, argument) =>
        {
            groups.Add(bytes);
            _kernel.PostAfter(new Duration(500 * Us), completion, argument);
        });
        foreach (long at in new[] { 10, 200, 300, 400 })
            At(at, () => writer.Write(1_000, Done()));
        Run(5_000);
        Assert.Equal([1_000, 3_000], groups);
        Assert.Equal([620, 1_250, 1_250, 1_250], _done);
        Assert.Equal(240 * Us, _cores.BusyTime().Nanoseconds);
    }

    [Fact]
    public void A_collection_stops_all_nodes_of_the_process_and_uses_one_core()
    {
        NodeLoop other = Loop(NodeCosts.None, node: 1);
        At(10, () => _cores.PauseFor(0, new Duration(3_000 * Us), new Call(() => _cores.Resume(0)), 0));
        At(20, () => other.Add(new Duration(10 * Us), Done()));
        Run(5_000);
        Assert.Equal([3_020], _done);
        Assert.Equal(3_000 * Us, _cores.BusyTime(0).Nanoseconds);
    }

    private static IReadOnlyDictionary<string, double> Counts(NodeLoop loop) => loop.Meter.Read(Duration.Zero).OnLoop;

    private NodeLoop Loop(NodeCosts costs, int node = 0) =>
        new(_kernel, _cores, node, new Duration(1_000 * Us), new WorkMeter(costs), _code);

    private Call Done() => new(() => _done.Add(_kernel.Now.Nanoseconds / Us));

    private void At(long us, Action action) => _kernel.PostAt(new VirtualTime(us * Us), new Call(action));

    private void Run(long us) => _kernel.RunUntil(new VirtualTime(us * Us));

    private sealed class Call(Action action) : IKernelEvent
    {
        public void Fire(long argument) => action();
    }
}
