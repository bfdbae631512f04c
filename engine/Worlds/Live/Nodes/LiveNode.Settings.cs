using System.Net;
using Akka.Dispatch;
using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Network;
using Aurigraph.Live.Network.Packing;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Live.Threads;
using Aurigraph.Live.Time;
using Aurigraph.Live.Transactions;
using Aurigraph.NetworkModels;
using Aurigraph.Node;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage;
using Aurigraph.Units;
using Aurigraph.Worlds;
using DataFolderException = Aurigraph.Storage.Folders.DataFolderException;
using FolderError = Aurigraph.Storage.Folders.FolderError;

namespace Aurigraph.Live.Nodes;

/// <content>Derives the settings of each part from the scenario and the budget of the process.</content>
internal sealed partial class LiveNode
{
    /// <summary>Idle bodies may take this part of the memory for the load. They replace the garbage that would take it otherwise.</summary>
    private const int IdleBodiesPerHeap = 8;

    /// <summary>The part of its container's memory within which a node counts its accounts.</summary>
    private static ByteCount CountedShare(Container container) =>
        new(Math.Max(1, (container.Memory - container.FixedMemory).Bytes) / container.Nodes.Count);

    private NodeSettings SettingsOf(ExperimentDefinition experiment, Container container)
    {
        int index = container.Nodes.ToList().IndexOf(Id);
        NodeSettings settings = LedgerSetup.WithLedger(new NodeSettingsBuilder(experiment).Build(container, index), experiment);
        return settings with
        {
            Replica = settings.Replica with
            {
                RetainedEntries = _shared.Budget.RetainedEntries,
                EntriesForLaggards = _shared.Budget.LogEntries,
                RecentBudget = _shared.Budget.RecentBodies,
            },
            Origin = settings.Origin with
            {
                BatchBytes = ByteCount.Min(settings.Origin.BatchBytes, ProcessBudget.BatchBytes(experiment)),
                GainsFromSignatureGroups = experiment.Live.GroupsSignatures && TransferVerifier.GainsFromGroups(experiment.Crypto.Scheme),
            },
            StateBuffer = ByteCount.Min(settings.StateBuffer, _shared.Budget.StateBuffer),
            KeptOutcomes = _shared.Budget.KeptOutcomes,
        };
    }

    private BodyPool? PoolOf(ExperimentDefinition experiment, Container container) =>
        PooledBodies.AreKept(experiment.Network)
            ? new BodyPool(PooledBodies.BytesMin, _shared.Budget.HeapForLoad.Bytes / IdleBodiesPerHeap / container.Nodes.Count) : null;

    private NodeStorageSettings StorageSettingsOf(Container container, NodeSettings settings)
    {
        ExperimentDefinition experiment = _options.Experiment;
        double share = _shared.Budget.StoreShare;
        Container fitted = container with
        {
            StateCache = new ByteCount((long)(container.CacheIn(experiment.Storage).Bytes * share)),
            WriteBuffer = new ByteCount((long)(ProcessBudget.WriteBufferOf(experiment, container).Bytes * share)),
        };
        return LedgerSetup.StorageOf(experiment, fitted, settings) with { Disk = _faults?.Disk, Ledger = FolderSettings.Of(experiment) };
    }

    private NodeStorage OpenWithinFileLimit(Container container, NodeStorageSettings wanted)
    {
        int stores = container.Nodes.Count / container.Processes;
        NodeStorageSettings granted = TableFiles.Within(wanted, NodeResources.LimitOfDescriptors(), stores);
        NodeStorage storage = OpenStorage(granted);
        if (TableFiles.Shortage(_options.DataFolder(Id), wanted.State.OpenFiles, granted.State.OpenFiles) is { } shortage)
            _log.Warn(shortage);
        return storage;
    }

