using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Clients;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Exercises;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Peers;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.World;

/// <summary>What a world has in addition with <c>simulation.detail: full</c>: transactions with bytes, encoded messages, jobs that are
/// carried out, and a plain model that all nodes are compared with.</summary>
internal sealed class FullDetail
{
    private readonly SimulatedWorld _world;
    private readonly SeededGenerator _draws;
    private readonly ReadinessAudit _readiness;
    private readonly JournalAudit _journal;
    private readonly FrameDamage _frames;
    private readonly TrafficAudit _traffic;
    private readonly CalmAudit? _calm;
    private readonly SortedList<NodeId, WarningAudit> _warnings = [];

    /// <summary>Adds the detail to a world that has its recorder, but no nodes yet.</summary>
    public FullDetail(SimulatedWorld world, IActorRefProvider actors, IReadOnlyDictionary<NodeId, MemoryFolder> foreignDisks)
    {
        (_world, Actors, ForeignDisks) = (world, actors, foreignDisks);
        _draws = new SeededGenerator(Experiment.Seed).Derive("full detail");
        var rude = RudeClient.Of(Experiment, _draws.Derive("changed calls"));
        Transactions = new DrawnTransactions(Experiment, _draws.Derive("transactions"), rude);
        Application = new ApplicationAudit(Experiment, Note, rude);
        Ledger = new LedgerAudit(world, Note, Application);
        _readiness = new ReadinessAudit(world, Note);
        (_journal, _traffic) = (new JournalAudit(new KernelClock(Kernel), Note), new TrafficAudit(world, Note));
        _frames = new(() => Kernel.Now < world.Window.End ? Experiment.Simulation.DamagedBodies : 0, _draws.Derive("frames"), Note);
        _calm = CalmAudit.IsCalm(Experiment) ? new CalmAudit(world, Note) : null;
        Agreement = new PlainAgreement(world);
        Crashes = CrashSampler.IsUsedIn(Experiment) ? new CrashSampler(this, _draws.Derive("crash trials")) : null;
        Idle = new IdleAudit(world, this, _draws);
        Kernel.Post(_readiness);
        if (Experiment.MustRecover)
            Kernel.Post(new StreamAudit(world, Note));
        string[] properties =
        [
            DurabilityAudit.Property, LedgerAudit.Property, ArchiveAudit.Property, ReadinessAudit.Property, LimitAudit.Property,
            JournalAudit.Property, WarningAudit.Property,
        ];
        foreach (string property in properties)
            Recorder.Audited.Add(property);
        if (Experiment.Workload.Mix is not null)
            Recorder.Audited.Add(ApplicationAudit.Property);
        if (foreignDisks.Count > 0 || Experiment.Faults.Any(fault => fault is CrashFault { Repair: FolderPart.Results }))
            Recorder.Audited.Add(ForeignNode.Property);
        if (Experiment.Simulation.Closing)
            Recorder.Audited.Add(StoreExercises.Property);
        if (IsCalm)
            Recorder.Audited.Add(CalmAudit.Property);
        if (RecipeClient.PayerOf(Experiment) is null)
            return;
        Client = new RecipeClient(world, Ledger, _draws.Derive("client"), Note);
        Kernel.Post(Client);
        Recorder.Audited.Add(RecipeClient.Property);
    }

    /// <summary>The experiment that is run.</summary>
    public ExperimentDefinition Experiment => _world.Experiment;

    /// <summary>Provides time and events.</summary>
    public Kernel Kernel => _world.Kernel;

    /// <summary>Records the measurements.</summary>
    public Recorder Recorder => _world.Recorder;

    /// <summary>The provider of all actors.</summary>
    public IActorRefProvider Actors { get; }

    /// <summary>Makes the transactions of the clients.</summary>
    public DrawnTransactions Transactions { get; }

    /// <summary>The stores of all nodes.</summary>
    public IEnumerable<StoresOnFiles> Stores => _world.Nodes.Select(node => (StoresOnFiles)node.Stores);

    /// <inheritdoc cref="ForeignNode.DisksFor"/>
    public IReadOnlyDictionary<NodeId, MemoryFolder> ForeignDisks { get; }

