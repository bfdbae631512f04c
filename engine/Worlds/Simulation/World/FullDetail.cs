using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Clients;
using Aurigraph.Simulation.Cores;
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
    private readonly DrawnTransactions _transactions;
    private readonly ReadinessAudit _readiness;

    /// <summary>Adds the detail to a world that has its recorder, but no nodes yet.</summary>
    public FullDetail(SimulatedWorld world, IActorRefProvider actors)
    {
        (_world, Actors) = (world, actors);
        _draws = new SeededGenerator(Experiment.Seed).Derive("full detail");
        var rude = RudeClient.Of(Experiment, _draws.Derive("changed calls"));
        _transactions = new DrawnTransactions(Experiment, _draws.Derive("transactions"), rude);
        Application = new ApplicationAudit(Experiment, Note, rude);
        Ledger = new LedgerAudit(Kernel, Experiment, Note, Application);
        _readiness = new ReadinessAudit(world, Note);
        Kernel.Post(_readiness);
        if (Experiment.MustRecover)
            Kernel.Post(new StreamAudit(world, Note));
        string[] properties = [DurabilityAudit.Property, LedgerAudit.Property, LedgerAudit.ArchiveProperty, ReadinessAudit.Property];
        foreach (string property in properties)
            Recorder.Audited.Add(property);
        if (Experiment.Workload.Mix is not null)
            Recorder.Audited.Add(ApplicationAudit.Property);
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

    /// <summary>Compares the nodes with the plain model.</summary>
    public LedgerAudit Ledger { get; }

    /// <summary>Checks the application.</summary>
    public ApplicationAudit Application { get; }

    /// <summary>The client that follows the recipe; null if the experiment has none.</summary>
    public RecipeClient? Client { get; }

    /// <summary>What protocols and clients have yet to do although nothing is in their way, as clauses.</summary>
    public IEnumerable<string> Backlog => Client?.Backlog is { } open ? PeerBacklog.Of(_world).Prepend(open) : PeerBacklog.Of(_world);

    /// <summary>Records a violation, if there is one and safety is checked.</summary>
    public void Note(string? violation) => Recorder.Safety.Note(Experiment.SafetyChecks ? violation : null);

    /// <summary>Completes the ports of a node that starts.</summary>
    public NodePorts Complete(NodeId node, NodePorts ports)
    {
        Ledger.OnState(node, ports.State.Recover() ?? LedgerState.Empty);
        return ports with
        {
            Network = new EncodingPort(node, ports.Network),
            Compute = new WorkingCompute(ports.Compute, ports.Generator.Derive("jobs"), Actors),
            Probe = new ProbeChain(ports.Probe, new ProbeChain(Ledger, _readiness)),
            Signatures = Experiment.Crypto.Scheme == SignatureScheme.None ? null : new MarkedSignatures(),
        };
    }

    /// <summary>Gives a submission its bytes. Some clients also ask a node for an account.</summary>
    public TransactionGroup Fill(TransactionGroup group)
    {
        if (_transactions.DrawQuestion() is { } account)
        {
            SimulatedNode asked = _world.Nodes[(int)_draws.NextInt64(_world.Nodes.Count)];
            asked.ReadAccount(account, reading => Ledger.OnReading(asked.Id, account, reading));
        }
        return _transactions.Fill(group);
    }

    /// <summary>Checks the archives of the running nodes, at the end of the run.</summary>
    public void CheckArchives()
    {
        foreach (SimulatedNode node in _world.Nodes)
        {
            if (node.Stores is StoresOnFiles { Feed: { } archive })
                Note(Ledger.CheckArchive(node.Id, archive));
        }
    }
}
