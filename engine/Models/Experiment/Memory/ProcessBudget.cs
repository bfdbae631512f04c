using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Divides the memory limit of a live process among what its nodes need. Pure.
/// <para>The runtime comes first, then what the windows of the scenario may put in flight, then the stores at their stated sizes. The
/// rest is managed heap. Outcomes come first there. Mempools, logs and remembered submissions get shares of what is left, and leave room
/// for the garbage collector.</para>
/// <para>The constants are rounded up from what nodes use on Linux x86-64.</para></summary>
public sealed record ProcessBudget
{
    // Outside the managed heap: the runtime, compiled code and the pages of the program that are in use; stacks; kernel memory.
    private const long RuntimeBytes = 64_000_000;
    private const long NodeBytes = 2_000_000;
    private const long PeerBytes = 24_000;

    // What an open store allocates beside its cache and write buffers, and the least that it works with.
    private const long StoreBytes = 2_000_000;
    internal const long MergeBytes = 8_000_000;
    private const long CacheBytesMin = 1_000_000;
    private const long WriteBufferBytesMin = 256_000;

    /// <summary>A store without accounts and records takes only the rest of the ledger's state, such as contracts of 1 MB.</summary>
    private const long WriteBufferBytesWithoutAccounts = 4_000_000;

    /// <summary>While it is written, a checkpoint exists about four times: in a batch, in the store's log and in a write buffer. That
    /// may take this part of the limit. A checkpoint has at most half of a node's <see cref="StateBuffer"/>.</summary>
    private const int CheckpointsPerLimit = 32;

    /// <summary>Bytes that the native allocator holds per byte of cache or write buffer.</summary>
    private const double AllocatorFactor = 1.1;

    /// <summary>An array of the pool of bodies is at most so many times as large as its content.</summary>
    private const double PoolFactor = 1.5;

    private const long RecentBodiesMax = 256_000_000;

    // The managed heap without load, including the room for new objects.
    private const long HeapBytes = 28_000_000;
    private const long NodeHeapBytes = 2_500_000;

    /// <summary>Heap that an entry of a validator's log takes.</summary>
    internal const long LogEntryBytes = 450;

    /// <summary>Room for a validator's log that goes before the stores. With a shorter log, every brief outage would need a
    /// snapshot.</summary>
    private const long LogBytes = 4_000_000;

    /// <summary>While a node lags, a log grows to this multiple of <c>consensus.retainedEntries</c>.</summary>
    private const double RetainedWithLaggards = 4.25;

    private const int LogEntriesMin = 1_500;
    private const long BatchBytesMin = 64_000;
    private const int SubmissionsMin = 1_000;

    /// <summary>Large transactions lower <see cref="SubmissionsMin"/> to what fits into this size, but not below one.</summary>
    private const long SubmissionsMinBytes = 5_000_000;

    /// <summary>Objects that belong to a transaction which was submitted alone.</summary>
    private const long SubmissionBytes = 320;

    /// <summary>Most transactions whose status a node remembers for HTTP clients.</summary>
    private const int RememberedMax = 100_000;

    /// <summary>A few streams fit into the heap of a process without load.</summary>
    private const long CallBytesMin = 2_000_000;

    /// <summary>The connections of a few hundred clients fit into the heap of a process without load.</summary>
    private const long ConnectionBytes = 8_000_000;

    /// <summary>A node gets this much for connections however many nodes share its process. The largest record fits twice.</summary>
    private const long ConnectionBytesMin = 4_000_000;

    /// <summary>The calls of clients may borrow one part in this many of the room of <see cref="OpenTransactions"/>, and their connections
    /// another.</summary>
    public const int RoomPerCalls = 3;

    /// <summary>How long a node keeps a status after its transaction has settled, even beyond <see cref="RememberedSubmissions"/>. Such
    /// statuses use the room of <see cref="OpenTransactions"/>, and give way to those.</summary>
    public static Duration StatusRetention { get; } = Duration.FromSeconds(5);

    /// <summary>Most statuses that an admitting node holds, those of open transactions included.</summary>
    public long StatusesMax => RememberedSubmissions + OpenTransactions;

    /// <summary>The memory limit.</summary>
    public required ByteCount Limit { get; init; }

    /// <summary>The smallest limit with which the nodes can run. If it is above <see cref="Limit"/>, the other values mean
    /// nothing.</summary>
    public required ByteCount Least { get; init; }

    /// <summary>What the process needs with the stated caches and write buffers, before mempools and logs grow.</summary>
    public required ByteCount Usual { get; init; }

