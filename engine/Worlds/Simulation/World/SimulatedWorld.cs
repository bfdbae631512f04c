using Akka.Actor;
using Aurigraph.Checkers;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Elections;
using Aurigraph.Simulation.Faults;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Load;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Peers;
using Aurigraph.Simulation.Profiling;
using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Clients;
using Aurigraph.Worlds.Clients.Operations;
using Aurigraph.Worlds.Clients.Queries;
using Aurigraph.Worlds.Events;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.World;

/// <summary>The simulated world of one experiment: containers, nodes, network, load and faults on one kernel.</summary>
internal sealed class SimulatedWorld : IDisposable
{
    private readonly VirtualActorSystem _actors;
    private readonly NodeMap<SimulatedNode> _byId = new();
    private readonly SimulatedDriver? _driver;
    private QueryLoad? _queries;

    public SimulatedWorld(ExperimentDefinition experiment, Trace trace, IEventLog? log = null)
    {
        Experiment = experiment;
        Dictionary<NodeId, MemoryFolder> foreignDisks = ForeignNode.DisksFor(experiment);
        Kernel = new Kernel();
        Trace = trace;
        Window = new RunWindow(VirtualTime.Zero + experiment.Warmup, VirtualTime.Zero + experiment.LoadTime);
        _actors = VirtualActorSystem.Create(Kernel, trace);
        var seeds = new SeededGenerator(experiment.Seed);
        var messageCosts = new MessageCosts(experiment.Costs.MessageConstantNs, experiment.Costs.MessagePerByteNs)
        {
            CompressPerByteNs = experiment.Costs.CompressPerByteNs,
            DecompressPerByteNs = experiment.Costs.DecompressPerByteNs,
        };
        Network = new VirtualNetwork(Kernel, experiment.Network, seeds.Derive("network"), messageCosts)
        {
            Resolution = Granularity.Resolution(experiment.Costs.Quantum),
            Random = new RandomBytes(WireCompression.SignatureShare(experiment)),
        };
        Recorder = new Recorder(
            new KernelClock(Kernel),
            Window,
            new VotingConfiguration(experiment.FirstVoters, experiment.Consensus.Quorum),
            new SafetySettings(experiment.SafetyChecks, experiment.Consensus.Dissemination == DisseminationMode.Parallel),
            experiment.Consensus.Heartbeat)
        {
            Log = log,
            Mix = experiment.Workload.Mix,
            AppendDelay = experiment.Consensus.AppendDelay,
            Standstills = { BatchDelay = experiment.Batching.MaxDelay },
        };
        Hosts = [.. experiment.Deployment.Hosts.Select(h => new SimulatedHost(Kernel, h, experiment, Network))];
        var traffic = ClientTraffic.Of(experiment);
        Gateways = new SimulatedGateways(Kernel, experiment);
        if (experiment.Costs.Node.IsStated && Hosts.FirstOrDefault(h => h.Definition.Id == experiment.Workload.ClientHost) is { } shared)
            _driver = new SimulatedDriver(Kernel, shared.Cores, experiment.Costs, traffic is null ? 1 : shared.Definition.Cores);
        if (experiment.Simulation.Detail == SimulationDetail.Full)
            Full = new FullDetail(this, ((ExtendedActorSystem)_actors.System).Provider, foreignDisks);
        Containers = BuildContainers();
        Nodes = _byId.Values();
        Usage = new UsageRecorder(this);
        Resources = new HardwareReader(this);
        Health = new HealthRecorder(this);
        Fills = new FillRecorder(this);
        Lags = new LagRecorder(this);
        Resumption = experiment.MustRecover ? new ResumptionJudge(this) : null;
        Kernel.Polled = experiment.MustRecover ? new EventBudget(this).Check : null;
        Conservation = new ConservationChecks(this);
        Faults = new FaultDriver(Kernel, this);
        Closing = experiment.Simulation.Closing ? new Closing(this) : null;
        Recorder.NodeStopped += OnNodeFailed;
        ChosenLeader.Await(this);
        StartNodes();
        if (experiment.ModelsProcessMemory)
            _ = new FootprintKeeper(this);
        Disks = new DiskKeeper(this);
        StartLoad(seeds);
    }

    /// <summary>The experiment that is run.</summary>
    public ExperimentDefinition Experiment { get; }

