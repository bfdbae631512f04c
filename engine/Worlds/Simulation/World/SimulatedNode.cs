using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node;
using Aurigraph.Node.Admission;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Clients;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Load;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Peers;
using Aurigraph.Simulation.Profiling;
using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Clients.Operations;
using Aurigraph.Worlds.Load;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.World;

/// <summary>A simulated node over all its incarnations. Its durable stores survive a crash; everything else is created anew at each
/// start.</summary>
internal sealed class SimulatedNode : IOperationTarget
{
    private readonly Kernel _kernel;
    private readonly VirtualActorSystem _actors;
    private readonly VirtualNetwork _network;
    private readonly ExperimentDefinition _experiment;
    private readonly Recorder _recorder;
    private readonly NodeSettings _settings;
    private readonly VirtualStateStore _state;
    private readonly LogReader _logReader;
    private readonly SeededGenerator _generator;
    private readonly Func<IClientPort?> _clients;
    private readonly NodeThreads? _threads;
    private readonly SimulatedDriver? _driver;
    private readonly ClientSocket? _socket;
    private readonly LaneKeeper? _keeper;
    private readonly FullDetail? _full;
    private ClientPath? _path;
    private readonly long _openMax;
    private readonly ApplyClock _apply = new();
    private AdmissionGate? _admission;
    private IActorRef? _actor;
    private ClientGate? _gate;
    private IncarnationProbe? _probe;
    private NodeEntry? _entry;
    private readonly BatchTimes? _batchTimes;
    private int _starts;
    private bool _isStoppedByDisk;

    public SimulatedNode(NodeSettings settings, SimulatedContainer container, int index, WorldParts parts)
    {
        if (parts.Full is not null && OutcomeMemory.IsKeptBy(parts.Experiment, settings.Self.Role))
        {
            ProcessBudget budget = parts.BudgetOf(container.Definition);
            settings = settings with { KeptOutcomes = budget.KeptOutcomes };
            LacksRoomForOutcomes = OutcomeMemory.Shortfall(parts.Experiment, budget) is not null;
        }
        (_settings, _batchTimes) = (settings, parts.BatchTimes);
        Container = container;
        Index = index;
        (_kernel, _actors, _network) = (parts.Kernel, parts.Actors, parts.Network);
        (_experiment, _recorder, _clients) = (parts.Experiment, parts.Recorder, parts.Clients);
        _generator = new SeededGenerator(parts.Experiment.Seed).Derive("node", settings.Self.Key);
        (Clock, _keeper) = (new NodeClock(parts.Kernel), parts.Lanes);
        (_full, _openMax) = (parts.Full, settings.Origin.MempoolTransactions);
        NetworkNode = parts.Network.AddNode(settings.Self, container.Network, index, container.Definition.Region);
        (_threads, _driver) = (container.Loops.Count > 0 ? CreateThreads() : null, parts.Driver);
        if (_threads is not null && settings.IsOrigin)
        {
            _socket = new ClientSocket(_threads.Loop, _experiment.Costs.MessagePerByteNs, settings.Origin.MeanBytes, Admit);
            _path = parts.Traffic is null ? null : new ClientPath(parts, container, _threads, group => Receive(group));
            _openMax = _experiment.ModelsProcessMemory ? parts.BudgetOf(container.Definition).OpenTransactions : _openMax;
        }
        _state = new VirtualStateStore(
            parts.Kernel,
            container.Disk,
            container.Cores,
            index,
            container.OnDisk(index),
            new StoreShape(parts.Experiment, container.Definition, container.Store),
            parts.Experiment.Storage.Engine != StateEngine.Memory,
            Math.Max(1, settings.StateBytesPerTransaction.Bytes),
            _threads)
        {
            Cache = parts.Experiment.Storage.Sync == SyncMode.None ? new PageCache(parts.Kernel) : null,
        };
        long segmentBytes = parts.Full is null ? DiskFootprint.SegmentBytes : _experiment.Simulation.SegmentSize.Bytes;
        _logReader = container.NewLogReader(index, segmentBytes, _experiment.Costs, _experiment.Storage.Sync);
        bool isSlim = settings.Self.Role == NodeRole.Slim;
        var hardware = new StoreHardware(
            container.Disk, container.OnDisk(index), isSlim ? null : _threads?.Writer, isSlim ? _threads?.Writer : null, _state,
            _logReader);
        Stores = parts.Full is { } full
            ? new StoresOnFiles(this, settings, hardware, full, _generator, OnDiskFailed)
            : new ModelledStores(settings, hardware, parts, _generator, OnDiskFailed);
        if (settings.IsOrigin && QueryTraffic.Of(_experiment) is { } queries)
            Queries = new QueryPath(parts, this, queries, new QueriedLedger(parts, this, queries, _apply, _state.Reader));
    }

