using System.Net;
using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Live.Compute;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Journal;
using Aurigraph.Live.Membership;
using Aurigraph.Live.Memory;
using Aurigraph.Live.Network;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Live.Time;
using Aurigraph.Live.Transactions;
using Aurigraph.Node;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage;
using Aurigraph.Storage.Faults;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Live.Nodes;

/// <summary>Runs one live node: the same actors as in a simulation, with real sockets, disks, threads and clocks. This class only assembles
/// the parts.</summary>
public sealed class LiveNode : IAsyncDisposable
{
    private const long InitialBalance = 1_000_000;
    private static readonly TimeSpan UsageInterval = TimeSpan.FromMilliseconds(200);

    private readonly LiveNodeOptions _options;
    private readonly Stack<IAsyncDisposable> _opened = new();
    private readonly TaskCompletionSource<Exception> _broken = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly NodeFaults? _faults;

    private NodeEntry? _entry;
    private SocketNetwork? _network;

    private LiveNode(LiveNodeOptions options) => (_options, _faults) = (options, options.TakesFaults ? new NodeFaults() : null);

    /// <summary>The node.</summary>
    public NodeId Id => _options.Node;

    /// <summary>Completes with the reason when the node cannot continue.</summary>
    public Task<Exception> Broken => _broken.Task;

