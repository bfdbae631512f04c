using System.Net;
using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Live.Compute;
using Aurigraph.Live.Disks;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Intake;
using Aurigraph.Live.Journal;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Memory;
using Aurigraph.Live.Network;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Live.Services;
using Aurigraph.Live.Threads;
using Aurigraph.Live.Time;
using Aurigraph.Node;
using Aurigraph.Node.Admission;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Events;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Storage;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Intake;
using Aurigraph.Worlds.Journal;
using Aurigraph.Worlds.Load;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Nodes;

/// <summary>Runs one live node: the same actors as in a simulation, with real sockets, disks, threads and clocks. This class only assembles
/// the parts.</summary>
internal sealed partial class LiveNode : IAsyncDisposable
{
    private readonly NodeHostOptions _options;
    private readonly SharedParts _shared;
    private readonly OpenParts _opened = new();
    private readonly DeferredNetwork _port = new();
    private readonly NodeFaults? _faults;
    private readonly ILogger _log;
    private readonly PeerLog _peerLog;

    private NodeMeter? _meter; // Set once the node has started.
    private NodeEntry? _entry;
    private HistoryGuard? _history;
    private CallWatch? _calls;
    private SocketNetwork? _network;
    private LoopPause? _pause;
    private volatile bool _hasCrashed;
    private int _isBroken;

    private LiveNode(NodeId id, NodeHostOptions options, SharedParts shared)
    {
        (Id, _options, _shared) = (id, options, shared);
        _faults = options.TakesFaults ? new NodeFaults(EmulatedDisk.Of(options.Experiment, id, options.BandwidthFile)) : null;
        _log = options.Logs.For(id);
        _peerLog = new PeerLog(_log);
    }

    /// <summary>The node.</summary>
    public NodeId Id { get; }

    /// <summary>Whether the node cannot continue.</summary>
    public bool IsBroken => Volatile.Read(ref _isBroken) != 0;