    /// <summary>The kernel, which provides time and events.</summary>
    public Kernel Kernel { get; }

    /// <summary>The trace of the run.</summary>
    public Trace Trace { get; }

    /// <summary>The measurement window.</summary>
    public RunWindow Window { get; }

    /// <summary>Whether the window has ended before the load.</summary>
    public bool IsWindowCut => Window.End < VirtualTime.Zero + Experiment.LoadTime;

    /// <summary>The network.</summary>
    public VirtualNetwork Network { get; }

    /// <summary>Records the measurements.</summary>
    public Recorder Recorder { get; }

    /// <summary>The hosts, in the order of the scenario. Containers can also run without a host.</summary>
    public IReadOnlyList<SimulatedHost> Hosts { get; }

    /// <summary>The containers, in deployment order.</summary>
    public IReadOnlyList<SimulatedContainer> Containers { get; }

    /// <summary>The nodes, in order of their names.</summary>
    public IReadOnlyList<SimulatedNode> Nodes { get; }

    /// <summary>Resource usage in the measurement window.</summary>
    public UsageRecorder Usage { get; }

    /// <summary>Use of resources over time.</summary>
    public HardwareReader Resources { get; }

    /// <summary>Measures the causes of waiting; null in a run that is only checked or counted.</summary>
    public Profiler? Profiler { get; set; }

    /// <summary>Availability of the nodes.</summary>
    public HealthRecorder Health { get; }

    /// <summary>Growth of whatever can fill up.</summary>
    public FillRecorder Fills { get; }

    /// <summary>How far nodes are behind the log.</summary>
    public LagRecorder Lags { get; }

    /// <summary>Checks that commits resume in time; null unless the experiment must recover.</summary>
    public ResumptionJudge? Resumption { get; }

    /// <summary>The room on the disks whose size is stated.</summary>
    public DiskKeeper Disks { get; }

    /// <summary>Checks that the hardware neither loses nor invents anything.</summary>
    public ConservationChecks Conservation { get; }

    /// <summary>Injects the scheduled faults.</summary>
    public FaultDriver Faults { get; }

    /// <summary>Ends the run with <c>simulation.closing</c>; null without that.</summary>
    public Closing? Closing { get; }

    /// <summary>The gateways that the scenario places.</summary>
    public SimulatedGateways Gateways { get; }

    /// <summary>What the world has in addition with <c>simulation.detail: full</c>; null otherwise.</summary>
    public FullDetail? Full { get; }

    /// <summary>The clients that submit transactions.</summary>
    public TransactionLoad Load { get; private set; } = null!;

    /// <summary>The clients of the key-value store; null when the experiment has none.</summary>
    public OperationLoad? Operations { get; private set; }

    /// <summary>Whether nothing is in flight, all running nodes that follow the log have applied all committed entries, and nothing
    /// is <see cref="Unfinished"/>.</summary>
    public bool IsQuiet =>
        Recorder.Transactions.InFlight == 0 && (Closing is null ? Load.Held : Sendable) == 0 && Operations is null or { IsQuiet: true }
        && _queries is null or { IsOver: true } && !Lagging.Any() && !Unfinished.Any();

    /// <summary>The transactions that clients hold, although a node could take them.</summary>
    public long Sendable => Full is { Agreement.IsLoadDue: false } ? 0 : Load.CountSendable();

    /// <summary>What else a run must finish in order to recover, as clauses.</summary>
    public IEnumerable<string> Unfinished =>
        (Closing?.Backlog ?? []).Concat(Full is not null && Experiment.MustRecover ? Full.Backlog : []);

    /// <summary>The running nodes that follow the log and have not applied all committed entries.</summary>
    public IEnumerable<SimulatedNode> Lagging => Nodes.Where(n => n.IsUp && n.Follows
        && Recorder.Commits.AppliedBy(n.Id).Index < Recorder.Commits.Committed);

    /// <summary>The work so far. The cost table must describe this project's node.</summary>
    public CountedWork CountWork() => new(
        Nodes.ToDictionary(n => n.Id, n => n.Work!), _driver?.Read(), [.. Hosts.Select(h => h.Overhead?.Read()).OfType<WorkCounts>()]);

    /// <summary>Finds a node by its ID.</summary>
    public SimulatedNode Find(NodeId id) => _byId[id] ?? throw new KeyNotFoundException($"The deployment has no {id}.");

