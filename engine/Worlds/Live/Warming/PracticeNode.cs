using System.Collections.ObjectModel;
using Akka.Dispatch;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Live.Warming;

/// <summary>Stands behind the endpoints of a <see cref="PracticeLoad"/>. It admits transactions with the code of a real node, and then
/// reports them as final at once. It has no actors, files or peers, so nothing can reach a ledger from here. Thread-safe.</summary>
internal sealed class PracticeNode : INodeView
{
    private const int StatusesMax = 1_000;

    private static readonly ReadOnlyDictionary<string, long> NoCounts = ReadOnlyDictionary<string, long>.Empty;

    private readonly Lock _loop = new();
    private readonly AdmissionGate _gate;
    private readonly SingleSubmissions _submissions;

    /// <summary>Creates a node for the transactions of a scenario.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="verifier">Checks signatures; null if transactions are not signed.</param>
    public PracticeNode(ExperimentDefinition experiment, ITransactionVerifier? verifier)
    {
        _gate = new AdmissionGate(Id, StatusesMax, AdmissionGate.HorizonOf(experiment), new SubmitterProbe());
        Entrance = new NodeEntrance(Id, _gate, Settle, isServing: () => true, MonotonicClock.Instance);
        _submissions = new SingleSubmissions(Entrance, new StatusTable(StatusesMax, StatusesMax, TimeProvider.System), verifier, RunSoon);
        Identity = new NodeIdentity
        {
            Cluster = experiment.Live.Cluster,
            Scenario = experiment.Name,
            Version = ProgramRelease.Version,
            Started = TimeProvider.System.GetUtcNow(),
            Admits = true,
            Nodes = [],
            Scheme = experiment.Crypto.Scheme.ToString(),
            TransactionSize = (int)experiment.Workload.TransactionSize.Bytes,
            SignatureSize = (int)experiment.Crypto.SignatureSize.Bytes,
            Accounts = experiment.Workload.Accounts.Count,
        };
    }

    /// <summary>No real node has this name, so no exporter listens to its spans.</summary>
    public NodeId Id { get; } = NodeId.Business(1_000_000);

    /// <inheritdoc/>
    public NodeIdentity Identity { get; }

    /// <inheritdoc/>
    public NodeEntrance Entrance { get; }

    /// <inheritdoc/>
    public NodeReading Read() => new()
    {
        State = "observer", Term = 0, Leader = NodeId.None, CommitIndex = 0, AppliedIndex = 0, Elections = 0, StateHash = "",
        TransactionsApplied = 0, Admitted = 0, Final = 0, Rejected = NoCounts, FinalityBuckets = [], FinalitySum = 0,
        Memory = NoCounts, SentBytes = NoCounts, ReceivedBytes = NoCounts, WrittenBytes = 0, Syncs = 0, RefusedConnections = NoCounts,
        Unreachable = [], Up = [], IsReady = false,
    };

    /// <inheritdoc/>
    public NodeResources ReadResources() => NodeResources.Read(AppContext.BaseDirectory);

    /// <inheritdoc/>
    public Task<SubmissionOutcome> SubmitAsync(byte[] transaction, VirtualTime due, CancellationToken cancellation) =>
        Task.FromResult(_submissions.Submit(transaction, due));

    /// <inheritdoc/>
    public TransactionStatus? Find(string id) => _submissions.Statuses.Find(id);

    /// <summary>Takes the place of the event loop. The only other work is the sweep of old statuses, which a practice does not
    /// need.</summary>
    private void RunSoon(VirtualTime at, IRunnable work)
    {
        if (work != _submissions)
            return;
        lock (_loop)
            work.Run();
    }

    private void Settle(TransactionGroup group)
    {
        var client = (IOutcomeReader)group.Submitter!;
        var results = new TransferResult[group.Count];
        Array.Fill(results, new TransferResult(TransferOutcome.Applied));
        client.OnFinal(group.First, group.Count);
        client.OnExecuted(group.First, group.Count, results, LogIndex.Zero.Next);
        _gate.Release(group.Count);
    }
}