    /// <summary>The node's ID.</summary>
    public NodeId Id => _settings.Self;

    /// <summary>The container that the node runs in.</summary>
    public SimulatedContainer Container { get; }

    /// <summary>The node's index within its container, from 0.</summary>
    public int Index { get; }

    /// <summary>The node's entry in the network.</summary>
    public NetworkNode NetworkNode { get; }

    /// <summary>The node's log, state and archive.</summary>
    public INodeStores Stores { get; }

    /// <summary>The node's clock.</summary>
    public NodeClock Clock { get; }

    /// <summary>The protocols that it runs beside ordering; null while it is down, and in a world without them.</summary>
    public PeerProtocols? Peers => _entry?.Peers;

    /// <summary>Its lanes; null whenever <see cref="Peers"/> is.</summary>
    public SimulatedLanes? Lanes { get; private set; }

    /// <summary>The endpoints of its latest incarnation; null unless the world has clients that use them.</summary>
    public ClientDoor? Door { get; private set; }

    /// <summary>The way of queries to it; null if it gets none.</summary>
    public QueryPath? Queries { get; }

    /// <summary>Whether it speaks the newest protocol version from its next start on, whatever the scenario holds it at.</summary>
    public bool IsUpgraded { get; set; }

    /// <summary>The newest protocol version that its next start speaks.</summary>
    public int NewestVersion => IsUpgraded ? PeerVersions.Newest : _experiment.Live.NewestVersion;

    /// <summary>Whether it has ever started.</summary>
    public bool HasRun => _starts > 0;

    /// <inheritdoc cref="INodeStores.IsForeign"/>
    public bool IsForeign => Stores.IsForeign;

    /// <summary>Watches its latest incarnation; null unless that <see cref="IsForeign"/>.</summary>
    public ForeignNode? Foreign { get; private set; }

    /// <summary>Its actors and protocols; empty while it is down.</summary>
    public IEnumerable<object> Parts => _actor is null ? [] : [.. VirtualActorSystem.InstancesOf(_actor), _entry!];

    /// <summary>Whether its memory holds the outcomes of transfers for less than <see cref="OutcomeMemory.Seconds"/>.</summary>
    public bool LacksRoomForOutcomes { get; }

    /// <summary>The activity of the node's state store so far.</summary>
    public StoreUsage Store => _state.Usage;

    /// <summary>The size of the existing accounts in bytes.</summary>
    public long StateBytes => _state.StateBytes;

    /// <summary>The bytes that the files of its state store take now.</summary>
    public double StateDiskBytes() => _state.DiskBytes();

    /// <summary>Bytes of state that were flushed but not merged yet.</summary>
    public long StoreDebt => _state.Debt;

    /// <inheritdoc cref="Compaction.TakeLeastDebt"/>
    public long TakeLeastStoreDebt() => _state.TakeLeastDebt();

    /// <summary>The time that the node has spent applying, or looking up accounts if that is longer. The two overlap.</summary>
    public Duration ApplyTime => Duration.Max(_apply.BusyUntil(_kernel.Now), _state.Reader.Busy);

    /// <summary>Whether the node is running.</summary>
    public bool IsUp => _actor is not null;

    /// <summary>When it went down together with its machine; null if it is up, or if only its process has ended.</summary>
    public VirtualTime? MachineLostAt { get; set; }

    /// <summary>Whether the node follows the committed log.</summary>
    public bool Follows => _settings.IsValidator || _settings.Follow != StreamContent.None;

    /// <summary>The incarnation that the node puts into its batch IDs; 0 while it is down.</summary>
    public long CurrentIncarnation => IsUp ? Stores.Log.Recover().Incarnation : 0;

    /// <summary>The number of starts after the first.</summary>
    public int Restarts => Math.Max(0, _starts - 1);

    /// <summary>How often the node's disk was emptied.</summary>
    public int Wipes { get; private set; }

