using Aurigraph.Live.Intake;
using Aurigraph.Live.Services;
using Aurigraph.Live.Statuses;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Live.Nodes;

/// <summary>A running node as its HTTP endpoints see it: its measurements, and the submission of transactions. Thread-safe.</summary>
public interface INodeView
{
    /// <summary>The node.</summary>
    NodeId Id { get; }

    /// <summary>Properties that do not change while the node runs.</summary>
    NodeIdentity Identity { get; }

    /// <summary>Reads the current measurements.</summary>
    NodeReading Read();

    /// <summary>Asks the system for descriptors, disk space and memory. This takes longer than <see cref="Read"/>.</summary>
    NodeResources ReadResources();

    /// <summary>Finds the gaps in the node's archive, lowest first; null if it keeps none.</summary>
    IReadOnlyList<ArchiveGap>? FindArchiveGaps() => null;

    /// <summary>The validators that vote, as far as this node has applied the log; null unless it is a validator that knows them.</summary>
    IReadOnlyList<NodeId>? Voters => null;

    /// <summary>Takes whole batches, of which no status is kept; null if the node admits no transactions.</summary>
    NodeEntrance? Entrance => null;

    /// <summary>Counts the memory of the endpoints' connections. The endpoints ask for it once.</summary>
    ConnectionMemory Connections => ConnectionMemory.Unlimited();

    /// <summary>Reads accounts; null if the node keeps none.</summary>
    AccountQueries? Accounts => null;

    /// <summary>Submits a transaction of an HTTP client. It is verified, admitted, batched and ordered like any other.</summary>
    /// <param name="transaction">The whole transaction, including the signature.</param>
    /// <param name="due">The instant from which its finality counts.</param>
    /// <param name="cancellation">Cancels waiting for the check of the signature.</param>
    /// <returns>The ID of the transaction for <see cref="Find"/>, or why it was rejected.</returns>
    Task<SubmissionOutcome> SubmitAsync(byte[] transaction, VirtualTime due, CancellationToken cancellation);

    /// <summary>Returns the status of a transaction that was submitted here; null if it is unknown, or no longer remembered. The last
    /// 100,000 are remembered, or fewer where memory is short.</summary>
    /// <param name="id">The ID: 32 hex digits, the first 128 bits of the transaction's SHA-256 digest.</param>
    TransactionStatus? Find(string id);

    /// <summary>Returns the status of a transaction that was submitted here or, with <c>live.redis</c>, to any admitting node. Waits for
    /// Redis about two seconds at most; if it does not answer, the result is what this node knows.</summary>
    /// <param name="id">The ID, as for <see cref="Find"/>.</param>
    /// <param name="cancellation">Cancels waiting for Redis.</param>
    Task<StatusLookup> LookUpAsync(string id, CancellationToken cancellation) => Task.FromResult(new StatusLookup(Find(id)));
}

/// <summary>Properties of a node that do not change while it runs.</summary>
public sealed record NodeIdentity
{
    /// <summary>Name of the cluster.</summary>
    public required string Cluster { get; init; }

    /// <summary>Name of the scenario.</summary>
    public required string Scenario { get; init; }

    /// <summary>Version of the program.</summary>
    public required string Version { get; init; }

    /// <summary>When the process started.</summary>
    public required DateTimeOffset Started { get; init; }

    /// <summary>Whether it admits transactions.</summary>
    public required bool Admits { get; init; }

    /// <summary>All nodes with the address of their HTTP endpoints.</summary>
    public required IReadOnlyList<(NodeId Node, string Address)> Nodes { get; init; }

    /// <summary>Signature scheme, as in a scenario file.</summary>
    public required string Scheme { get; init; }

    /// <summary>Size of a transaction without its signature, in bytes. At least 32: see
    /// <see cref="Aurigraph.Node.Transactions.Transfer"/>.</summary>
    public required int TransactionSize { get; init; }

    /// <summary>The calls that the node takes.</summary>
    public CallRules Calls { get; init; } = CallRules.None;

    /// <summary>Size of a signature in bytes; 0 if transactions are not signed.</summary>
    public required int SignatureSize { get; init; }

    /// <summary>Number of accounts.</summary>
    public required long Accounts { get; init; }

    /// <summary>Whether the nonces of each payer must rise.</summary>
    public bool OrdersNonces { get; init; }

    /// <summary>The same as a value of <c>storage.nonces</c>.</summary>
    public string NonceRule => OrdersNonces ? "ordered" : "any";

    /// <summary>Whether the transactions of a stream are executed in their order. Ordered nonces imply that.</summary>
    public bool KeepsOrder { get => field || OrdersNonces; init; }

    /// <summary>For how many of the network's last transfers the node can tell a client what became of them.</summary>
    public int KeptOutcomes { get; init; }
}

/// <summary>Measurements of a node. Counters start with its process. Values that the node does not measure are null.</summary>
public sealed record NodeReading
{
    /// <summary>Role in consensus: leader, follower, candidate or learner. Business and slim nodes are observers.</summary>
    public required string State { get; init; }

