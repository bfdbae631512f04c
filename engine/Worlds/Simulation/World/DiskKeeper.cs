using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>Counts the bytes on each disk whose size is stated. A node whose files cannot grow stops, as a real node does at the first
/// error of its disk; the other nodes on that disk go on until they need more. It reads counters at intervals, so writes cost no work
/// here.</summary>
internal sealed class DiskKeeper : IKernelEvent
{
    private static readonly Duration Interval = Duration.FromMilliseconds(100);

    private readonly Kernel _kernel;
    private readonly List<(NodeFiles Files, SizedDisk[] Disks)> _nodes = [];
    private readonly SizedDisk[] _disks;

    /// <summary>Begins to count, unless no disk has a size.</summary>
    public DiskKeeper(SimulatedWorld world)
    {
        _kernel = world.Kernel;
        _disks = [.. DiskFootprint.Disks(world.Experiment.Deployment).Where(d => d.Size is not null).Select(d => new SizedDisk(d))];
        ILookup<string, SizedDisk> ofContainer = _disks.SelectMany(d => d.Room.Containers.Select(c => (c.Id, Disk: d)))
            .ToLookup(pair => pair.Id, pair => pair.Disk, StringComparer.Ordinal);
        foreach (SimulatedNode node in world.Nodes.Where(n => ofContainer.Contains(n.Container.Definition.Id)))
            _nodes.Add((new NodeFiles(world, node), [.. ofContainer[node.Container.Definition.Id]]));
        if (_nodes.Count > 0)
            _kernel.Post(this);
    }

    /// <summary>The disks that a node found full, the earliest first.</summary>
    public IReadOnlyList<FullDisk> Full => [.. _disks.Select(d => d.Full).OfType<FullDisk>().OrderBy(f => f.Seconds)];

    /// <inheritdoc/>
    public void Fire(long argument)
    {
        foreach ((NodeFiles files, SizedDisk[] disks) in _nodes)
            Update(files, disks);
        foreach ((NodeFiles files, SizedDisk[] disks) in _nodes)
        {
            SizedDisk fullest = disks.MinBy(d => d.Size - d.Used)!;
            files.Node.Stores.SetRoom(fullest.Size, (long)(fullest.Size - fullest.Used));
        }
        _kernel.PostAfter(Interval, this);
    }

    private void Update(NodeFiles files, SizedDisk[] disks)
    {
        double growth = files.Needed() - files.Granted;
        if (growth == 0 || (growth > 0 && !files.Node.IsUp))
            return;
        foreach (SizedDisk disk in disks)
        {
            if (disk.Used + growth <= disk.Size)
                continue;
            disk.Full ??= new FullDisk(disk.Room.Owner, disk.Size, files.Node.Id, _kernel.Now.Seconds);
            files.Node.Crash();
            return;
        }
        files.Granted += growth;
        foreach (SizedDisk disk in disks)
            disk.Used += growth;
    }

    private sealed class SizedDisk(DiskRoom room)
    {
        public DiskRoom Room => room;

        public long Size => room.Size!.Value.Bytes;

        public double Used { get; set; }

        public FullDisk? Full { get; set; }
    }
}