    /// <summary>A peer that lags may ask for any body in the log. Sending one that fits into no frame would stop this node then.</summary>
    private void RequireFramesForLog(ILogStore log, FrameLimits frames)
    {
        RecoveredLog found = log.Recover();
        IEnumerable<BatchPayload> ordered = found.State?.Entries.Select(entry => entry.Payload).OfType<BatchPayload>() ?? [];
        long largest = found.Bodies.Concat(ordered.Select(batch => batch.Reference)).Select(r => (long)r.Bytes).DefaultIfEmpty().Max();
        if (frames.Holds(new ByteCount(largest)) || _options.Experiment.Deployment.AllNodes.All(node => node == Id))
            return;
        throw new DataFolderException(FolderError.OtherSettings, _options.DataFolder(Id),
            $"its log holds a batch of {largest} bytes, but `batching.maxBytes` and `network.peerBuffer` allow messages of only "
            + $"{frames.Bulk.Bytes}",
            $"Set `network.peerBuffer` to {FrameLimits.For(new ByteCount(largest)).Bytes}B on all nodes, until the logs are compacted");
    }

    private SocketNetworkOptions NetworkOptions(
        ExperimentDefinition experiment, AddressBook addresses, NodeCredentials credentials, EventLoop loop)
    {
        FrameLimits frames = NodeSettingsBuilder.FramesOf(experiment);
        return new SocketNetworkOptions
        {
            Self = Id,
            Loop = loop,
            Packing = PackingOf(experiment.Network, loop),
            Listen = new IPEndPoint(IPAddress.Parse(experiment.Live.Listen), addresses.Peers(Id).Port),
            Peers = addresses.All.Keys.Where(p => p != Id).ToDictionary(p => p, p => EndPointOf(addresses.Peers(p))),
            Cluster = experiment.Live.Cluster,
            ScenarioDigest = _options.Digest,
            Application = LedgerSetup.ApplicationOf(experiment),
            Incarnation = MonotonicClock.Instance.Now.Nanoseconds,
            Chunk = experiment.Network.Chunk,
            Window = experiment.Network.Window,
            PeerBuffer = experiment.Network.PeerBuffer,
            MaxFrame = frames.Bulk,
            MaxControlFrame = frames.Control,
            MaxClientFrame = frames.Client,
            ElectionTimeout = TimeSpan.FromSeconds(experiment.Consensus.ElectionTimeoutMin.Seconds),
            Secret = credentials.Secret,
            Security = credentials.Certificates,
            Rules = _faults?.Paths,
            HandsOverLargeSends = LargeSends.LeaveLoop(experiment, experiment.Deployment.ContainerOf(Id)),
            Retransmission = experiment.Network.Retransmission,
            Emulated = EmulatedNetwork.Of(experiment, _options.BandwidthFile),
            ClientLatency = experiment.Live.EmulateNetwork ? experiment.Workload.ClientLatency : Duration.Zero,
        };
    }

    private static PackingOptions? PackingOf(NetworkModel network, EventLoop loop) =>
        !PooledBodies.Packs(network)
            ? null
            : new PackingOptions(network.MessageBatching, network.Compression?.Above,
                (delay, flush) => loop.PostAt(MonotonicClock.Instance.Now + delay, new ActionRunnable(flush)));

    private NodeIdentity Identity(ExperimentDefinition experiment, AddressBook addresses, NodeSettings settings) => new()
    {
        Cluster = experiment.Live.Cluster,
        Scenario = experiment.Name,
        Version = _options.Version,
        Started = TimeProvider.System.GetUtcNow(),
        Admits = settings.IsOrigin,
        Nodes = [.. addresses.All.Keys.Select(n => (n, $"{addresses.Http(n).Host}:{addresses.Http(n).Port}"))],
        Scheme = experiment.Crypto.Scheme.ToString(),
        TransactionSize = (int)experiment.Workload.TransactionSize.Bytes,
        SignatureSize = (int)experiment.Crypto.SignatureSize.Bytes,
        Accounts = experiment.Workload.Accounts.Count,
        Calls = LedgerSetup.CallsOf(experiment, settings.Origin),
        OrdersNonces = experiment.Storage.Nonces == NonceRule.Ordered,
        KeepsOrder = settings.Origin.KeepsOrder,
        KeptOutcomes = settings.IsOrigin && Executes(settings) ? Math.Max(settings.KeptOutcomes, RecentTransfers.Capacity) : 0,
    };

    /// <summary>Converts an address for sockets. A host name is looked up at each connection.</summary>
    internal static EndPoint EndPointOf(NodeAddress address) =>
        IPAddress.TryParse(address.Host, out IPAddress? ip)
            ? new IPEndPoint(ip, address.Port)
            : new DnsEndPoint(address.Host, address.Port);
}
