using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Draws containers and hosts. Memory and disks are often the smallest that the program says are enough, so a node that runs out
/// of either has a bug.</summary>
internal sealed class DrawnDeployment
{
    /// <summary>The smallest memory of a plan, and its step.</summary>
    private const long MemoryStepBytes = 256_000_000;

    /// <summary>What is set aside before the first transaction may take this share of the memory, as in a plan.</summary>
    private const double FixedShare = 0.75;

    /// <summary>The largest size that a scenario may state.</summary>
    private const long HostMemoryBytesMax = 1_000_000_000_000;

    private readonly Swarm _swarm;
    private readonly Outline _outline;
    private readonly OrderedDictionary<NodeRole, Swarm> _entries = [];

    /// <summary>Draws an entry of <c>deployment.containers</c> for each role. Call <see cref="Fit"/> once all settings are drawn.</summary>
    public DrawnDeployment(Swarm swarm, Outline outline)
    {
        (_swarm, _outline) = (swarm, outline);
        Add(NodeRole.Validator, "validator", outline.Validators);
        Add(NodeRole.Business, "business", outline.Business);
        if (outline.Slim.Nodes > 0)
            Add(NodeRole.Slim, "slim", outline.Slim);
        swarm.Keys.Set("deployment.containers", _entries.Values.Select(e => e.Keys).ToList());
        swarm.Sometimes("deployment.onMemoryLimit", "reject");
        // Each real process takes a second of CPU time to start.
        if (!outline.IsLive)
            swarm.Sometimes("deployment.process", "node");
    }

    /// <summary>Raises the memory to what the settings need, and draws the disks and hosts.</summary>
    /// <param name="experiment">The scenario as drawn so far.</param>
    public void Fit(ExperimentDefinition experiment)
    {
        // Validators come last, because they hold the windows of all others.
        foreach ((NodeRole role, Swarm entry) in _entries.Reverse())
        {
            while (!HasEnoughMemory(experiment, ContainerOf(experiment, role)))
                experiment = WithMoreMemory(experiment, role);
            entry.Keys.Set("memory", ProcessBudget.Text(ContainerOf(experiment, role).Memory));
        }
        if (_outline.IsLive)
            return;
        foreach ((NodeRole role, Swarm entry) in _entries)
            entry.Sometimes("disk.size", ProcessBudget.Text(DiskNeeded(experiment, ContainerOf(experiment, role))));
        DrawnArchiveOutage.FitDisk(_entries[NodeRole.Validator], _outline, experiment, ContainerOf(experiment, NodeRole.Validator));
        if (_swarm.Chance("hosts", 0.15) && _entries.Keys.All(role => FitsOneHost(experiment, role)))
            _swarm.Keys.Set("deployment.hosts", _entries.Keys.Select(role => HostOf(experiment, role)).ToList());
    }

    private void Add(NodeRole role, string name, Placement placement)
    {
        Swarm entry = _swarm.Item(name);
        _entries.Add(role, entry);
        entry.Always("role", name);
        entry.Always("count", placement.Containers);
        entry.Always("nodes", placement.NodesEach);
        // Heartbeats alone would use up half a core that several validators share. Its quota would then stop them for as long as the
        // shortest election timeout, and no leader could last.
        double fraction = _outline.IsFullSize ? 2.5 : 0.5 * (role == NodeRole.Validator ? placement.NodesEach : 1);
        if (_outline.IsLive)
            entry.Always("cores", 1, 2);
        else
            entry.Always("cores", 1, 2, 2, 2, 2, 4, 4, 49, 128, fraction);
        entry.Always("memory", "256MB", "256MB", "512MB", "1024MB", _outline.IsLive ? "512MB" : "16GB");
        if (role == NodeRole.Slim && !_outline.Has(Feature.Retention))
            entry.Sometimes("follow", "headers", "headers", "none");
        entry.Sometimes("storage.cache", "8MB", "64MB");
        entry.Sometimes("storage.writeBuffer", "1MB", "32MB");
        entry.Sometimes("storage.writeBuffers", 1, 3);
        entry.Sometimes("node.threads", 2, 64);
    }

