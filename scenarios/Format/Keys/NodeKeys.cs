using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of <c>batching</c>, <c>mempool</c>, <c>node</c>, <c>runtime</c>, <c>storage</c>, <c>crypto</c> and
/// <c>machine</c>.</summary>
internal static class NodeKeys
{
    public static readonly Key<int> BatchMaxTransactions = new("maxTransactions", Quantities.Count.Between(1, 100_000_000),
        "Most transactions in a batch.") { Default = "100K" };
    public static readonly Key<ByteCount> BatchMaxBytes = new("maxBytes", Quantities.Size.Positive(),
        "Most bytes in a batch, signatures included.") { Default = "32MB" };
    public static readonly Key<Duration> BatchMaxDelay = new("maxDelay", Quantities.Time,
        "A batch closes at the latest when its first transaction has waited this long.") { Default = "10ms" };
    public static readonly Key<ByteCount?> BatchWindow = new("window", Quantities.OptionalSize.Positive().Or("auto", null),
        "Bytes of bodies that a node may have sent to the validators and that no quorum has released yet. `auto`: " +
        "derived from the memory that is left for the load.") { Default = "auto" };
    public static readonly Key<BatchingPolicy> BatchPolicy = new("policy",
        new ChoiceShape<BatchingPolicy>(("age", BatchingPolicy.Age), ("waiting", BatchingPolicy.Waiting)),
        "When a batch that is not full closes. `age`: after `maxDelay`. `waiting`: at once while fewer than `underWay` batches of the " +
        "node are closed but not final, otherwise when the next of them is final. `waiting` ignores `maxDelay`.") { Default = "age" };
    public static readonly Key<int> BatchUnderWay = new("underWay", Quantities.Integer.Between(1, 1_000_000),
        "With `policy: waiting`: how many batches of a node may be closed but not final before the next one closes.") { Default = "1" };
    public static readonly GroupShape Batching = new("the batching group", BatchMaxTransactions, BatchMaxBytes, BatchMaxDelay, BatchWindow,
        BatchPolicy, BatchUnderWay);

    public static readonly Key<int> MempoolMaxTransactions = new("maxTransactions", Quantities.Count.Between(1, 1_000_000_000),
        "Most transactions that a node holds, from submission until they are final.") { Default = "2M" };
    public static readonly Key<ByteCount> MempoolMaxBytes = new("maxBytes", Quantities.Size.Positive(),
        "Most bytes that a node holds, signatures included. At either limit, the node rejects transactions " +
        "as overloaded.") { Default = "16MB" };
    public static readonly Key<int> MaxInFlight = new("maxInFlight", Quantities.Count,
        "Most transactions that are proposed but not final. Further transactions wait in the mempool, and no batch holds more than this. " +
        "0: no limit.") { Default = "0" };
    public static readonly Key<InFlightScope> InFlightScope = new("inFlightScope",
        new ChoiceShape<InFlightScope>(("node", Experiment.InFlightScope.Node), ("leader", Experiment.InFlightScope.Leader)),
        "Where `maxInFlight` applies. `node`: to each admitting node, from proposing to final. `leader`: to the leader, " +
        "for the transactions of all admitting nodes, from appending to applied.") { Default = "node" };
    public static readonly GroupShape Mempool = new("the mempool group", MempoolMaxTransactions, MempoolMaxBytes, MaxInFlight,
        InFlightScope);

    public static readonly Key<int> Threads = new("threads", Quantities.Count.Between(1, 65_536),
        "Most CPU jobs that a process runs at the same time.") { Default = "512" };
    public static readonly Key<ByteCount?> ThreadStack = new("threadStack",
        Quantities.OptionalSize.AtMost(new ByteCount(1_000_000_000)).Or("auto", null),
        "Memory per thread. A size states a memory budget, as with `runtime.base`. `auto`: 96KB in such a budget.") { Default = "auto" };
    public static readonly Key<int> ApplyParallelism = new("applyParallelism", Quantities.Integer.Between(1, 1_024),
        "Most threads on which a node executes transactions that do not conflict. Contracts below 2 us stay on one thread.")
    { Default = "1" };
    public static readonly GroupShape Node = new("the node group", Threads, ThreadStack, ApplyParallelism);