    /// <summary>Compares the nodes with the plain model.</summary>
    public LedgerAudit Ledger { get; }

    /// <summary>Checks the application.</summary>
    public ApplicationAudit Application { get; }

    /// <summary>The client that follows the recipe; null if the experiment has none.</summary>
    public RecipeClient? Client { get; }

    /// <summary>What protocols and clients have yet to do although nothing is in their way, as clauses.</summary>
    public IEnumerable<string> Backlog => (Client?.Backlog is { } open ? [open] : Enumerable.Empty<string>())
        .Concat(PeerBacklog.Of(_world)).Concat(HistoryAudit.Backlog(_world))
        .Concat(Idle.HasRun ? Idle.Backlog.Concat(OwedAtRest).Concat(Idle.OpenFiles) : []);

    /// <summary>Audits the nodes once the run has closed.</summary>
    public IdleAudit Idle { get; }

    /// <inheritdoc cref="CalmAudit.IsCalm"/>
    public bool IsCalm => _calm is not null;

    /// <summary>Says which protocol version and which transactions are due.</summary>
    public PlainAgreement Agreement { get; }

    /// <summary>Tries crashes and damage on copies of the disks; null if the experiment gets no such trials.</summary>
    public CrashSampler? Crashes { get; }

    /// <summary>The nodes of the scenario with which a node starts now.</summary>
    public IEnumerable<SimulatedNode> Listed => _world.Nodes.Where(node => _world.Closing?.HasRemoved(node) != true);

    /// <summary>What the audits that have followed the run expect of an idle network.</summary>
    private IEnumerable<string> OwedAtRest => _world.Nodes.Where(node => node.IsUp).SelectMany(node => _warnings[node.Id].Backlog)
        .Concat(_traffic.Backlog).Concat(_calm?.Backlog ?? []);

    /// <summary>Records a violation, if there is one and safety is checked.</summary>
    public void Note(string? violation) => Recorder.Safety.Note(Experiment.SafetyChecks ? violation : null);

    /// <summary>Completes the ports of a node that starts.</summary>
    public NodePorts Complete(SimulatedNode node, NodeSettings settings, NodePorts ports)
    {
        if (!node.IsForeign)
            Ledger.OnState(node.Id, ports.State.Recover() ?? LedgerState.Empty);
        var audits = new ProbeChain(new ProbeChain(Ledger, _readiness), new ProbeChain(new LimitAudit(Experiment, Note), _journal));
        audits = _calm is null ? audits : new ProbeChain(audits, _calm);
        if (settings is { Executes: true, WholeCheckpointEntries: null } && ports.State.IsDurable)
            audits = new ProbeChain(audits, new BufferAudit(settings, ports.State, Note));
        return ports with
        {
            Network = new EncodingPort(node.Id, ports.Network, _frames, _traffic),
            Bodies = LentBytes.NewPool(),
            Compute = new WorkingCompute(ports.Compute, ports.Generator.Derive("jobs"), Actors),
            Probe = node.IsForeign ? ports.Probe : new ProbeChain(ports.Probe, audits),
            Peers = ports.Peers! with { Log = _warnings[node.Id] = new WarningAudit(node, this, ports.Peers.Log) },
            Signatures = Experiment.Crypto.Scheme == SignatureScheme.None ? null : new MarkedSignatures(),
        };
    }

    /// <summary>Gives a submission for a node its bytes. Some clients also ask a node for an account and a record.</summary>
    public TransactionGroup Fill(NodeId node, TransactionGroup group)
    {
        if (Transactions.DrawQuestion() is { } account)
        {
            SimulatedNode asked = _world.Nodes[(int)_draws.NextInt64(_world.Nodes.Count)];
            asked.ReadAccount(account, reading => Ledger.OnReading(asked.Id, account, reading));
            if (Transactions.LastKey() is { } key)
                asked.ReadRecord(key, reading => Ledger.OnReading(asked.Id, key, reading));
        }
        return Transactions.Fill(group);
    }

    /// <summary>Checks the archives of the running nodes, at the end of the run.</summary>
    public void CheckArchives()
    {
        foreach (StoresOnFiles stores in Stores)
            Note(stores.CheckArchive());
    }
}