    /// <summary>Limit of the managed heap. It includes the part of <see cref="Cache"/> that holds written records.</summary>
    public required ByteCount Heap { get; init; }

    /// <summary>The part of <see cref="Heap"/> that bodies, mempools, logs and their garbage may fill.</summary>
    public required ByteCount HeapForLoad { get; init; }

    /// <summary>Size of the caches of all its stores.</summary>
    public required ByteCount Cache { get; init; }

    /// <summary>The part of the stated caches and write buffers that fits, in (0, 1].</summary>
    public required double StoreShare { get; init; }

    /// <summary>Most bytes of changed state that a node lets wait for its disk.</summary>
    public required ByteCount StateBuffer { get; init; }

    /// <summary>Most transactions that an admitting node holds from submission until they are final.</summary>
    public required long OpenTransactions { get; init; }

    /// <summary>Transactions whose status an admitting node remembers for HTTP clients, at most 100,000.</summary>
    public required int RememberedSubmissions { get; init; }

    /// <summary>Transfers whose outcome an admitting node remembers: see <see cref="OutcomeMemory"/>. 0 if no node of the process sets
    /// memory aside for that.</summary>
    public required int KeptOutcomes { get; init; }

    /// <summary>The most that the gRPC streams of an admitting node hold, with their buffers and waiting results. While they do, it
    /// has fewer <see cref="OpenTransactions"/>.</summary>
    public required ByteCount Calls { get; init; }

    /// <summary>What each node sets aside for the HTTP and gRPC connections of clients, with their requests and replies.</summary>
    public required ByteCount Connections { get; init; }

    /// <summary>What those connections may hold beyond that. An admitting node then has fewer <see cref="OpenTransactions"/>. Another node
    /// lends only what its log can never fill.</summary>
    public required ByteCount LentToConnections { get; init; }

    /// <summary>Entries that a validator keeps behind its checkpoint: at most <c>consensus.retainedEntries</c>.</summary>
    public required int RetainedEntries { get; init; }

    /// <summary>Most entries that the log of a validator keeps for lagging nodes; above <see cref="RetainedEntries"/>.</summary>
    public required int LogEntries { get; init; }

    /// <summary>Bytes of bodies up to which a validator keeps applied ones for nodes that lag, at most 256 MB. That is the room of the
    /// origins' windows, which are rarely full, and a part of what its log can never fill. Recent bodies give way only to open batches,
    /// so they must leave the room for all that the validator may send.</summary>
    public required ByteCount RecentBodies { get; init; }

    /// <summary>Largest size of a batch: at most <c>batching.maxBytes</c>. A window always lets one batch pass, and a validator holds
    /// it while it arrives, before its memory is counted. So it must be small beside what validators have left for each origin.</summary>
    public static ByteCount BatchBytes(ExperimentDefinition experiment)
    {
        int origins = Math.Max(1, experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Count());
        long share = experiment.Deployment.Containers.Where(c => c.Role == NodeRole.Validator).Min(LoadWindows.SparePerNode) / origins;
        return ByteCount.Min(experiment.Batching.MaxBytes, new ByteCount(Math.Max(BatchBytesMin, share / 8)));
    }

    /// <summary>Most bytes of changed state that a node of a container lets wait for its disk: its share of the write buffers. With
    /// <see cref="ExperimentDefinition.ModelsProcessMemory"/>, it is at most <see cref="StateBuffer"/>.</summary>
    public static ByteCount StateBufferOf(ExperimentDefinition experiment, Container container)
    {
        long stated = WriteBuffersPerNode(container);
        return new ByteCount(!experiment.ModelsProcessMemory || experiment.Storage.Engine == StateEngine.Memory ? stated
            : Math.Min(stated, Waiting(MemoryPerNode(container) / CheckpointsPerLimit, 1)));
    }

    /// <summary>The size of a write buffer that a process of a container has use for: at most the stated one. What whole checkpoints
    /// leave unused goes to mempools and logs.</summary>
    public static ByteCount WriteBufferOf(ExperimentDefinition experiment, Container container)
    {
        if (WholeCheckpoint.Of(experiment, container) is null || experiment.RecordLimits().HasRecords)
            return container.WriteBuffer;
        int nodes = container.Nodes.Count / container.Processes;
        return ByteCount.Min(container.WriteBuffer, new ByteCount(nodes * WriteBufferBytesWithoutAccounts));
    }