    /// <summary>Bytes of bodies that a slim node has applied or is checking, and that are not in its archive yet. 0 for a relay, whose
    /// memory also holds what it keeps for its children.</summary>
    public long UnarchivedBytes => DiskFootprint.Archives(Container.Definition) && _settings.Children.Count == 0
        ? Container.Memory.UsedBy(Index, MemoryAccount.Bodies).Bytes : 0;

    /// <summary>Whether the node stopped itself because of a broken invariant. It is then not started again.</summary>
    public bool HasFailed { get; set; }

    /// <summary>The node's work so far; null if the cost table does not describe this project's node.</summary>
    public WorkCounts? Work => _threads?.Read(Store);

    /// <summary>What it has spent its CPU time on.</summary>
    public NodeWork Times => field ??= new NodeWork(this, _experiment.Costs);

    /// <summary>Whether looking up accounts has taken longer than applying so far.</summary>
    public bool WaitsForAccounts => _state.Reader.Busy > _apply.BusyUntil(_kernel.Now);

    /// <summary>Its threads; null if the cost table does not describe them.</summary>
    public NodeThreads? Threads => _threads;

    private ProcessRuntime Runtime => Container.Runtimes[Container.Cores.ProcessOf(Index)];

    /// <summary>Starts a new incarnation from the durable stores.</summary>
    public void Start()
    {
        if (IsUp || HasFailed)
            return;
        if (Stores.Open() is { } refusal)
        {
            _recorder.On(new StartRefused(Id, refusal));
            return;
        }
        _starts++;
        MachineLostAt = null;
        if (_starts > 1 && !IsForeign)
            _recorder.On(new Restarted(Id, Stores.State.Recover() ?? LedgerState.Empty));
        if (_threads is not null)
            Runtime.OnStarted(_threads);
        _state.Open();
        Container.Memory.ResetLimitReport();
        IMemoryPort memory = Container.Memory.Open(Index);
        var port = new DeferredPort();
        _gate = new ClientGate(_clients);
        _probe = new IncarnationProbe(Id, OpenEntrance());
        Lanes = _keeper is null ? null : new SimulatedLanes(Id, _starts, _keeper, port, Clock, e => _recorder.On(new NodeFailed(Id, e)));
        var ports = new NodePorts
        {
            Network = (INetworkPort?)Lanes ?? port,
            Peers = Lanes is null ? null : new PeerPorts(Lanes, new LoggedLines(Id, _probe)),
            Log = Stores.Log,
            State = Stores.State,
            Archive = Stores.Archive,
            Compute = new VirtualCompute(
                _kernel,
                Container.Cores,
                Index,
                _experiment.Costs,
                _apply,
                _state.Reader,
                _settings.IsOrigin ? _settings.Validators.Except(_settings.Joining).Count(v => v != Id) : 0)
            {
                Work = Times,
                Threads = _threads,
                Driver = _driver,
                Batches = _batchTimes,
                LanesMax = Container.Store.Parallelism,
            },
            Memory = memory,
            Clock = Clock,
            Generator = _generator.Derive("incarnation", _starts),
            Probe = _probe,
            Clients = _gate,
        };
        (NodeSettings settings, ports) = Stores.Complete(_settings, ports);
        _entry = new NodeEntry(settings, ports);
        Door?.Open(_admission!, _entry, (int)_settings.Origin.TransactionBytes, group =>
        {
            _recorder.On(new Submitted(Id, group));
            Enter(group);
        });
        port.Bind(_network.Connect(Id, Lanes ?? _entry.Receiver, memory));
        Lanes?.Open(_entry);
        Stores.Serve(_entry);
        _actor = _actors.System.ActorOf(_entry.Props, _starts == 1 ? Id.ToString() : $"{Id}.{_starts}");
    }

    /// <summary>Crashes the node. Its ports are closed, and it handles no further message, not even in this instant. Data that is not
    /// durable is lost.</summary>
    /// <param name="disk">What it is to find on its disk. That decides what becomes of the writes in progress.</param>
    public void Crash(DiskAfterCrash disk = DiskAfterCrash.Kept)
    {
        if (_actor is null)
            return;
        Stores.Close(disk);
        _network.Disconnect(Id);
        Lanes?.Close();
        Lanes = null;
        _gate!.IsCut = true;
        Container.Cores.Cancel(Index);
        if (_threads is not null)
            Runtime.OnCrashed(_threads);
        Container.Disk.Cancel(Container.OnDisk(Index));
        _logReader.Cancel();
        if (disk is not (DiskAfterCrash.Kept or DiskAfterCrash.Torn))
            _logReader.ClearCache();
        Container.Memory.Close(Index);
        _state.Close();
        _apply.Clear(_kernel.Now);
        VirtualActorSystem.Halt(_actor);
        _actor = null;
        _entry = null;
        _probe!.Die();
        _socket?.Flush();
        Queries?.Drop();
        _path?.Flush();
    }