    /// <summary>Starts a node: first its stores, then network and endpoints. See <see cref="NodeHost.StartAsync"/> for the
    /// errors.</summary>
    public static async Task<LiveNode> StartAsync(NodeId id, NodeHostOptions options, SharedParts shared)
    {
        var node = new LiveNode(id, options, shared);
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

    /// <summary>Carries out an order of the live run that the node belongs to.</summary>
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
            case DiskOrder { Troubles: var troubles, Speed: var speed }:
                _faults?.Disk.Set(troubles, speed);
                break;
            case PauseOrder { IsPaused: var isPaused } when _faults is not null:
                _pause?.Set(isPaused);
                break;
            case ResetOrder { Peer: var peer } when _faults is not null:
                _network?.Break(peer, TrafficClass.Control);
                _network?.Break(peer, TrafficClass.Bulk);
                break;
            default:
                break;
        }
    }

    /// <summary>The node cannot continue. Only the first cause is reported.</summary>
    public void Break(Exception cause)
    {
        _port.Close(); // Stopping takes seconds. Heartbeats of a leader that cannot write would prevent an election meanwhile.
        if (Interlocked.Exchange(ref _isBroken, 1) != 0 || _hasCrashed)
            return;
        Exception reason = cause is OutOfMemoryException ? OutOfHeap() : cause;
        string? calls = _calls?.Explain(cause, isHeapFull: cause is OutOfMemoryException && ProcessMemory.IsHeapNearlyFull());
        _log.Fail($"the node stopped: {reason.Message.TrimEnd()} {calls}".TrimEnd());
        _options.Broken(Id, reason);
    }

    /// <summary>Cuts the node off from its peers and its disk at once. Dispose of it next.</summary>
    public void Crash()
    {
        _hasCrashed = true;
        _log.Warn("crashes, as the run orders");
        _port.Close();
        _faults?.Disk.Cut();
    }

    /// <summary>Closes endpoints and network, then the stores.</summary>
    public async ValueTask DisposeAsync()
    {
        NodeMeter? running = _hasCrashed || IsBroken ? null : Interlocked.Exchange(ref _meter, null);
        if (running is not null)
            _log.Inform("stops on request");
        _pause?.Set(isPaused: false);
        if (!_hasCrashed)
            _faults?.Disk.Set(DiskTroubles.None); // The stores complete their writes before they close.
        await _opened.DisposeAsync().ConfigureAwait(false);
        if (running is { State: var (applied, hash) })
            _log.Inform($"has stopped at entry {applied}, state {hash:x16}");
    }

    private async Task StartAsync()
    {
        ExperimentDefinition experiment = _options.Experiment;
        NodeCredentials credentials = _opened.Add(NodeCredentials.Load(experiment.Live, Id));
        var services = new NodeServices(experiment, Id, _log);
        var addresses = new AddressBook(experiment);
        Container container = experiment.Deployment.ContainerOf(Id);
        NodeSettings settings = SettingsOf(experiment, container);
        var meter = new NodeMeter { Mix = experiment.Workload.Mix };

        // The journal closes last: the stores write to it until they have closed.
        MappedJournal? file = _options.JournalFolder is { } folderOf ? _opened.Add(new MappedJournal(folderOf(Id))) : null;
        BodyPool? bodies = PoolOf(experiment, container);
        NodeStorage storage = OpenWithinFileLimit(container, StorageSettingsOf(container, settings) with { Bodies = bodies });
        // Read the clock after opening the folder: a start time before its creation would look as if the clock had been set back.
        settings = settings with { StartedAt = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() };
        RequireFramesForLog(storage.Log, settings.Frames);
        LedgerState state = storage.RecoverState();
        AgreementFiles files = storage.OpenAgreement(settings.Peers.NewestVersion);
        _opened.OnClose(() => _history?.Save());
        meter.StartFrom(state);
        _log.Inform($"starts with release {ProgramRelease.Text} in {_options.DataFolder(Id)}, " + (state.Applied == LogIndex.Zero
            ? "without a checkpoint" : $"from its checkpoint at entry {state.Applied}, state {state.Hash:x16}"));
        ArchiveFeed? feed = LedgerSetup.KeepsArchive(settings) ? storage.FeedArchive(state) : null;
        NodeWatch watch = _opened.Add(new NodeWatch(Id, _options, state));
        JournalProbe? journal = file is null ? null : OpenJournal(file, storage, state);

        ActorSystem system = NodeActorSystem.Create();
        _opened.OnClosing(system.Terminate);
        EventLoop loop = NodeActorSystem.LoopOf(system);
        _pause = new LoopPause(loop);
        INodeProbe probe = new ProbeChain(meter, new SubmitterProbe());
        if (settings.IsOrigin)
            probe = new ProbeChain(probe, new OutcomeReports(Id, Executes(settings) ? _shared.Budget.StatusesMax : 0));
        if (feed is not null)
            probe = new ProbeChain(probe, feed);
        probe = new ProbeChain(new NodeEventLog(_log, TimeProvider.System), probe);
        probe = new ProbeChain(watch, probe); // First, so that a status that is final has its trace.
        var gate = new AdmissionGate(
            Id, _shared.Budget.OpenTransactions, AdmissionGate.HorizonOf(experiment),
            journal is null ? probe : new ProbeChain(journal, probe))
        {
            MempoolCapacity = Mempool.CapacityOf(settings.Origin),
        };
        var memory = new CountedMemory(CountedShare(container));
        OperationSessions? operations =
            settings.IsValidator && experiment.Workload.Operations is { } stated ? new OperationSessions(stated.Clients) : null;
        var entry = new NodeEntry(BehindGate(settings), new NodePorts
        {
            Network = _port,
            Log = journal is null ? storage.Log : new BodyReportingLog(storage.Log, Id, journal, ((ExtendedActorSystem)system).Provider),
            State = feed ?? storage.State,
            Archive = watch.Around(feed ?? storage.Archive),
            Compute = _shared.Compute,
            Memory = memory,
            Bodies = bodies,
            Clock = MonotonicClock.Instance,
            Generator = new SeededGenerator(experiment.Seed).Derive("node", Id.Key ^ MonotonicClock.Instance.Now.Nanoseconds),
            Probe = gate,
            Signatures = _shared.Verifier,
            Clients = (IClientPort?)operations ?? NoClients.Instance,
            Peers = new PeerPorts(_port, new OperatorLog(_log))
            {
                Folder = files,
                Archive = feed is null ? null : new ArchiveContent(feed),
                CallMarks = settings.Application is null ? null
                    : _opened.Add(new MappedCallMarks(_options.DataFolder(Id), settings.ApplyParallelism)),
            },
        });
        if (entry.Peers is not { History: { } history, Agreement: { } agreement } peers)
            throw new InvariantException(Id, "a node with a data folder runs all protocols");
        WatchHistory(history, meter);
        _calls = peers.Calls;
        _ = peers.Position.Following.ContinueWith(_ => _shared.Membership.OnFollowing(), TaskScheduler.Default);
        var connections = ConnectionMemory.Of(_shared.Budget);
        NodeEntrance? entrance = !settings.IsOrigin ? null
            : new NodeEntrance(Id, gate, entry.Submit, () => history.Obstacle is null, MonotonicClock.Instance)
            {
                Calls = CallMemory.Of(_shared.Budget),
                Connections = connections,
                Room = entry,
                Bodies = entry.Bodies,
                IsCutOff = () => peers.Readiness.Judge().IsCutOff,
            };
        var queries = new AccountQueries(entry.ReadAccounts, () => peers.Readiness.Judge().Outdated)
        {
            ReadRecord = settings.Records.HasRecords ? entry.ReadRecord : null,
        };
        SocketNetwork network = OpenNetwork(
            NetworkOptions(experiment, addresses, credentials, loop) with { Agreement = agreement, Bodies = entry.Bodies },
            new NodeArrivals(entry.Receiver),
            entrance is null && operations is null ? null
                : new ClientSessions(entrance is null ? null : entrance.Submit, (int)settings.Origin.TransactionBytes, _log)
                {
                    Gate = gate,
                    TrustsDueTimes = _options.JournalFolder is not null,
                    Calls = LedgerSetup.CallsOf(experiment, settings.Origin),
                    Queries = new QuerySessions(queries, experiment.Workload.Accounts.Count),
                    Operate = operations is null ? null : (from, payload) => entry.Operate(operations.Read(from, payload.Span)),
                });
        foreach (IChore chore in peers.Chores)
            _opened.Add(new RunningChore(chore, Break));

        // Start the node before the endpoints, which take long to start: a cluster that was killed as a whole commits again meanwhile.
        system.ActorOf(entry.Props, "node");
        _entry = entry;
        var counters = new NodeCounters(meter, peers, memory, network, storage, _shared.Membership.View, Id, new(_faults?.Disk), container);
        if (journal is not null)
            _opened.OnClose(_shared.Usage!.Add(Id, journal, counters, loop));
        SingleSubmissions? submissions = entrance is null ? null
            : new(entrance, StatusesOf(settings, services), _shared.Verifier, loop.PostAt);
        _opened.Add(services).Start(feed, submissions?.Statuses, agreement.Ledger, peers.Calls);
        var view = new NodeView(Identity(experiment, addresses, settings), counters, Id, submissions, _options.DataFolder(Id))
        {
            Services = services,
            Warm = _shared.Warm,
            Archive = feed,
            Members = peers.Voters,
            Entrance = entrance,
            Connections = connections,
            Accounts = Executes(settings) ? queries : null,
        };
        await OpenEndpointsAsync(view, addresses, credentials, watch).ConfigureAwait(false);
        _meter = meter;
        _log.Inform($"is up; peers and drivers use port {addresses.Peers(Id).Port}, and HTTP uses {addresses.Http(Id).Port}");
    }

    /// <summary>The gate keeps the limits of the mempool, and frees room a moment before the actors do. They must not refuse what it
    /// has let in meanwhile.</summary>
    private static NodeSettings BehindGate(NodeSettings settings) =>
        settings with { Origin = settings.Origin with { MempoolTransactions = int.MaxValue, MempoolBytes = new ByteCount(long.MaxValue) } };

    private static bool Executes(NodeSettings settings) =>
        settings.KeepsAccounts && (settings.IsValidator || settings.Follow != StreamContent.None);

    private StatusTable StatusesOf(NodeSettings settings, NodeServices services) =>
        new(_shared.Budget.RememberedSubmissions, _shared.Budget.StatusesMax, TimeProvider.System)
        {
            Changed = services.Statuses is { } shared ? shared.Share : null,
            MeanBytes = settings.Origin.MeanBytes,
            OrdersNonces = settings.Accounts is { HasNonces: true },
        };

    /// <summary>A node with another history stops its process only if it is alone there: the others may be a healthy majority.</summary>
    private void WatchHistory(HistoryGuard history, NodeMeter meter)
    {
        _history = history;
        history.FoundForeign += _options.Nodes.Count == 1 ? Break : refusal => _log.Fail($"serves nothing: {refusal.Message}");
        meter.Broken += cause =>
        {
            if (!history.Explains(cause))
                Break(cause);
        };
    }

    private NodeStorage OpenStorage(NodeStorageSettings stored)
    {
        StorePath folder = LocalMachine.At(_options.DataFolder(Id));
        NodeStorage storage = _opened.Add(StorageProvider.Open(folder, stored, Break, TimeProvider.System));
        foreach (RecoveryNote note in storage.RecoveryNotes)
            _log.Warn(note.ToString());
        return storage;
    }

    private SocketNetwork OpenNetwork(SocketNetworkOptions options, NodeArrivals arrivals, ClientSessions? sessions)
    {
        SocketNetwork network = _opened.Add(new SocketNetwork(
            options, _faults is null ? arrivals : new CutArrivals(arrivals, _faults.Paths), sessions, OnNetworkEvent));
        _network = network;
        _port.Bind(_faults is null ? network : new CutPort(network, _faults.Paths), network);
        network.Start();
        // Business and slim nodes talk to each other only along a tree. Such a lane connects with its first message.
        foreach (NodeId peer in options.Peers.Keys.Where(p => Id.Role == NodeRole.Validator || p.Role == NodeRole.Validator))
            network.Connect(peer);
        return network;
    }

    private async Task OpenEndpointsAsync(NodeView view, AddressBook addresses, NodeCredentials credentials, NodeWatch watch) =>
        _opened.Add(await NodeEndpoints.StartAsync(view, watch.Complete(new EndpointSettings
        {
            Address = IPAddress.Parse(_options.Experiment.Live.Listen),
            Port = addresses.Http(Id).Port,
            Token = credentials.Token,
            Certificate = credentials.Certificates?.Own,
            IsTokenOptional = _options.Experiment.Live.Access == ClientAccess.Closing,
            RequiresTls = ClientTls.IsRequired(_options.Experiment),
            TrustsDueTimes = _options.JournalFolder is not null,
            SubmissionTimeout = EndpointSettings.UsualSubmissionTimeout * _options.Experiment.Live.Slowdown,
            SampleInterval = TimeSpan.FromSeconds(_options.Experiment.Live.HardwareSlowdown),
            StreamAgeMax = _options.Experiment.Live.StreamAgeMax is { } age ? TimeSpan.FromSeconds(age.Seconds) : null,
            OtlpEndpoint = _options.OtlpEndpoint,
            Failed = problem => _log.Fail($"an endpoint failed: {problem}"),
        })).ConfigureAwait(false));

    private MemoryLimitException OutOfHeap() => new($"its process has filled the {ProcessBudget.Text(_shared.Budget.Heap)} that a limit of "
        + $"{ProcessBudget.Text(_shared.Budget.Limit)} leaves for the managed heap; give its container more `memory`.");

    private void OnNetworkEvent(NetworkEvent what)
    {
        _peerLog.On(what);
        if (what is PeerConnected { Class: TrafficClass.Control, Peer: var peer })
            _entry?.Connected(peer);
    }

    /// <summary>Opens the journal, and records first what the node found on its disk.</summary>
    private JournalProbe OpenJournal(MappedJournal file, NodeStorage storage, LedgerState state)
    {
        var probe = new JournalProbe(MonotonicClock.Instance, file, _options.JournalsMessages);
        RecoveredLog recovered = storage.Log.Recover();
        if (Id.Role == NodeRole.Validator)
            BodyReportingLog.ReportFound(storage, state.Applied, Id, probe);
        // An empty disk does not show whether a node ran before. A validator reports that with a new disk generation.
        if (Id.Role != NodeRole.Validator || recovered.Incarnation > 0 || recovered.State is not null || state.Applied > LogIndex.Zero)
            probe.On(new Restarted(Id, state));
        return probe;
    }
}
