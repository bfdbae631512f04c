using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Clients;
using Aurigraph.Simulation.Cores;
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

    // The nodes that have yet to answer the last question about all accounts.
    private readonly SortedSet<NodeId> _asked = [];
    private readonly SortedList<NodeId, WarningAudit> _warnings = [];
    private RestAudit[] _atRest = [];
    private bool _isAudited;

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
    public IEnumerable<string> Backlog => _asked.Select(node => $"{node} does not answer a question about its accounts")
        .Concat(Client?.Backlog is { } open ? [open] : []).Concat(PeerBacklog.Of(_world)).Concat(_isAudited ? Leftovers : []);

    /// <inheritdoc cref="CalmAudit.IsCalm"/>
    public bool IsCalm => _calm is not null;

    /// <summary>Whether nodes take the kinds of the load. Calls wait until the network has agreed on a version that has them.</summary>
    public bool TakesLoad => Experiment.Workload.Mix is null || _world.Nodes.Any(node => node.Peers?.Agreement!.AllowsCalls == true);

    /// <summary>What the nodes of an idle network have yet to let go of, or to tell their operators.</summary>
    private IEnumerable<string> Leftovers => _atRest.SelectMany(audit => audit.Leftovers)
        .Concat(_world.Nodes.Where(node => node.IsUp).SelectMany(LeftoversOf)).Concat(_traffic.Backlog).Concat(_calm?.Backlog ?? [])
        .Concat(RunningStores.SelectMany(stores => FileAudit.Expired(stores, Experiment)))
        .Concat(RunningStores.SelectMany(stores => FileAudit.Strays(stores, Experiment))).Concat(RunningStores.SelectMany(FileAudit.Open));

    private IEnumerable<StoresOnFiles> RunningStores => _world.Nodes.Where(node => node.IsUp).Select(node => (StoresOnFiles)node.Stores);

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
            Compute = new WorkingCompute(ports.Compute, ports.Generator.Derive("jobs"), Actors),
            Probe = node.IsForeign ? ports.Probe : new ProbeChain(ports.Probe, audits),
            Peers = ports.Peers! with { Log = _warnings[node.Id] = new WarningAudit(node, this, ports.Peers.Log) },
            Signatures = Experiment.Crypto.Scheme == SignatureScheme.None ? null : new MarkedSignatures(),
        };
    }

    /// <summary>Gives a submission for a node its bytes. Some clients also ask a node for an account.</summary>
    public TransactionGroup Fill(NodeId node, TransactionGroup group)
    {
        if (Transactions.DrawQuestion() is { } account)
        {
            SimulatedNode asked = _world.Nodes[(int)_draws.NextInt64(_world.Nodes.Count)];
            asked.ReadAccount(account, reading => Ledger.OnReading(asked.Id, account, reading));
        }
        bool mayDeploy = Experiment.Live.ProtocolVersion is null or >= ProtocolVersions.WithContracts
            || _world.Find(node).Peers?.Agreement!.Status.StateVersion >= ProtocolVersions.WithContracts;
        return Transactions.Fill(group, mayDeploy);
    }

    /// <summary>Checks the archives of the running nodes, at the end of the run.</summary>
    public void CheckArchives()
    {
        foreach (StoresOnFiles stores in Stores)
            Note(stores.CheckArchive());
    }

    /// <summary>Audits a network that has settled. Two nodes that execute are asked for all accounts, and their folders are opened
    /// again. Copies of the folder of one node of each role are repaired, damaged and given other settings.
    /// With more nodes, a run would mostly audit.</summary>
    public void Audit()
    {
        const int AuditedMax = 2;
        _isAudited = true;
        SimulatedNode[] executing = [.. _world.Nodes.Where(node => node.IsUp && node.Id.Role != NodeRole.Slim)];
        long[] accounts = [.. Enumerable.Range(0, (int)Experiment.Workload.Accounts.Count).Select(account => (long)account)];
        foreach (SimulatedNode node in executing.OrderBy(_ => _draws.NextUInt64()).Take(AuditedMax))
        {
            _asked.Add(node.Id);
            node.ReadAccounts(accounts, readings => OnAllAccounts(node.Id, readings));
            if (Experiment.Storage is { Engine: not StateEngine.Memory, Sync: SyncMode.Batch })
                Note(new FolderAudit((StoresOnFiles)node.Stores, this, _draws).Run());
        }
        IEnumerable<SimulatedNode> running = _world.Nodes.Where(node => node.IsUp && Experiment.Storage.Sync == SyncMode.Batch);
        foreach (SimulatedNode node in running.OrderBy(_ => _draws.NextUInt64()).DistinctBy(node => node.Id.Role))
        {
            var stores = (StoresOnFiles)node.Stores;
            Note(new RepairAudit(stores, _draws).Run() ?? new SettingsAudit(stores, this, _draws).Run()
                ?? new RecoveryAudit(stores, Ledger, _draws).Run());
        }
        // Nodes of one role run the same code, and a validator differs most by whether it leads.
        _atRest = [.. _world.Nodes.Where(node => node.IsUp).OrderBy(_ => _draws.NextUInt64())
            .DistinctBy(node => (node.Id.Role, node.Id == Recorder.Leadership.Leader)).Select(node => new RestAudit(node))];
    }

    private IEnumerable<string> LeftoversOf(SimulatedNode node)
    {
        if (node.Container.Memory.UsedBy(node.Index, MemoryAccount.Mempool).Bytes > 0)
            yield return $"the mempool of {node.Id} holds memory, although no transaction is open";
        foreach (string clause in _warnings[node.Id].Backlog)
            yield return clause;
    }

    private void OnAllAccounts(NodeId node, AccountReading[]? readings)
    {
        if (readings is not null)
            _asked.Remove(node);
        foreach ((int account, AccountReading reading) in (readings ?? []).Index())
            Ledger.OnReading(node, account, reading);
    }
}