    /// <summary>Empties the disk while the node is down. The node then starts with a new disk generation and no memory of earlier
    /// incarnations.</summary>
    public void Wipe()
    {
        if (IsUp)
            return;
        Wipes++;
        Stores.Wipe();
        _state.Wipe();
    }

    /// <summary>Loses all writes that were not synced, as after a power failure, while the node is down.</summary>
    public void LoseUnsynced()
    {
        if (!IsUp)
            Stores.LoseUnsynced();
    }

    /// <summary>Replaces the disk with a copy that is not synced, while the node is down.</summary>
    public void RestoreBackup()
    {
        if (!IsUp)
            Stores.RestoreBackup();
    }

    /// <summary>Flips a bit in the log while the node is down.</summary>
    public void DamageLog()
    {
        if (!IsUp)
            Stores.DamageLog();
    }

    /// <summary>Requests to the disk fail from now on. The node stops at the first one.</summary>
    public void BeginDiskErrors(DiskRequests requests) => Stores.Errors.Add(requests);

    /// <summary>A fault of the disk ends.</summary>
    /// <returns>Whether the node stopped because of it, and can start again.</returns>
    public bool EndDiskErrors(DiskRequests requests)
    {
        Stores.Errors.Remove(requests);
        bool wasStopped = _isStoppedByDisk && Stores.Errors.Count == 0;
        _isStoppedByDisk &= !wasStopped;
        // The failure may have come in this very instant, so that its event has yet to stop the node.
        if (wasStopped && IsUp)
            Crash();
        return wasStopped;
    }

    /// <summary>Asks the node to hand over leadership.</summary>
    public void HandOver(NodeId to) => _entry?.HandOver(to);

    /// <summary>Handles a client's operation. A node that is down does not answer.</summary>
    public void Operate(OperationRequest request) => _entry?.Operate(request);

    /// <summary>Asks for an account. Only a running node with balances answers.</summary>
    public void ReadAccount(long account, Action<AccountReading> answered)
    {
        if (_settings.Executes)
            ReadAccounts([account], readings => Array.ForEach(readings ?? [], answered));
    }

    /// <summary>Asks for a record. Only a running node with records answers.</summary>
    public void ReadRecord(string key, Action<RecordReading> answered)
    {
        if (_settings.Executes)
            _entry?.ReadRecord(key, reading => Array.ForEach(reading is null ? [] : [reading], answered));
    }

    /// <summary>Calls <see cref="NodeEntry.ReadAccounts"/>. A node that is down does not answer.</summary>
    public void ReadAccounts(long[] accounts, Action<AccountReading[]?> answer) => _entry?.ReadAccounts(accounts, answer);

    /// <summary>Tells a running node which members should vote.</summary>
    public void SetVoters(IReadOnlyList<NodeId> voters) => _entry?.SetVoters(voters);

    /// <summary>Stops this incarnation in an event of its own, because it may be in the middle of a handler.</summary>
    public void StopSoon() => _kernel.Post(new OwnStop(this, _starts));

    /// <summary>Creates what lies between clients and the new incarnation, and returns who gets its events.</summary>
    private INodeProbe OpenEntrance()
    {
        bool isClosing = _experiment.Simulation.Closing;
        Foreign = IsForeign ? new ForeignNode(this, _full!, _actors) : null;
        INodeProbe watchers = (INodeProbe?)Foreign ?? _recorder;
        bool hasDoor = _settings.IsOrigin && _full is not null && (isClosing || _full.Client is not null);
        Door = hasDoor ? new ClientDoor(_kernel, this, LedgerSetup.CallsOf(_experiment, _settings.Origin), watchers) : null;
        watchers = Door ?? (isClosing ? new ProbeChain(watchers, new SubmitterProbe()) : watchers);
        if (_socket is null && Door is null)
            return watchers;
        _admission = new AdmissionGate(Id, _openMax, AdmissionGate.HorizonOf(_experiment), watchers)
        {
            MempoolCapacity = Mempool.CapacityOf(_settings.Origin),
        };
        return _admission;
    }