    /// <summary>Starts a node: first its stores, then network and endpoints.</summary>
    /// <param name="options">Settings of the node.</param>
    /// <exception cref="Storage.Folders.DataFolderException">The data folder cannot be used.</exception>
    /// <exception cref="StorageException">The stored data is damaged.</exception>
    /// <exception cref="ListenException">The node cannot listen on one of its addresses.</exception>
    /// <exception cref="CertificateException">The certificates cannot be used.</exception>
    /// <exception cref="ClusterSecretException">The secret of the cluster cannot be used, or is missing.</exception>
    /// <exception cref="EndpointsUnavailableException">The HTTP endpoints cannot listen on their address.</exception>
    public static async Task<LiveNode> StartAsync(LiveNodeOptions options)
    {
        var node = new LiveNode(options);
        try
        {
            await node.StartAsync().ConfigureAwait(false);
            return node;
        }
        catch
        {
            await node.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Carries out an order of the live run that the node belongs to. Faults have no effect unless the node takes them
    /// (<see cref="LiveNodeOptions.TakesFaults"/>).</summary>
    public void Obey(NodeOrder order)
    {
        switch (order)
        {
            case VotersOrder { Voters: var voters } when Id.Role == NodeRole.Validator:
                _entry?.SetVoters(voters);
                break;
            case HandOverOrder { To: var to } when Id.Role == NodeRole.Validator:
                _entry?.HandOver(to);
                break;
            case PathsOrder { Rules: var rules }:
                _faults?.Paths.Set(rules);
                break;
            case DiskOrder { Troubles: var troubles }:
                _faults?.Disk.Set(troubles);
                break;
            case ResetOrder { Peer: var peer } when _faults is not null:
                _network?.Break(peer, TrafficClass.Control);
                _network?.Break(peer, TrafficClass.Bulk);
                break;
            default:
                break;
        }
    }

    /// <summary>Closes endpoints and network, then the stores.</summary>
    public async ValueTask DisposeAsync()
    {
        _faults?.Disk.Set(DiskTroubles.None); // The stores complete their writes before they close.
        while (_opened.TryPop(out IAsyncDisposable? part))
            await part.DisposeAsync().ConfigureAwait(false);
    }

    private async Task StartAsync()
    {
        ExperimentDefinition experiment = _options.Experiment;
        NodeCredentials credentials = Open(NodeCredentials.Load(experiment.Live, Id));
        var addresses = new AddressBook(experiment);
        Container container = experiment.Deployment.ContainerOf(Id);
        NodeSettings settings = SettingsOf(experiment, container);
        var meter = new NodeMeter();
        var port = new DeferredNetwork();
        meter.Broken += Break;
        meter.MembershipStatusReported += status => _options.Log($"{Id}: {status}");

        NodeStorage storage = Open(StorageProvider.Open(
            _options.DataFolder,
            NodeStorageSettings.Of(
                experiment.Live.Cluster, Id, container, experiment.Storage, AccountsOnDisk(experiment, settings),
                experiment.Workload.Accounts.AtStart) with { Disk = _faults?.Disk },
            Break, TimeProvider.System));
        foreach (RecoveryNote note in storage.RecoveryNotes)
            _options.Log($"{Id}: {note}");
        LedgerState state = storage.State.Recover() ?? LedgerState.Empty;
        meter.StartFrom(state);

        ActorSystem system = NodeActorSystem.Create();
        _opened.Push(new DisposeAction(async () => await system.Terminate().ConfigureAwait(false)));
        JournalProbe? journal = OpenJournal(storage, state);
        INodeProbe probe = new ProbeChain(meter, new SubmitterProbe());
        if (journal is not null)
            probe = new ProbeChain(journal, probe);
        ILogStore log = journal is null ? storage.Log
            : new JournalingLogStore(storage.Log, Id, journal, ((ExtendedActorSystem)system).Provider);

        var memory = new CountedMemory(
            new ByteCount(Math.Max(1, (container.Memory - container.FixedMemory).Bytes) / container.Nodes.Count));
        ThreadedCompute compute = Open(new ThreadedCompute(
            Math.Clamp(Math.Min(container.WholeCores, Environment.ProcessorCount), 1, container.Threads), Break));
        TransferVerifier? verifier = null;
        if (experiment.Crypto.Scheme != SignatureScheme.None)
            verifier = new TransferVerifier(Open(new AccountKeys(experiment.Crypto.Scheme, experiment.Seed)));

        var arrivals = new NodeArrivals();
        var entry = new NodeEntry(settings, new NodePorts
        {
            Network = port,
            Log = log,
            State = storage.State,
            Archive = storage.Archive,
            Compute = compute,
            Memory = memory,
            Clock = MonotonicClock.Instance,
            Generator = new SeededGenerator(experiment.Seed).Derive("node", Id.Key ^ MonotonicClock.Instance.Now.Nanoseconds),
            Probe = probe,
            Signatures = verifier,
        });
        ClientSessions? sessions = settings.IsOrigin
            ? new ClientSessions(entry, (int)settings.Origin.TransactionBytes, text => _options.Log($"{Id}: {text}"))
            : null;
        var network = new SocketNetwork(
            NetworkOptions(experiment, addresses, credentials),
            _faults is null ? arrivals : new CutArrivals(arrivals, _faults.Paths), sessions,
            what => _options.Log($"{Id}: {what.Text}"));
        _opened.Push(network);
        _network = network;
        port.Bind(_faults is null ? network : new CutPort(network, _faults.Paths));
        arrivals.Bind(entry.Receiver, meter);
        ClusterMembership.RequirePort(experiment, Id, addresses);
        network.Start();
        foreach (NodeId peer in addresses.All.Keys.Where(p => p != Id))
            network.Connect(peer);

        // Start the node before the endpoints, which take long to start: a cluster that was killed as a whole commits again meanwhile.
        system.ActorOf(entry.Props, "node");
        _entry = entry;
        var membership = new ClusterMembership(experiment, Id, addresses, credentials, _options.Log, meter.Following);
        _opened.Push(membership);
        var counters = new NodeCounters(meter, memory, network, storage.Counters, membership.View, Id);
        if (journal is not null)
            _opened.Push(new UsageSampler(Id, journal, counters, UsageInterval));
        var view = new NodeView(
            Identity(experiment, addresses, settings), counters, Id,
            settings.IsOrigin ? new HttpSubmissions(entry, verifier, TimeProvider.System) : null);
        NodeAddress http = addresses.Http(Id);
        _opened.Push(await NodeEndpoints.StartAsync(view, new EndpointSettings
        {
            Address = IPAddress.Parse(experiment.Live.Listen),
            Port = http.Port,
            Token = credentials.Token,
            OtlpEndpoint = _options.OtlpEndpoint,
            Failed = problem => _options.Log($"{Id}: an endpoint failed: {problem}"),
        }).ConfigureAwait(false));

        void Break(Exception cause)
        {
            port.Close(); // Stopping takes seconds. Heartbeats of a leader that cannot write would prevent an election meanwhile.
            _broken.TrySetResult(cause);
        }
    }

    /// <summary>Returns the accounts for a state store on disk; null if the scenario keeps accounts in memory, or the node keeps
    /// none.</summary>
    private static AccountSettings? AccountsOnDisk(ExperimentDefinition experiment, NodeSettings settings) =>
        settings.KeepsAccounts && experiment.Storage.IsOnDisk ? settings.Accounts : null;

    private NodeSettings SettingsOf(ExperimentDefinition experiment, Container container)
    {
        int index = container.Nodes.ToList().IndexOf(Id);
        NodeSettings settings = new NodeSettingsBuilder(experiment).Build(container, index);
        return settings with
        {
            Replica = settings.Replica with { GathersInbox = true },
            Accounts = new AccountSettings(experiment.Workload.Accounts.Count, InitialBalance),
        };
    }

    /// <summary>Opens the journal, if there is one, and records first what the node found on its disk.</summary>
    private JournalProbe? OpenJournal(NodeStorage storage, LedgerState state)
    {
        if (_options.JournalFolder is null)
            return null;
        var probe = new JournalProbe(MonotonicClock.Instance, Open(new MappedJournal(_options.JournalFolder)), _options.JournalsMessages);
        RecoveredLog recovered = storage.Log.Recover();
        if (Id.Role == NodeRole.Validator)
        {
            foreach (BatchReference reference in recovered.Bodies)
                probe.On(new BodyDurable(Id, reference));
        }
        // An empty disk does not show whether a node ran before. A validator reports that with a new disk generation.
        if (Id.Role != NodeRole.Validator || recovered.Incarnation > 0 || recovered.State is not null || state.Applied > LogIndex.Zero)
            probe.On(new Restarted(Id, state));
        return probe;
    }

    private SocketNetworkOptions NetworkOptions(ExperimentDefinition experiment, AddressBook addresses, NodeCredentials credentials)
    {
        var largest = new ByteCount(Math.Max(experiment.Network.PeerBuffer.Bytes, experiment.Batching.MaxBytes.Bytes + 64_000));
        // Control frames hold at most one append without bodies.
        long control = experiment.Consensus.MaxAppendBytes.Bytes + (64L * experiment.Consensus.MaxAppendEntries) + 64_000;
        return new SocketNetworkOptions
        {
            Self = Id,
            Listen = new IPEndPoint(IPAddress.Parse(experiment.Live.Listen), addresses.Peers(Id).Port),
            Peers = addresses.All.Keys.Where(p => p != Id).ToDictionary(p => p, p => EndPointOf(addresses.Peers(p))),
            Cluster = experiment.Live.Cluster,
            ScenarioDigest = _options.Digest,
            Incarnation = MonotonicClock.Instance.Now.Nanoseconds,
            Chunk = experiment.Network.Chunk,
            Window = experiment.Network.Window,
            PeerBuffer = experiment.Network.PeerBuffer,
            MaxFrame = largest,
            MaxControlFrame = new ByteCount(Math.Min(control, largest.Bytes)),
            ElectionTimeout = TimeSpan.FromSeconds(experiment.Consensus.ElectionTimeoutMin.Seconds),
            Secret = credentials.Secret,
            Security = credentials.Certificates,
            Rules = _faults?.Paths,
            Emulated = EmulatedNetwork.Of(experiment, _options.BandwidthFile),
            ClientLatency = experiment.Live.EmulateNetwork ? experiment.Workload.ClientLatency : Duration.Zero,
        };
    }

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
    };

    /// <summary>Converts an address for sockets. A host name is looked up at each connection.</summary>
    internal static EndPoint EndPointOf(NodeAddress address) =>
        IPAddress.TryParse(address.Host, out IPAddress? ip)
            ? new IPEndPoint(ip, address.Port)
            : new DnsEndPoint(address.Host, address.Port);

    private T Open<T>(T part)
        where T : class
    {
        _opened.Push(part as IAsyncDisposable ?? new DisposeAction(() =>
        {
            ((IDisposable)part).Dispose();
            return Task.CompletedTask;
        }));
        return part;
    }

    private sealed class DisposeAction(Func<Task> close) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync() => await close().ConfigureAwait(false);
    }
}
