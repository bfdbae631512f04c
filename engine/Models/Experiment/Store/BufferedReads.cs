using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The reads of a store that goes through the page cache, as LevelDB does. RocksDB reads directly from the disk.
/// <para>Model. The memory that a container's processes leave free holds pages of its nodes' states, in equal parts. LevelDB maps its files
/// into memory, so for a page that is missing, Linux reads a whole <see cref="StorageSettings.ReadAhead"/> around it. Filters and indexes
/// are always in memory.</para>
/// <para>Not modelled: the memory of queues under overload, the pages of logs and of the program, and the compactions that LevelDB starts
/// because of lookups.</para></summary>
/// <param name="Share">The share of a node's state that is in memory, from 0 to 1.</param>
/// <param name="MissBytes">What a lookup reads if its page is missing.</param>
internal sealed record BufferedReads(double Share, double MissBytes)
{
    /// <summary>Linux's default for <c>read_ahead_kb</c>.</summary>
    private static readonly ByteCount UsualReadAhead = new(128 * 1024);

    /// <summary>The reads of each node in a container; null if its store reads directly.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="container">The container.</param>
    /// <param name="stateBytes">The size of a node's state on disk.</param>
    public static BufferedReads? Of(ExperimentDefinition experiment, Container container, double stateBytes)
    {
        StorageSettings storage = experiment.Storage;
        if (storage.Engine != StateEngine.LevelDb)
            return null;
        double share = Math.Clamp(FreeBytes(experiment, container) / container.Nodes.Count / Math.Max(1, stateBytes), 0, 1);
        return new BufferedReads(share, Math.Max(StoreModel.BlockBytes, (storage.ReadAhead ?? UsualReadAhead).Bytes));
    }

    /// <summary>The store's own cache counts as free, because it holds blocks of the same state.</summary>
    private static double FreeBytes(ExperimentDefinition experiment, Container container)
    {
        NodeCosts costs = experiment.Costs.Node;
        double runtime = experiment.ModelsProcessMemory
            ? (container.Processes * costs.Of(NodeCost.MemoryPerProcess)) + (container.Nodes.Count * costs.Of(NodeCost.MemoryPerNode))
            : container.Processes * (container.RuntimeBase + (container.ThreadStack * container.Threads)).Bytes;
        ByteCount balances = container.StateCache - container.CacheIn(experiment.Storage);
        double stores = container.Processes * (balances + (container.WriteBuffer * container.WriteBuffers)).Bytes;
        return (container.Memory.Bytes * BackedShare(experiment.Deployment, container)) - runtime - stores;
    }

    /// <summary>The limits of a host's containers may add up to more memory than it has.</summary>
    private static double BackedShare(Deployment deployment, Container container)
    {
        if (deployment.HostOf(container) is not { } host)
            return 1;
        bool IsHere(string? id) => string.Equals(id, host.Id, StringComparison.Ordinal);
        double available = host.Memory.Bytes - deployment.Infrastructure.Where(service => IsHere(service.Host)).Sum(s => s.Memory.Bytes);
        return Math.Min(1, available / deployment.Containers.Where(c => IsHere(c.Host)).Sum(c => c.Memory.Bytes));
    }
}