    public static readonly Key<ByteCount?> RuntimeBase = new("base", Quantities.OptionalSize.Or("auto", null),
        "Memory of a process before it does any work. If you give a size, a simulated process takes its whole memory budget at " +
        "its start. With `auto`, it uses as much as a real process would. But `auto` means 100MB if any container has a size for this " +
        "key or for `threadStack`, or if `costs` lacks `memoryPerProcess`.") { Default = "auto" };
    public static readonly Key<Either<Duration>> PauseEvery = new("every", LatencyKeys.Latency,
        "Time from the end of a pause to the start of the next.") { IsRequired = true };
    public static readonly Key<Either<Duration>> PauseLength = new("length", LatencyKeys.Latency,
        "Length of a pause.") { IsRequired = true };
    public static readonly Key<Either<string>> Pauses = new("pauses",
        new EitherShape<string>(new ChoiceShape<string>(("none", "none")),
        new GroupShape("pauses", PauseEvery, PauseLength) { Flow = true }),
        "Pauses that stop a process with all its nodes, such as garbage collection. They are drawn for each process.") { Default = "none" };
    public static readonly Key<Duration> Startup = new("startup", Quantities.Time,
        "Time that a simulated node needs to start after a crash, or to join. Live runs measure it as `health.startupMs`.")
    { DefaultNote = "0s" };
    public static readonly Key<bool> StartsCold = new("start", new ChoiceShape<bool>(("warm", false), ("cold", true)),
        "`warm`: simulated processes have run for long when the load begins. `cold`: they have just started, still compile their " +
        "code and have new state stores, as in every live run.") { DefaultNote = "`warm`" };
    public static readonly GroupShape Runtime = new("the runtime group", RuntimeBase, Pauses, Startup, StartsCold);

    public static readonly Key<StateEngine> Engine = new("engine",
        new ChoiceShape<StateEngine>(("rocksdb", StateEngine.RocksDb), ("leveldb", StateEngine.LevelDb), ("memory", StateEngine.Memory)),
        "Where the state is stored. Log and bodies are always on disk.") { Default = "rocksdb" };
    public static readonly Key<StateMode> State = new("state",
        new ChoiceShape<StateMode>(("disk", StateMode.Disk), ("memory", StateMode.Memory)),
        "Where a node looks up accounts. `disk`: in the state store and its cache, so that the state may be larger than memory. " +
        "`memory`: in memory, with 24 bytes per account for its balance and its nonces, written to the state store with each checkpoint.")
    { Default = "disk" };
    public static readonly Key<Duration?> CheckpointInterval = new("checkpointInterval",
        Quantities.OptionalTime.Positive().Or("auto", null),
        "With `state: memory`, the time between whole checkpoints: a node writes all accounts to a file while it goes on applying, and " +
        "replays the log after a restart. It needs 48.75 bytes of memory per account. `auto`: checkpoints hold what has changed, and " +
        "are at most 750ms apart.") { DefaultNote = "`auto`" };
    public static readonly Key<NonceRule> Nonces = new("nonces",
        new ChoiceShape<NonceRule>(("any", NonceRule.Any), ("ordered", NonceRule.Ordered)),
        "`ordered`: the nonces of each payer rise, and the ledger accepts each at most once, ever. `any`: nonces are arbitrary, and a " +
        "transfer that is sent again after 8,192 others is paid again. A ledger cannot change its rule, so without this key, `node` and " +
        "`drive` use the rule of the ledger that they find.") { Default = "ordered" };
    public static readonly Key<Duration> Retention = new("retention", Quantities.Time.Positive(),
        "How long a slim node keeps what it has archived. It then deletes it for good, but not before its export has taken it.")
    {
        DefaultNote = "none: nothing is deleted",
    };
    public static readonly Key<ByteCount> Cache = new("cache", Quantities.Size,
        "Cache of the state store, per process.") { Default = "200MB" };
    public static readonly Key<ByteCount> WriteBuffer = new("writeBuffer", Quantities.Size,
        "Size of one write buffer of the state store.") { Default = "64MB" };
    public static readonly Key<int> WriteBuffers = new("writeBuffers", Quantities.Integer.Between(1, 64),
        "Number of write buffers per process.") { Default = "2" };
    public static readonly Key<int> MergeThreads = new("mergeThreads", Quantities.Integer.Between(1, StoreScale.MergeThreadsMax),
        "Threads on which each process merges the files of its state stores. LevelDB always has one.")
    {
        DefaultNote = "one for every two cores and every 256 MB, from 1 to 16",
    };
    public static readonly Key<string> Compression = new("compression", new ChoiceShape<string>(("snappy", "snappy"), ("none", "none")),
        "Compression of the state store. The cost table states the ratio.") { Default = "snappy" };
    public static readonly Key<int> BloomFilterBits = new("bloomFilterBits", Quantities.Integer.Between(0, 64),
        "Bits per key in the Bloom filters of the state store. 0: no filters.") { Default = "10" };
    public static readonly Key<ByteCount> ReadAhead = new("readAhead", Quantities.Size.Between(new ByteCount(0), new ByteCount(64 << 20)),
        "The read-ahead of the disk, as `lsblk -o NAME,RA` shows it in KiB. LevelDB reads this much for each lookup that misses the " +
        "page cache.") { DefaultNote = "`128KiB`" };
    public static readonly Key<ByteCount> AccountSize = new("accountSize",
        Quantities.Size.Between(new ByteCount(16), new ByteCount(1_000_000)),
        "Size of an account in the state, key included.") { Default = "125B" };
    public static readonly Key<ByteCount?> DataSize = new("dataSize", Quantities.OptionalSize.Or("auto", null),
        "Size of a node's state with all accounts, before compression. Snapshots have this size. `auto`: " +
        "`workload.accounts.count` times `accountSize`. Set either this or `accountSize`.") { Default = "auto" };
    public static readonly Key<double?> WriteAmplification = new("writeAmplification",
        Quantities.OptionalNumber.Between(1, 1000).Or("auto", null),
        "Bytes flushed and merged, after compression, per byte of state written. The store's own log is not included. `auto`: " +
        "computed for a leveled tree.") { Default = "auto" };
    public static readonly Key<SyncMode> Sync = new("sync", new ChoiceShape<SyncMode>(("batch", SyncMode.Batch), ("none", SyncMode.None)),
        "`batch`: writes are durable before they are acknowledged. `none`: they are not. " +
        "Use `none` for comparison only.") { Default = "batch" };
    public static readonly GroupShape Storage = new("the storage group", Engine, State, CheckpointInterval, Nonces, Retention,
        Cache, WriteBuffer,
        WriteBuffers, MergeThreads, Compression, BloomFilterBits, ReadAhead, AccountSize, DataSize, WriteAmplification, Sync);

