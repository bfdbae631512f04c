using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The parts of a state store that grow with its container. Real nodes, simulations and the ceilings all use them. Pure.</summary>
/// <param name="MergeThreads">The threads that merge for the stores of one process; at least 1.</param>
/// <param name="FlushThreads">The threads that flush for them; at least 1. A store flushes one buffer at a time.</param>
/// <param name="OpenFiles">The table files that each store may keep open; at least <see cref="OpenFilesMin"/>.</param>
/// <param name="RecordCacheShare">The share of the cache that holds recently written records, from 0 to 1. The rest holds blocks.</param>
public sealed record StoreScale(int MergeThreads, int FlushThreads, int OpenFiles, double RecordCacheShare)
{
    /// <summary>The most threads for merging that a scenario may state.</summary>
    public const int MergeThreadsMax = 64;

    /// <summary>A store keeps so many files open however little memory it has.</summary>
    public const int OpenFilesMin = 512;

    /// <summary>Written records may fill this share of their cache. The rest is for its index.</summary>
    public const double RecordCacheFill = 0.75;

    /// <summary>A process merges on one thread for so many of its cores, and for so many bytes of its memory.</summary>
    private const int CoresPerThread = 2, BytesPerThread = 256_000_000;

    private const int UsualThreadsMax = 16;

    /// <summary>Open files may take one part in so many of a node's memory.</summary>
    private const int MemoryParts = 16;

    /// <summary>Guess: the memory of an open file outside the cache. LevelDB holds the file's whole index and filter there.</summary>
    private const int RocksFileBytes = 4_000, LevelFileBytes = 16_000;

    /// <summary>LevelDB takes no higher limit.</summary>
    private const int OpenFilesMax = 50_000;

    /// <summary>The size of LevelDB's table files.</summary>
    private const int LevelTableBytes = 2 << 20;

    /// <summary>Blocks keep the rest of the cache, for filters, indexes and the records that are not written.</summary>
    private const double RecordCacheShareMax = 0.75;

    /// <summary>The scale of each store in a container.</summary>
    public static StoreScale Of(ExperimentDefinition experiment, Container container)
    {
        int threads = MergeThreadsOf(experiment.Storage, container);
        long files = container.Memory.Bytes / container.Nodes.Count / MemoryParts / OpenFileBytes(experiment.Storage);
        return new StoreScale(threads, Math.Min(threads, container.Nodes.Count / container.Processes),
            (int)Math.Clamp(files, OpenFilesMin, OpenFilesMax), RecordCacheShareOf(experiment, container));
    }

    /// <summary>The memory that an open file takes outside the cache, bytes.</summary>
    public static int OpenFileBytes(StorageSettings storage) => storage.Engine == StateEngine.LevelDb ? LevelFileBytes : RocksFileBytes;

    /// <summary>The size of a table file before compression, bytes. Merges write larger files into the lower levels, but a set-up or a
    /// snapshot fills the whole store with files of this size.</summary>
    public static double TableBytes(ExperimentDefinition experiment, Container container) =>
        experiment.Storage.Engine == StateEngine.LevelDb ? LevelTableBytes
            : Math.Max(LeveledTree.BufferMin.Bytes, (double)experiment.Storage.FlushSize(container).Bytes * ShareOfProcess(container));

    /// <summary>The most table files that the state of a scenario has on one node of a container.</summary>
    public static double TablesOf(ExperimentDefinition experiment, Container container) => container.Role == NodeRole.Slim ? 0
        : ((experiment.Storage.IsOnDisk ? experiment.Storage.DataSize.Bytes : 0) + (RecordLoad.Of(experiment)?.StoredBytes ?? 0))
            / TableBytes(experiment, container);

    private static double ShareOfProcess(Container container) => (double)container.Processes / container.Nodes.Count;

    /// <summary>LevelDB cannot merge on several threads, and the state of a slim node is tiny.</summary>
    private static int MergeThreadsOf(StorageSettings storage, Container container)
    {
        if (storage.Engine != StateEngine.RocksDb || container.Role == NodeRole.Slim)
            return 1;
        long ofContainer = Math.Min(container.WholeCores / CoresPerThread, container.Memory.Bytes / BytesPerThread);
        return storage.MergeThreads ?? (int)Math.Clamp(ofContainer / container.Processes, 1, UsualThreadsMax);
    }

    /// <summary>Written records get the share of the lookups that change a record, of what filters and indexes leave.</summary>
    private static double RecordCacheShareOf(ExperimentDefinition experiment, Container container)
    {
        if (container.Role == NodeRole.Slim || RecordLoad.Of(experiment) is not { Changes: > 0 } load)
            return 0;
        double accounts = experiment.Storage.IsOnDisk
            ? experiment.Costs.StoreReadsPerTransaction * experiment.Workload.AccountsInTransfers.Named : 0;
        double cache = Math.Max(1, container.CacheIn(experiment.Storage).Bytes * ShareOfProcess(container));
        double indexes = RowCache.IndexBytes(new CachedRows(load.StoredBytes, load.RowBytes, 0), experiment.Storage.BloomFilterBits);
        double left = Math.Clamp(1 - (indexes / RowCache.HeldForIndices / cache), 0, RecordCacheShareMax);
        return left * load.Changes / (load.Named + accounts);
    }
}
