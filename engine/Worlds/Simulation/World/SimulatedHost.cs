using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Memory;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>A simulated host: the cores, disk, memory and NIC that its containers share, without what infrastructure reserves.</summary>
internal sealed class SimulatedHost
{
    private readonly Kernel _kernel;
    private readonly Deployment _deployment;
    private readonly int _quotas;
    private int _disks;
    private int _quotasMade;

    public SimulatedHost(Kernel kernel, Host definition, ExperimentDefinition experiment, VirtualNetwork network)
    {
        _kernel = kernel;
        _deployment = experiment.Deployment;
        Definition = definition;
        _quotas = _deployment.Containers.Count(c => c.Host == definition.Id && c.HasQuota);
        Cores = new HostCores(HostCoresSettings.Of(definition, _deployment));
        int nodes = Math.Max(1, _deployment.OnDiskOf(definition.Id).Sum(c => c.Nodes.Count));
        Disk = new VirtualDisk(kernel, DiskSettings.Of(definition, nodes, experiment.Costs, experiment.Storage.Sync),
            new SeededGenerator(experiment.Seed).Derive($"syncs of {definition.Id}"));
        ByteCount reserved = new(_deployment.Infrastructure.Where(r => r.Host == definition.Id).Sum(r => r.Memory.Bytes));
        Memory = new HostMemory(definition.Memory - reserved);
        Network = network.AddHost(definition.Id, definition.Nic);
        Overhead = HostOverhead.Start(kernel, Cores, Disk, experiment.Costs);
    }

    /// <summary>The host's definition in the scenario.</summary>
    public Host Definition { get; }

    /// <summary>The host's hardware threads.</summary>
    public HostCores Cores { get; }

    /// <summary>The host's disk.</summary>
    public VirtualDisk Disk { get; }

    /// <summary>What the disk and the volumes take of the cores; null if the costs state nothing.</summary>
    public HostOverhead? Overhead { get; }

    /// <summary>The memory available to containers.</summary>
    public HostMemory Memory { get; }

    /// <summary>The host's NIC and local lane.</summary>
    public NetworkHost Network { get; }

    /// <summary>Creates the cores of a container. The quota periods of the containers are offset evenly, because on a real machine each
    /// period begins when its container first runs.</summary>
    public CorePool AddCores(Container container, CostTable costs)
    {
        double phase = container.HasQuota ? (double)_quotasMade++ / _quotas : 0;
        return new CorePool(_kernel, CorePoolSettings.Of(container, costs, Cores.Threads, _deployment.QuotaPeriod, phase), Cores);
    }

    /// <summary>Registers a container's nodes on the disk and returns the index of the first.</summary>
    public int AddToDisk(Container container)
    {
        int first = _disks;
        _disks += container.Nodes.Count;
        return first;
    }
}