    /// <summary>Throws if an actor threw outside the supervision of its node. This is a bug in the program, not a result of the
    /// run.</summary>
    /// <exception cref="ActorFailedException">An actor threw.</exception>
    public void ThrowIfFailed()
    {
        if (Recorder.Safety.Violations.Count == 0)
            _actors.ThrowIfFailed();
    }

    /// <inheritdoc/>
    public void Dispose() => _actors.Dispose();

    private List<SimulatedContainer> BuildContainers()
    {
        var parts = new WorldParts(Kernel, _actors, Network, Experiment, Recorder, () => Operations)
        {
            Driver = _driver,
            Gateways = Gateways,
            Full = Full,
            Lanes = Full is not null || GatewayChecks.AreRun(Experiment) ? new LaneKeeper(Network) : null,
        };
        var settings = new NodeSettingsBuilder(Experiment, Experiment.Simulation.Constants);
        var containers = new List<SimulatedContainer>();
        var hosts = Hosts.ToDictionary(h => h.Definition.Id, StringComparer.Ordinal);
        double quotas = Experiment.Deployment.Containers.Count(c => c is { Host: null, HasQuota: true });
        int quotasMade = 0;
        foreach (Container definition in Experiment.Deployment.Containers)
        {
            SimulatedHost? host = definition.Host is { } id ? hosts[id] : null;
            double quotaPhase = definition is { Host: null, HasQuota: true } ? quotasMade++ / quotas : 0;
            NetworkHost? onNetwork = definition.HostOnNetwork is { } shared ? hosts[shared].Network : null;
            var container = new SimulatedContainer(Kernel, definition, Experiment, Network, host, quotaPhase, onNetwork);
            for (int i = 0; i < definition.Nodes.Count; i++)
            {
                var node = new SimulatedNode(settings.Build(definition, i), container, i, parts);
                container.Nodes.Add(node);
                _byId.At(node.Id) = node;
            }
            containers.Add(container);
        }
        return containers;
    }

    private void StartNodes()
    {
        foreach (SimulatedContainer container in Containers)
            container.Start();
        // In a network that is being founded or upgraded, a crash at the very beginning means that a node has never run.
        bool startsAll = Experiment.Simulation is { Founding: false, StoredProtocol: null };
        IEnumerable<CrashFault> early = Experiment.Faults.OfType<CrashFault>()
            .Where(crash => !startsAll && crash is { At.Nanoseconds: 0, RestartAfter: null });
        NodeId[] late = [.. Experiment.Joining, .. early.SelectMany(crash => Experiment.Deployment.NodesOf(crash.Target))];
        foreach (SimulatedNode node in Nodes.Where(n => !n.Container.LacksMemory && !late.Contains(n.Id)))
            node.Start();
    }

    private void StartLoad(SeededGenerator seeds)
    {
        var time = new SimulatedClientClock(Kernel);
        NodeId[] origins = [.. Nodes.Select(n => n.Id).Where(id => id.Role == Experiment.Workload.SubmitTo)];
        Load = new TransactionLoad(time, new SimulatedOrigins(this), Experiment, origins, seeds);
        Recorder.Clients = Load.WaitsForAnswers ? Load : null;
        if (Experiment.Workload.QueriesPerTransaction > 0)
            _queries = new QueryLoad(time, new SimulatedOrigins(this), Experiment, origins, id => Find(id).Queries!, Recorder.On);
        if (Experiment.Workload.Operations is { } operations)
        {
            Operations = new OperationLoad(
                time,
                operations,
                Experiment.Workload.ClientLatency,
                Window.End,
                Nodes.Where(n => n.Id.Role == NodeRole.Validator),
                seeds.Derive("operations"))
            {
                Slowdown = Experiment.Live.Slowdown,
            };
        }
    }

    /// <summary>Crashes a node that broke an invariant. This is an event of its own, because the node may have failed inside a
    /// handler.</summary>
    private void OnNodeFailed(NodeId id) => Kernel.Post(new NodeFailure(Find(id)));

    private sealed class NodeFailure(SimulatedNode node) : IKernelEvent
    {
        public void Fire(long argument)
        {
            node.HasFailed = true;
            node.Crash();
        }
    }
}