    /// <summary>Current term; on business and slim nodes the last term they heard of.</summary>
    public required long Term { get; init; }

    /// <summary>The leader that the node knows; none if it knows none.</summary>
    public required NodeId Leader { get; init; }

    /// <summary>Last log index that it knows to be committed.</summary>
    public required long CommitIndex { get; init; }

    /// <summary>Last log index that it applied.</summary>
    public required long AppliedIndex { get; init; }

    /// <summary>Leaders elected, as seen by this node.</summary>
    public required long Elections { get; init; }

    /// <summary>Chained hash of everything applied, as 16 hex digits.</summary>
    public required string StateHash { get; init; }

    /// <summary>Hash of all balances, as 16 hex digits; null if the node keeps none.</summary>
    public string? BalancesHash { get; init; }

    /// <summary>Transactions that this node applied since its process started.</summary>
    public required long TransactionsApplied { get; init; }

    /// <summary>What became of them, by the name of their kind.</summary>
    internal IReadOnlyDictionary<string, (long Applied, long Declined, long Invalid)> Outcomes { get; init; } =
        new OutcomeTally().ByName(mix: null);

    /// <summary>Transactions that this node admitted.</summary>
    public required long Admitted { get; init; }

    /// <summary>Admitted transactions that are final.</summary>
    public required long Final { get; init; }

    /// <summary>Transactions that this node rejected, by reason as in summary.json.</summary>
    public required IReadOnlyDictionary<string, long> Rejected { get; init; }

    /// <summary>Finality of admitted transactions, as cumulative counts by upper bound in seconds. Bounds rise, and the last one is
    /// infinite.</summary>
    public required IReadOnlyList<(double UpperBound, long Count)> FinalityBuckets { get; init; }

    /// <summary>Sum of the finality of admitted transactions, in seconds.</summary>
    public required double FinalitySum { get; init; }

    /// <summary>Percentile of the finality of admitted transactions, in milliseconds; null without samples.</summary>
    public double? FinalityP50 { get; init; }

    /// <inheritdoc cref="FinalityP50"/>
    public double? FinalityP95 { get; init; }

    /// <inheritdoc cref="FinalityP50"/>
    public double? FinalityP99 { get; init; }

    /// <summary>Bytes held, by memory account as in summary.json. Accounts that the node cannot measure are left out.</summary>
    public required IReadOnlyDictionary<string, long> Memory { get; init; }

    /// <summary>Bytes sent, by class of traffic: control, bulk.</summary>
    public required IReadOnlyDictionary<string, long> SentBytes { get; init; }

    /// <summary>Bytes received, by class of traffic.</summary>
    public required IReadOnlyDictionary<string, long> ReceivedBytes { get; init; }

    /// <summary>Bytes written to disk by the stores.</summary>
    public required long WrittenBytes { get; init; }

    /// <summary>What a validator keeps for archives beyond its log; null if it has never kept anything.</summary>
    public Node.Events.UnarchivedKept? Unarchived { get; init; }

    /// <summary>Entries that a validator has dropped for the reserve of its disk before an archive had confirmed them.</summary>
    public long DroppedEntries { get; init; }

    /// <summary>Number of durable writes.</summary>
    public required long Syncs { get; init; }

    /// <summary>Total time of the durable writes, in seconds.</summary>
    public double SyncSeconds { get; init; }

    /// <summary>Messages sent to other nodes.</summary>
    public long SentMessages { get; init; }

    /// <summary>Lookups in the state store, and the blocks read for them.</summary>
    public StoreUse Store { get; init; }

    /// <summary>Connections refused, or closed because of what they sent, by kind.</summary>
    public required IReadOnlyDictionary<string, long> RefusedConnections { get; init; }

    /// <summary>Members that the cluster cannot reach at the moment.</summary>
    public required IReadOnlyList<NodeId> Unreachable { get; init; }

    /// <summary>Members that are up, according to the cluster.</summary>
    public required IReadOnlyList<NodeId> Up { get; init; }

    /// <summary>The protocol versions that it speaks, and that its network uses.</summary>
    public ProtocolStatus? Protocol { get; init; }

    /// <summary>Whether the node can serve: a leader with a quorum answers it, it keeps up with the log and, if it is a validator, it
    /// is a voter.</summary>
    public required bool IsReady { get; init; }

    /// <summary>Why it is not ready; null when it is.</summary>
    public string? NotReady { get; init; }

    /// <summary>Why its ledger must not be shown as current: it is cut off, behind, or of another history. Null if it may.</summary>
    public string? Outdated { get; init; }

    /// <summary>Whether no leader with a quorum has answered it recently, so that what it admits would not become final.</summary>
    public bool IsCutOff { get; init; }

    /// <summary>The services that this node uses; empty if it uses none.</summary>
    public IReadOnlyList<ServiceReading> Services { get; init; } = [];
}
