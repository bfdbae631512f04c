using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>The block cache of a node that starts cold, restarts, or has received a snapshot. Until it is full, a lookup reads every
/// block that none has read before.
/// <para>Blocks count as equally popular. With popular accounts, a real cache makes the same reads over a longer time.</para></summary>
/// <param name="stateBlocks">The blocks of the state.</param>
/// <param name="cacheBlocks">The blocks that the cache holds.</param>
internal sealed class CacheFill(double stateBlocks, double cacheBlocks)
{
    private double _filled;

    /// <summary>The empty cache of a node in a container; null if it has nothing to fill. LevelDB reads through the page cache, which
    /// outlasts a process, and has the pages that a new store has just written.</summary>
    public static CacheFill? Of(ExperimentDefinition experiment, Container container)
    {
        double state = experiment.Storage.DataSize.Bytes * experiment.Workload.Accounts.Existing;
        if (RecordLoad.Of(experiment) is { } records)
            state = records.StoredBytes + (experiment.Storage.IsOnDisk && experiment.Workload.AccountsInTransfers.Named > 0 ? state : 0);
        double cache = (double)container.CacheIn(experiment.Storage).Bytes * container.Processes / container.Nodes.Count;
        double block = Math.Max(StoreModel.BlockBytes, experiment.Storage.AccountSize);
        return experiment.Storage.Engine != StateEngine.LevelDb && state > 0 ? new CacheFill(state / block, cache / block) : null;
    }

    /// <summary>Returns how many blocks the next lookups add to the cache; 0 once it is full.</summary>
    public double Add(double lookups)
    {
        double unseen = (stateBlocks - _filled) * (1 - DeterministicMath.Exp(-lookups / stateBlocks));
        double added = Math.Min(unseen, cacheBlocks - _filled);
        _filled += added;
        return added;
    }
}