    /// <summary>What a process sets aside for its runtime, its nodes and their stores, without caches and write buffers. It takes the
    /// place of a stated <see cref="Container.RuntimeBase"/>, and does not depend on the machine, so that all nodes derive the same
    /// windows from it.</summary>
    /// <param name="role">The role of its nodes.</param>
    /// <param name="nodes">The number of its nodes.</param>
    public static ByteCount Reserve(NodeRole role, int nodes) => new(RuntimeBytes + HeapBytes + MergeBytes
        + (nodes * (NodeBytes + NodeHeapBytes + StoreBytes + (role == NodeRole.Validator ? LogBytes : 0))));

    /// <summary>The nodes of each process of a container.</summary>
    public static IEnumerable<IReadOnlyList<NodeId>> ProcessesOf(Container container) =>
        container.Processes == 1 ? [container.Nodes] : container.Nodes.Select(n => (IReadOnlyList<NodeId>)[n]);

    /// <summary>Says why the processes of a container cannot run within its memory limit, with figures and a remedy; null if they
    /// can.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="container">One of its containers.</param>
    public static string? Shortage(ExperimentDefinition experiment, Container container)
    {
        // A larger limit also widens the windows, so the size that suffices is found step by step.
        ByteCount needed = container.Memory;
        while (Math.Max(container.FixedMemory.Bytes, LeastWith(experiment, container, needed).Bytes) is var least && least > needed.Bytes)
            needed = new ByteCount(((least / 1_000_000) + 1) * 1_000_000);
        if (needed == container.Memory)
            return null;
        string alternative = container.FixedMemory > container.Memory ? ", or a smaller cache and write buffers"
            : container.Nodes.Count > 1 ? ", or fewer nodes" : "";
        return $"{container.Id} needs at least {Text(needed)} to run live, but its limit is {Text(container.Memory)}; "
            + $"give it more `memory`{alternative}";
    }