    private static bool FitsOneHost(ExperimentDefinition experiment, NodeRole role) =>
        experiment.Deployment.Containers.Where(c => c.Role == role).Sum(c => c.Memory.Bytes) <= HostMemoryBytesMax;

    /// <summary>One host for all containers of a role.</summary>
    private KeyTree HostOf(ExperimentDefinition experiment, NodeRole role)
    {
        Container container = ContainerOf(experiment, role);
        long count = experiment.Deployment.Containers.Count(c => c.Role == role);
        Swarm host = _swarm.Item($"host of {role}");
        _entries[role].Always("host", host.Always("id", $"host-{(int)role}"));
        _entries[role].Sometimes("cpuLimit", "quota");
        _swarm.Sometimes("deployment.quotaPeriod", "10ms");
        host.Always("cores", 2 * (int)Math.Ceiling(Math.Min(128, container.Cores * count) / 2));
        host.Always("memory", ProcessBudget.Text(container.Memory * count));
        host.Sometimes("smtYield", 0.6);
        host.Sometimes("nic", "1Gbps", "100Gbps");
        host.Sometimes("disk.bandwidth", "500MB/s", "8GB/s");
        host.Sometimes("disk.syncLatency", "100us", "2ms");
        host.Sometimes("disk.readIops", "60K/s", "1M/s");
        host.Sometimes("disk.readLatency", "40us", "100us");
        host.Sometimes("disk.queueDepth", 32, 80);
        host.Sometimes("disk.size", ProcessBudget.Text(DiskNeeded(experiment, container) * count));
        return host.Keys;
    }

    private static bool HasEnoughMemory(ExperimentDefinition experiment, Container container)
    {
        // Nodes derive their windows from their memory, and cut their mempools to it. Only what a scenario states needs room.
        // The committed stream takes half of what a stated mempool leaves, and final batches may still wait for a validator.
        long stated = 0;
        if (container.Role == experiment.Workload.SubmitTo && !experiment.ModelsProcessMemory)
            stated += 3 * experiment.Mempool.MaxBytes.Bytes;
        if (container.Role == NodeRole.Validator && experiment.Batching.Window is { } window)
            stated += 2 * window.Bytes * experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Count();
        return container.FixedMemory.Bytes <= FixedShare * container.Memory.Bytes
            && container.FixedMemory.Bytes + (stated * container.Nodes.Count) <= container.Memory.Bytes
            && ProcessBudget.Shortage(experiment, container) is null;
    }

    private static ExperimentDefinition WithMoreMemory(ExperimentDefinition experiment, NodeRole role)
    {
        long memory = ContainerOf(experiment, role).Memory.Bytes;
        var larger = new ByteCount(memory + (MemoryStepBytes * Math.Max(1, memory / MemoryStepBytes / 4)));
        Container[] containers = [.. experiment.Deployment.Containers.Select(c => c.Role == role ? c with { Memory = larger } : c)];
        return experiment with { Deployment = experiment.Deployment with { Containers = containers } };
    }

    /// <summary>Room for the state and a snapshot of it, and for all that clients may submit.</summary>
    private ByteCount DiskNeeded(ExperimentDefinition experiment, Container container)
    {
        const double ChanceFactor = 2, NewRecordBytesMax = 20_000;
        int attempts = 1 + (experiment.Workload.Retry?.Max ?? 0);
        double transactions = ChanceFactor * attempts * _outline.Rate * experiment.LoadTime.Seconds;
        double submitted = transactions * experiment.TransactionBytes;
        double log = DiskFootprint.Segments(0, container.Role == NodeRole.Validator ? submitted : 0);
        double archive = DiskFootprint.Archives(container) ? DiskFootprint.Segments(0, submitted) : 0;
        double records = _outline.NeedsDatabase ? transactions * NewRecordBytesMax : 0;
        double state = DiskFootprint.State(experiment, container, existing: 1) + records;
        return new ByteCount((long)(log + archive + DiskFootprint.SegmentBytes + (2 * state)) * container.Nodes.Count);
    }

    private static Container ContainerOf(ExperimentDefinition experiment, NodeRole role) =>
        experiment.Deployment.Containers.First(c => c.Role == role);
}
