using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Memory;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>A simulated container: the cores, disk, memory and NIC that its nodes share. When it exceeds its memory limit in kill mode, it
/// dies with all its nodes.</summary>
internal sealed class SimulatedContainer : IKernelEvent
{
    private readonly int _firstOnDisk;
    private readonly ByteCount _availableMemory;
    private readonly bool _hasStatedBudget;
    private LogCache? _logCache;

    public SimulatedContainer(
        Kernel kernel, Container definition, ExperimentDefinition experiment, VirtualNetwork network, SimulatedHost? host,
        double quotaPhase, NetworkHost? onNetwork)
    {
        Definition = definition;
        Host = host;
        Cores = host?.AddCores(definition, experiment.Costs) ?? OwnCores(kernel, definition, experiment, quotaPhase);
        SimulatedHost? sharesDisk = definition.HasOwnDisk ? null : host;
        Disk = sharesDisk?.Disk ?? new VirtualDisk(kernel, DiskSettings.Of(definition, experiment.Costs, experiment.Storage.Sync),
            new SeededGenerator(experiment.Seed).Derive("syncs", definition.Nodes[0].Key));
        if (definition.Volume is not null)
            host?.Overhead?.Follow(Disk);
        Store = StoreModel.Of(experiment, definition);
        _firstOnDisk = sharesDisk?.AddToDisk(definition) ?? 0;
        _hasStatedBudget = !experiment.ModelsProcessMemory;
        ContainerMemorySettings memory = ContainerMemorySettings.Of(definition, experiment.Deployment.OnMemoryLimit) with
        {
            LoadLimit = _hasStatedBudget ? null : definition.Memory - definition.FixedMemory,
        };
        Memory = new ContainerMemory(kernel, memory, this, host?.Memory);
        if (experiment.Costs.Node.IsStated)
            (Loops, Runtimes) = CreateThreads(kernel, experiment);
        Network = network.AddContainer(definition.Id, Loops.Count > 0 ? new EventLoops(Cores, Loops) : Cores, onNetwork);
        _availableMemory = host is null ? definition.Memory : ByteCount.Min(definition.Memory, host.Memory.Unreserved);
        LacksMemory = definition.FixedMemory > definition.Memory || host?.Memory.TryReserve(definition.FixedMemory) == false;
        if (experiment.Pauses is { } pauses)
            Pause(kernel, pauses, new SeededGenerator(experiment.Seed).Derive("pauses", definition.Nodes[0].Key));
    }

    /// <summary>The host whose resources the container shares; null when it has its own.</summary>
    public SimulatedHost? Host { get; }

    /// <summary>The container's definition in the scenario.</summary>
    public Container Definition { get; }

    /// <summary>The container's cores. On a host, they compete for the host's hardware threads.</summary>
    public CorePool Cores { get; }

    /// <summary>The event loop of each node; empty if the cost table does not describe this project's node.</summary>
    public IReadOnlyList<NodeLoop> Loops { get; } = [];

    /// <summary>The runtime of each process; empty if <see cref="Loops"/> is.</summary>
    public IReadOnlyList<ProcessRuntime> Runtimes { get; } = [];

    /// <summary>The container's own disk or volume, or the disk of its host.</summary>
    public VirtualDisk Disk { get; }

    /// <summary>The cost model of the state store of each node.</summary>
    public StoreModel Store { get; }

    /// <summary>The container's memory.</summary>
    public ContainerMemory Memory { get; }

    /// <summary>The container's NIC and local lane.</summary>
    public NetworkContainer Network { get; }

    /// <summary>The container's nodes, in order.</summary>
    public List<SimulatedNode> Nodes { get; } = [];

    /// <summary>How often the container died because it exceeded its memory limit.</summary>
    public int MemoryKills { get; private set; }

    /// <summary>Whether the memory needed before the first transaction exceeds the limit, or what earlier containers left of the host's
    /// memory. Such a container never starts.</summary>
    public bool LacksMemory { get; }

    /// <summary>The memory needed before the first transaction and the memory available; null when it fits.</summary>
    public MemoryShortage? MemoryShortage =>
        LacksMemory ? new MemoryShortage(Definition.Id, Definition.FixedMemory.Bytes, _availableMemory.Bytes) : null;

