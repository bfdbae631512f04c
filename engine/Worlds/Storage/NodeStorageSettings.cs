using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Storage;

/// <summary>How one node stores its data.</summary>
public sealed record NodeStorageSettings
{
    /// <summary>Name of the cluster; a single line.</summary>
    public required string Cluster { get; init; }

    /// <summary>The node.</summary>
    public required NodeId Node { get; init; }

    /// <summary>Digest of the scenario; null if there is none.</summary>
    public string? ScenarioDigest { get; init; }

    /// <summary>The database that holds the state.</summary>
    public StateEngine Engine { get; init; } = StateEngine.RocksDb;

    /// <summary>Whether writes are synced to disk before they are acknowledged.</summary>
    public SyncMode Sync { get; init; } = SyncMode.Batch;

    /// <summary>Whether the ledger orders nonces. A folder keeps the value of its first start.</summary>
    public bool OrdersNonces { get; init; }

    /// <summary>Whether the node archives every batch, so that one which its archive lacks is a gap.</summary>
    public bool KeepsArchive { get; init; }

    /// <summary>What the stored bytes mean; null if that is not checked. See <see cref="StoredSettings"/>.</summary>
    public LedgerSettings? Ledger { get; init; }

    /// <summary>Settings of the state store. <see cref="Sync"/> decides whether it syncs.</summary>
    public StateStoreSettings State { get; init; } = new();

    /// <summary>Size of a segment file of the log.</summary>
    public ByteCount SegmentSize { get; init; } = new(64 << 20);

    /// <summary>Makes requests to the disk fail or hang; null if no faults are injected.</summary>
    public DiskGate? Disk { get; init; }

    /// <summary>Lends the memory of the bodies that are read from the log; null to allocate it.</summary>
    public BodyPool? Bodies { get; init; }

    /// <summary>The database needs room for a few blocks to write at all. Bytes.</summary>
    private const long CacheBytesMin = 1_000_000;

    /// <summary>Derives the settings of a node from an experiment. The nodes of a process share its cache and write buffers
    /// equally.</summary>
    /// <param name="cluster">Name of the cluster.</param>
    /// <param name="node">The node.</param>
    /// <param name="container">The container of the node.</param>
    /// <param name="storage">Sync mode and state store.</param>
    /// <param name="accounts">Accounts whose balances the node looks up on disk; null if it holds balances in memory or keeps none.</param>
    /// <param name="existing">How many accounts have a row from the start.</param>
    public static NodeStorageSettings Of(
        string cluster, NodeId node, Container container, StorageSettings storage, AccountSettings? accounts = null, long existing = 0)
    {
        int sharing = Math.Max(1, container.Nodes.Count / Math.Max(1, container.Processes));
        return new NodeStorageSettings
        {
            Cluster = cluster,
            Node = node,
            Engine = storage.Engine,
            Sync = storage.Sync,
            OrdersNonces = storage.Nonces == NonceRule.Ordered,
            KeepsArchive = node.Role == NodeRole.Slim && container.Follow == StreamContent.Full,
            State = new StateStoreSettings
            {
                Cache = new ByteCount(Math.Max(CacheBytesMin, container.StateCache.Bytes / sharing)),
                WriteBuffer = new ByteCount(Math.Max(64_000, container.WriteBuffer.Bytes / sharing)),
                WriteBuffers = container.WriteBuffers,
                BloomFilterBits = storage.BloomFilterBits,
                IsCompressed = storage.IsCompressed,
                AccountsOnDisk = accounts,
                RowsAtStart = existing,
                RowSize = RowSizeOf(storage),
            },
        };
    }

    /// <summary>The account size of the scenario without the key, but at least the size of a balance. Bytes.</summary>
    private static int RowSizeOf(StorageSettings storage) =>
        (int)Math.Clamp(storage.AccountSize - AccountKey.Size, AccountRow.MinSize, AccountRow.MaxSize);
}