    public static readonly Key<SignatureScheme> Scheme = new("scheme",
        new ChoiceShape<SignatureScheme>([.. CostKeys.Schemes])
        {
            Misplaced = ("dilithium", "the standard for Dilithium is ML-DSA, so write `ml-dsa-44` for level 2, `ml-dsa-65` for level 3, "
                + "or `ml-dsa-87` for level 5"),
        },
        "Signature scheme of transactions. The signature is always sent with its transaction.") { Default = "ed25519" };
    public static readonly Key<VerifyAt> Verify = new("verify",
        new ChoiceShape<VerifyAt>(("ingress", VerifyAt.Ingress), ("every-validator", VerifyAt.EveryValidator),
        ("every-container", VerifyAt.EveryContainer)),
        "Who checks signatures in addition to the admitting node. `ingress`: nobody.") { Default = "ingress" };
    public static readonly GroupShape Crypto = new("the crypto group", Scheme, Verify);

    public static readonly Key<double> CoreSpeed = new("coreSpeed", Quantities.Number.Positive(),
        "Speed of a core, relative to the machine of the cost table. All CPU costs except signature checks are " +
        "divided by it.") { Default = "1.0" };
    public static readonly Key<double> CryptoSpeed = new("cryptoSpeed", Quantities.Number.Positive(),
        "Speed of signature checks, relative to the machine of the cost table. Their cost is divided by it.") { Default = "1.0" };
    public static readonly Key<double> Uncertainty = new("uncertainty", Quantities.Probability,
        "Added to the uncertainty that the cost table states for each CPU and disk cost. Costs of 0 stay certain.") { Default = "10%" };
    public static readonly GroupShape Machine = new("the machine group", CoreSpeed, CryptoSpeed, Uncertainty);
}
