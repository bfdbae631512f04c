using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Profiling;

/// <summary>Remembers when the resources of validators and admitting nodes were busy, so that any wait can be compared with them after the
/// run. It only reads counters, between events, so it changes no trace.</summary>
internal sealed class BusyHistory
{
    /// <summary>Bounds memory and time. A long run or a large network gets longer steps.</summary>
    private const int ReadingsMax = 500_000;

    private const int GaugesPerNodeMax = 17;

    /// <summary>Not a round number, so that the readings do not keep time with any timer.</summary>
    private static readonly Duration StepMin = new(9_713_000);

    private readonly SimulatedWorld _world;
    private readonly Duration _step;
    private readonly List<Gauge> _all = [];
    private readonly NodeMap<Gauge[]> _ofNodes = new();

    // By the part of the hardware, which several nodes may share.
    private readonly Dictionary<object, Gauge[]> _shared = [];

    public BusyHistory(SimulatedWorld world)
    {
        (_world, ExperimentDefinition experiment) = (world, world.Experiment);
        SimulatedNode[] nodes = [.. world.Nodes.Where(n => n.Id.Role == NodeRole.Validator || n.Id.Role == experiment.Workload.SubmitTo)];
        double looks = (double)ReadingsMax / (nodes.Length * GaugesPerNodeMax);
        _step = StepMin * Math.Max(experiment.Live.Slowdown, (experiment.LoadTime + experiment.Drain).Seconds / looks / StepMin.Seconds);
        NextLook = VirtualTime.Zero + _step;
        foreach (SimulatedNode node in nodes)
            _ofNodes.At(node.Id) = [.. OfHardware(node.Container), .. OfThreads(node)];
    }

    /// <summary>When <see cref="Look"/> is due.</summary>
    public VirtualTime NextLook { get; private set; }

    /// <summary>Reads all gauges.</summary>
    public void Look()
    {
        foreach (Gauge gauge in _all)
            gauge.Look();
        NextLook += _step;
    }

    /// <summary>The gauges of a node and of the hardware that it uses; empty for a node that no transaction waits for.</summary>
    public Gauge[] Of(NodeId node) => node.IsNone ? [] : _ofNodes[node] ?? [];

    private Gauge[] OfHardware(SimulatedContainer container)
    {
        Container definition = container.Definition;
        var own = ResourcePlace.OfContainer(definition.Id);
        ResourcePlace machine = definition.Host is { } host ? ResourcePlace.OfHost(host) : own;
        return
        [
            .. Once(container.Cores, () => OfCores(container.Cores, definition, own)),
            .. Once(container.Network.Host, () => OfNic(container.Network.Host, definition.NetworkHost is null ? machine : own)),
            .. Once(container.Disk, () => [OfDisk(container.Disk, definition.HasOwnDisk ? own : machine)]),
        ];
    }

    private Gauge[] Once(object hardware, Func<Gauge[]> make) =>
        _shared.TryGetValue(hardware, out Gauge[]? known) ? known : _shared[hardware] = make();

    /// <summary>A whole step counts if no core was to be had at its end. That includes cores that other containers have taken.</summary>
    private Gauge[] OfCores(CorePool cores, Container definition, ResourcePlace place)
    {
        Duration full = Duration.Zero;
        bool IsFull() => cores.Waiting > 0 || cores.Running >= definition.WholeCores;
        Gauge busy = Add(new(WaitCause.Cores, place), () => full += IsFull() ? _step : Duration.Zero);
        return definition.HasQuota ? [busy, Add(new(WaitCause.Quota, place), () => cores.ThrottledTime)] : [busy];
    }

    private Gauge[] OfNic(NetworkHost nic, ResourcePlace place) => nic.EgressLane.IsUnlimited ? []
        : [Add(new(WaitCause.Egress, place), () => nic.Egress.Busy), Add(new(WaitCause.Ingress, place), () => nic.Ingress.Busy)];

    private Gauge OfDisk(VirtualDisk disk, ResourcePlace place)
    {
        Gauge OfWork(int work) => Add(new(WaitCause.Disk, place, (WorkKind)work), () => disk.TimeOn((WorkKind)work));
        Gauge[] parts = [.. Enumerable.Range(0, (int)WorkKind.LogReads + 1).Select(OfWork)];
        return Add(new(WaitCause.Disk, place), () => new Duration(disk.BusyTime), parts);
    }

    private IEnumerable<Gauge> OfThreads(SimulatedNode node)
    {
        var place = ResourcePlace.OfNode(node.Id);
        yield return Add(new(WaitCause.Pause, place), () => node.Container.Cores.PausedTime(node.Index));
        yield return Add(new(WaitCause.Apply, place), () => node.ApplyTime);
        yield return Add(new(WaitCause.StoreStall, place), () => Blocked(_world.Recorder.Stalls));
        yield return Add(new(WaitCause.Window, place), () => Blocked(_world.Recorder.Windows));
        if (node.Threads is { Loop: var loop })
            yield return Add(new(WaitCause.EventLoop, place), () => loop.Work);

        Duration Blocked(SortedDictionary<NodeId, WindowClock> clocks) =>
            clocks.Count > 0 && clocks.TryGetValue(node.Id, out WindowClock? clock) ? clock.Total(_world.Kernel.Now) : Duration.Zero;
    }

    private Gauge Add(WaitReason reason, Func<Duration> read, params Gauge[] parts)
    {
        _all.Add(new Gauge(reason, _step.Milliseconds, read) { Parts = parts });
        return _all[^1];
    }
}