    /// <summary>Returns the budget of a process.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="nodes">The nodes of the process, at least one. They may belong to several containers, whose limits then add up.</param>
    /// <param name="systemLimit">The limit that the system sets for the process; null for none. The lower limit counts.</param>
    public static ProcessBudget Of(ExperimentDefinition experiment, IReadOnlyList<NodeId> nodes, ByteCount? systemLimit = null)
    {
        Container[] containers = [.. nodes.Select(experiment.Deployment.ContainerOf)];
        long stated = containers.GroupBy(c => c.Id).Sum(g => g.First().Processes == 1 ? g.First().Memory.Bytes : g.Sum(MemoryPerNode));
        long limit = Math.Min(stated, systemLimit?.Bytes ?? long.MaxValue);
        int stores = experiment.Storage.Engine == StateEngine.Memory ? 0 : nodes.Count;
        long scaled = stores == 0 ? 0 : ScaledStoreBytes(experiment, containers);
        long outside = RuntimeBytes + (nodes.Count * (NodeBytes + (PeerBytes * experiment.Deployment.AllNodes.Count())))
            + (stores == 0 ? 0 : MergeBytes + (stores * StoreBytes)) + scaled;
        long heapLeast = HeapBytes + containers.Sum(
            c => NodeHeapBytes + BalanceBytes(experiment, c) + InFlightBytes(experiment, c) + ReplayBytes(experiment, c));
        long cache = stores == 0 ? 0 : containers.Sum(c => CachePerNode(experiment, c));
        long buffers = stores == 0 ? 0
            : containers.Sum(c => WriteBuffersPerNode(c with { WriteBuffer = WriteBufferOf(experiment, c) }));
        long storeWanted = (long)((cache + buffers) * AllocatorFactor);
        long storeLeast = Math.Min(storeWanted, stores * (CacheBytesMin + WriteBufferBytesMin));
        long checkpoints = Math.Min(limit / CheckpointsPerLimit, 2 * buffers);
        int validators = nodes.Count(n => n.Role == NodeRole.Validator);
        long store = Math.Clamp(limit - outside - checkpoints - heapLeast - (validators * LogBytes), storeLeast, storeWanted);
        double storeShare = storeWanted == 0 ? 1 : (double)store / storeWanted;
        long heap = Math.Max(heapLeast, limit - outside - checkpoints - store);

        int origins = nodes.Count(n => n.Role == experiment.Workload.SubmitTo);
        int keepers = nodes.Count(n => OutcomeMemory.IsKeptBy(experiment, n.Role));
        int outcomes = keepers == 0 ? 0 : OutcomeMemory.CountWithin(experiment, (double)(heap - heapLeast) / keepers);
        long outcomeBytes = (long)keepers * outcomes * OutcomeMemory.IndexedBytes;
        double share = 0.7 * Math.Max(0, heap - heapLeast - outcomeBytes) / Math.Max(1, validators + origins);
        double unusedByLogs = containers.Sum(c => UnusedByLog(experiment, c, share));
        double originShare = share + (unusedByLogs / Math.Max(1, origins));
        double lentToCalls = 0.75 * originShare / RoomPerCalls;
        double forRecentBodies = origins > 0 ? 0 : unusedByLogs / 2;
        double unusedByNode = (validators > 0 ? unusedByLogs - forRecentBodies : share) / nodes.Count;
        double recentOfLog = forRecentBodies / PoolFactor / Math.Max(1, validators);
        double recentBodies = containers.Where(c => c.Role == NodeRole.Validator)
            .Select(c => Math.Min(recentOfLog + OriginWindowBytes(experiment, c), LoadWindows.BesideSending(experiment, c).Bytes))
            .DefaultIfEmpty().Min();
        long size = experiment.TransactionBytes;
        long submissionsMin = Math.Clamp(SubmissionsMinBytes / size, 1, SubmissionsMin);
        int logEntries = (int)Math.Clamp(share / LogEntryBytes, LogEntriesMin, int.MaxValue);
        return new ProcessBudget
        {
            Limit = new ByteCount(limit),
            Least = new ByteCount(outside - scaled + heapLeast + storeLeast),
            Usual = new ByteCount(outside + heapLeast + store),
            Heap = new ByteCount(heap + (long)(storeShare * containers.Sum(c => RecordCacheBytes(experiment, c)))),
            HeapForLoad = new ByteCount(heap - HeapBytes - outcomeBytes - containers.Sum(c => NodeHeapBytes + BalanceBytes(experiment, c))),
            Cache = new ByteCount(Math.Max(stores * CacheBytesMin, (long)(cache * storeShare))),
            StoreShare = storeShare,
            StateBuffer = new ByteCount(stores == 0 ? long.MaxValue : Waiting(checkpoints, stores)),
            OpenTransactions = Math.Max(submissionsMin, OpenWithin(0.75 * originShare, size, OwnWindowBytes(experiment, containers))),
            RememberedSubmissions = (int)Math.Clamp(0.25 * share / (size + SubmissionBytes), submissionsMin, RememberedMax),
            KeptOutcomes = outcomes,
            Calls = new ByteCount(Math.Max(CallBytesMin, (long)lentToCalls)),
            Connections = new ByteCount(Math.Max(ConnectionBytesMin, ConnectionBytes / nodes.Count)),
            LentToConnections = new ByteCount((long)(origins > 0 ? lentToCalls : Math.Min(lentToCalls, unusedByNode))),
            // A log is compacted in steps of a quarter, and only behind its checkpoint.
            RetainedEntries = (int)Math.Min(experiment.Consensus.RetainedEntries, logEntries / 1.5),
            LogEntries = logEntries,
            RecentBodies = new ByteCount((long)Math.Min(RecentBodiesMax, recentBodies)),
        };
    }

    /// <summary>Writes a size in whole megabytes, rounded up.</summary>
    public static string Text(ByteCount size) => FormattableString.Invariant($"{Math.Ceiling(size.Bytes / 1e6):0}MB");

    private static ByteCount LeastWith(ExperimentDefinition experiment, Container container, ByteCount memory)
    {
        Container[] resized =
        [
            .. experiment.Deployment.Containers
                .Select(c => c.Role == container.Role && c.Memory == container.Memory ? c with { Memory = memory } : c),
        ];
        ExperimentDefinition changed = experiment with { Deployment = experiment.Deployment with { Containers = resized } };
        return Of(changed, ProcessesOf(container).First()).Least * container.Processes;
    }

    /// <summary>The bytes of its share that the log of a node can never fill. Mempools of the same process get them.</summary>
    private static double UnusedByLog(ExperimentDefinition experiment, Container container, double share)
    {
        double entriesMax = (RetainedWithLaggards * experiment.Consensus.RetainedEntries) + LoadWindows.CatchUpEntries(container);
        return container.Role == NodeRole.Validator ? Math.Max(0, share - (entriesMax * LogEntryBytes)) : 0;
    }

    /// <summary>A transaction is held twice: as it arrived, and in its batch. The batch may lie in a window with its own room.</summary>
    private static long OpenWithin(double room, long size, long window) =>
        (long)Math.Min((room + window) / ((2 * size) + SubmissionBytes), room / (size + SubmissionBytes));

