using Aurigraph.Measurement;
using Aurigraph.Simulation.Memory;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Recording;

/// <summary>Records each second what the containers of a simulated world used. Reads counters only, so it never changes the run.</summary>
internal sealed class HardwareReader
{
    private readonly SimulatedWorld _world;
    private readonly ResourceRecorder _resources;
    private readonly long[] _refusals;
    private readonly long[] _peaks;
    private UsageSnapshot _last;

    public HardwareReader(SimulatedWorld world)
    {
        _world = world;
        _resources = new ResourceRecorder(world.Recorder, world.Experiment.Deployment.Containers);
        _refusals = new long[world.Containers.Count];
        _peaks = new long[world.Containers.Count];
        _last = UsageSnapshot.Of(world);
    }

    /// <summary>Records the time since the last reading.</summary>
    public void Read()
    {
        var now = UsageSnapshot.Of(_world);
        _resources.Add(now.At, (container, row) => Complete(container, row, now));
        _last = now;
    }

    /// <summary>Returns all rows, including one for the time since the last reading.</summary>
    public IReadOnlyList<ResourceSeries> Series()
    {
        Read();
        return _resources.Series();
    }

    private ResourceRow Complete(int index, ResourceRow row, UsageSnapshot now)
    {
        SimulatedContainer container = _world.Containers[index];
        (Cores.CoreUsage cores, Network.LaneUsage egress, Network.LaneUsage ingress, Disk.DiskUsage disk) = _last.Containers[index];
        long refused = container.Memory.Refusals - _refusals[index];
        _refusals[index] += refused;
        return row with
        {
            Cpu = now.Containers[index].Cores.UtilisationSince(cores),
            CpuQueue = now.Containers[index].Cores.MeanWaitingSince(cores),
            Disk = now.Containers[index].Disk.UtilisationSince(disk),
            DiskQueue = now.Containers[index].Disk.MeanWaitingSince(disk),
            Egress = now.Containers[index].Egress.UtilisationSince(egress),
            Ingress = now.Containers[index].Ingress.UtilisationSince(ingress),
            EgressBytesPerSecond = now.Containers[index].Egress.BytesPerSecondSince(egress),
            IngressBytesPerSecond = now.Containers[index].Ingress.BytesPerSecondSince(ingress),
            Apply = Apply(container, now),
            Memory = Held(container.Memory, ref _peaks[index]),
            MemoryRefusals = refused,
        };
    }

    /// <summary>The peak if it is new, otherwise what is held now. Its time does not tell: it may be that of the last reading.</summary>
    private static MemoryByAccount Held(ContainerMemory memory, ref long lastPeak)
    {
        MemoryByAccount peak = memory.Peak.Split;
        bool isNew = peak.Total > lastPeak;
        lastPeak = peak.Total;
        return isNew ? peak : memory.Held;
    }

    /// <summary>The share of the time in which the busiest validator of a container applied entries.</summary>
    private double? Apply(SimulatedContainer container, UsageSnapshot now)
    {
        if (container.Definition.Role != NodeRole.Validator)
            return null;
        long busiest = 0;
        for (int i = 0; i < _world.Nodes.Count && _world.Nodes[i].Id.Role == NodeRole.Validator; i++)
        {
            if (_world.Nodes[i].Container == container)
                busiest = Math.Max(busiest, (now.Nodes[i].Apply - _last.Nodes[i].Apply).Nanoseconds);
        }
        return busiest / (double)Math.Max(1, (now.At - _last.At).Nanoseconds);
    }
}