    /// <summary>The index of a node among those that share the disk.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    public int OnDisk(int node) => _firstOnDisk + node;

    /// <summary>Creates the thread that reads the log of a node. All nodes of the container share one page cache.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    /// <param name="segmentBytes">The size of a segment; the same for all nodes.</param>
    /// <param name="costs">A guess: copying from the cache takes as long as copying from a socket.</param>
    /// <param name="sync">Whether the log is synced.</param>
    public LogReader NewLogReader(int node, long segmentBytes, CostTable costs, SyncMode sync)
    {
        _logCache ??= new LogCache(LogCache.BlockBytesFor(segmentBytes), () => Memory.CacheRoom);
        return new LogReader(Disk, OnDisk(node), _logCache, segmentBytes, costs.MessagePerByteNs) { CachesWrites = sync == SyncMode.None };
    }

    /// <summary>The container's memory at its peak. For a container that never started, the memory that it would have needed.</summary>
    public MemoryByAccount PeakMemory => LacksMemory ? FixedMemory(1) : Memory.Peak.Split;

    /// <summary>A node's memory at its peak, including its share of the process.</summary>
    public MemoryByAccount PeakMemoryOf(int node) => LacksMemory ? FixedMemory(Nodes.Count) : Memory.PeakOf(node).Split;

    /// <summary>Allocates the budget that the scenario states, if any. A container that does not fit is counted as killed.</summary>
    public void Start()
    {
        if (LacksMemory)
        {
            MemoryKills++;
            return;
        }
        for (int process = 0; _hasStatedBudget && process < Definition.Processes; process++)
            Memory.TryTakeFixed(process, Definition);
    }

    /// <summary>The memory limit was exceeded: kills all nodes.</summary>
    public void Fire(long argument)
    {
        MemoryKills++;
        foreach (SimulatedNode node in Nodes)
            node.Crash();
    }

    /// <summary>The cores of a container without a host. Machines of their own begin their quota periods independently, so the periods are
    /// offset evenly.</summary>
    private static CorePool OwnCores(Kernel kernel, Container definition, ExperimentDefinition experiment, double phase) =>
        new(kernel, CorePoolSettings.Of(definition, experiment.Costs, threads: null, experiment.Deployment.QuotaPeriod, phase));

    private (NodeLoop[] Loops, ProcessRuntime[] Runtimes) CreateThreads(Kernel kernel, ExperimentDefinition experiment)
    {
        SeededGenerator phases = new SeededGenerator(experiment.Seed).Derive("runtime", Definition.Nodes[0].Key);
        CostTable costs = experiment.Costs;
        ProcessCode[] code = [.. Enumerable.Range(0, Definition.Processes).Select(_ => new ProcessCode())];
        return (
            [.. Definition.Nodes.Select((_, i) => new NodeLoop(
                kernel, Cores, i, costs.Quantum, new WorkMeter(costs.Node, phases.Derive("cold code", i)), code[Cores.ProcessOf(i)]))],
            [.. code.Select((own, i) => new ProcessRuntime(kernel, Cores, i, own, experiment, phases.NextDouble())
            {
                Pools = new ProcessPools(Cores, Math.Min(Cores.Cores, Math.Min(Definition.WholeCores, Definition.Threads)), Store),
            })]);
    }

    private void Pause(Kernel kernel, RuntimePauses pauses, SeededGenerator generator)
    {
        for (int process = 0; process < Definition.Processes; process++)
            _ = new RuntimePauser(kernel, Cores, process, pauses, generator.Derive("process", process));
    }

    private MemoryByAccount FixedMemory(int parts)
    {
        long processes = Definition.Processes;
        return new MemoryByAccount(
            0,
            0,
            0,
            Definition.StateCache.Bytes * processes / parts,
            (Definition.WriteBuffer * Definition.WriteBuffers).Bytes * processes / parts,
            0,
            (Definition.RuntimeBase + Definition.ThreadStack * Definition.Threads).Bytes * processes / parts);
    }
}