    /// <summary>The part of <see cref="InFlightBytes"/> that an admitting validator has for its own batches, which it does not
    /// copy.</summary>
    private static long OwnWindowBytes(ExperimentDefinition experiment, Container[] containers)
    {
        if (experiment.Workload.SubmitTo != NodeRole.Validator)
            return 0;
        long share = containers.Min(LoadWindows.SparePerNode) / experiment.Deployment.Nodes(NodeRole.Validator).Count();
        return Math.Clamp(share, 0, LoadWindows.OfBodies(experiment).Bytes);
    }

    private static long Waiting(long checkpointBytes, int stores) => Math.Max(WriteBufferBytesMin, checkpointBytes / 2 / stores);

    private static long MemoryPerNode(Container container) => container.Memory.Bytes / container.Nodes.Count;

    private static long CachePerNode(ExperimentDefinition experiment, Container container) =>
        experiment.LooksUpState() ? container.CacheIn(experiment.Storage).Bytes * container.Processes / container.Nodes.Count
            : CacheBytesMin;

    private static double RecordCacheBytes(ExperimentDefinition experiment, Container container) =>
        CachePerNode(experiment, container) * StoreScale.Of(experiment, container).RecordCacheShare;

    /// <summary>The memory of further threads that merge, and of further open files. A store that nothing is looked up in is too small to
    /// need them.</summary>
    private static long ScaledStoreBytes(ExperimentDefinition experiment, Container[] containers)
    {
        if (!experiment.LooksUpState())
            return 0;
        double files = containers.Sum(c =>
            Math.Max(0, Math.Min(StoreScale.TablesOf(experiment, c), StoreScale.Of(experiment, c).OpenFiles) - StoreScale.OpenFilesMin));
        int threads = containers.Max(c => StoreScale.Of(experiment, c).MergeThreads);
        return ((threads - 1) * MergeBytes) + (long)(files * StoreScale.OpenFileBytes(experiment.Storage));
    }

    private static long WriteBuffersPerNode(Container container) =>
        (container.WriteBuffer * container.WriteBuffers).Bytes * container.Processes / container.Nodes.Count;

    /// <summary>Balances that a node holds in memory, and the copy of them for a checkpoint or a snapshot.</summary>
    private static long BalanceBytes(ExperimentDefinition experiment, Container container) =>
        experiment.Storage.IsOnDisk || container.Role == NodeRole.Slim ? 0
        : experiment.Storage.WritesWholeCheckpoints
            ? WholeCheckpoint.MemoryOf(experiment.Workload.Accounts.Count, experiment.Storage.Nonces).Bytes
            : 2L * experiment.Storage.UsedAccountBytes * experiment.Workload.Accounts.Count;

    /// <summary>The entries that a validator keeps because whole checkpoints are far apart.</summary>
    private static long ReplayBytes(ExperimentDefinition experiment, Container container) =>
        container.Role == NodeRole.Validator && WholeCheckpoint.Of(experiment, container) is { } whole
            ? whole.LogEntries * LogEntryBytes : 0;

    /// <summary>The bodies that windows let a node hold, and a quarter more for those that are arriving. A validator also holds its share
    /// of the committed stream while it sends it.</summary>
    private static long InFlightBytes(ExperimentDefinition experiment, Container container)
    {
        Deployment deployment = experiment.Deployment;
        long windows = container.Role != NodeRole.Validator
            ? LoadWindows.OfStream(experiment, container).Bytes
            : (LoadWindows.OfBodies(experiment).Bytes * deployment.Nodes(experiment.Workload.SubmitTo).Count())
                + (StreamWindows(experiment) / deployment.Nodes(NodeRole.Validator).Count());
        // Whatever the windows allow, a node refuses bodies beyond its share of what the container has left.
        return Math.Min(windows * 5 / 4, LoadWindows.SparePerNode(container));
    }

    /// <summary>The bodies of origins for which <see cref="InFlightBytes"/> leaves room on a validator.</summary>
    private static long OriginWindowBytes(ExperimentDefinition experiment, Container container) => Math.Min(
        LoadWindows.OfBodies(experiment).Bytes * experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Count(),
        LoadWindows.SparePerNode(container) / 2);

    private static long StreamWindows(ExperimentDefinition experiment) => experiment.Deployment.Containers
        .Where(c => c.Role == NodeRole.Business || (c.Role == NodeRole.Slim && experiment.Observers.FanOut is null))
        .Sum(c => LoadWindows.OfStream(experiment, c).Bytes * c.Nodes.Count);
}