    /// <summary>Stops the node after an error of its disk. This is an event of its own, because the node is in the middle of a
    /// handler.</summary>
    private void OnDiskFailed()
    {
        if (_isStoppedByDisk)
            return;
        _isStoppedByDisk = true;
        _kernel.Post(new DiskFailure(this));
    }

    /// <summary>Submits transactions of clients to the node. If it is down, they are rejected.</summary>
    public void Submit(TransactionGroup group)
    {
        int sent = _path is not null && IsUp ? Send(group, _path) : Receive(group);
        _driver?.OnSubmitted(sent);
    }

    /// <summary>The load is over.</summary>
    public void EndLoad()
    {
        _socket?.EndLoad();
        _path?.Flush();
        _path = null;
    }

    /// <summary>Sends the transactions for which clients and node have room, and returns their number.</summary>
    private int Send(TransactionGroup group, ClientPath path)
    {
        int sent = _admission!.Allow(Math.Min(group.Count, path.Room), path.Waiting, _kernel.Now);
        if (sent > 0)
            path.Send(group.Take(sent));
        if (sent < group.Count)
            Refuse(sent == 0 ? group : group.Split(sent).Tail, RejectionReason.Overloaded);
        return sent;
    }

    /// <summary>Passes transactions to the node's loop, and returns how many the client sends.</summary>
    private int Receive(TransactionGroup group)
    {
        if (_socket is not null && IsUp)
            return _socket.Receive(group, _admission!.Room);
        Admit(group);
        return group.Count;
    }

    /// <summary>Returns how many transactions of a submission the node got.</summary>
    private int Admit(TransactionGroup group)
    {
        if (_entry is null || IsForeign || Door is { IsServing: false })
        {
            Refuse(group);
            return 0;
        }
        _recorder.On(new Submitted(Id, group));
        if ((_admission is null ? group : _admission.Admit(group, _kernel.Now)) is not { } admitted)
            return 0;
        Enter(admitted);
        return admitted.Count;
    }

    private void Enter(TransactionGroup admitted)
    {
        _probe!.OnReceived(admitted.Count);
        _entry!.Submit(LentBytes.Of(admitted, _entry));
    }

    /// <summary>Rejects transactions that do not reach the node, by default because it is down or there is no leader.</summary>
    public void Refuse(TransactionGroup group, RejectionReason reason = RejectionReason.Unreachable)
    {
        _recorder.On(new Submitted(Id, group));
        _recorder.On(new Rejected(Id, reason, group, group.Count));
        (group.Submitter as ISubmitter)?.OnRejected(group.First, group.Count, reason);
    }

    private NodeThreads CreateThreads()
    {
        (CorePool cores, NodeLoop loop) = (Container.Cores, Container.Loops[Index]);
        WriterThread writer = Id.Role == NodeRole.Slim
            ? WriterThread.OfArchive(cores, Index, loop, Container.Disk, Container.OnDisk(Index))
            : WriterThread.OfLog(cores, Index, loop, Container.Disk, Container.OnDisk(Index));
        Bandwidth disk = _experiment.Deployment.DiskOf(Container.Definition)?.Bandwidth ?? _experiment.Costs.DiskBandwidth;
        writer.WaitPerByteNs = _experiment.Storage.Sync == SyncMode.None ? 0 : 1e9 / disk.BytesPerSecond;
        var threads = new NodeThreads(cores, Index, loop, writer, NetworkNode)
        {
            Pools = Runtime.Pools,
            CheckBytes = _experiment.Crypto.CheckAllocation.Bytes,
            PoolsMessages = PooledBodies.AreKept(_experiment.Network),
            PoolsSubmissions = PooledBodies.IncludeSubmissions(_experiment),
        };
        if (LargeSends.LeaveLoop(_experiment, Container.Definition))
            NetworkNode.HandOverSend = () => threads.HandOver(1);
        Runtime.Add(threads);
        return threads;
    }

    private sealed class OwnStop(SimulatedNode node, int start) : IKernelEvent
    {
        public void Fire(long argument)
        {
            if (node._starts == start)
                node.Crash();
        }
    }

    private sealed class DiskFailure(SimulatedNode node) : IKernelEvent
    {
        public void Fire(long argument)
        {
            // If the fault has ended meanwhile, another incarnation runs.
            if (node._isStoppedByDisk)
                node.Crash();
        }
    }
}
