using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Consensus.Log;
using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Replays the committed log on a <see cref="PlainLedger"/>, with the bytes that the clients sent. Compares with it what the
/// nodes compute, answer and store.</summary>
/// <param name="world">The world.</param>
/// <param name="note">Takes a violation, or null for none.</param>
/// <param name="calls">Executes and checks the calls.</param>
internal sealed class LedgerAudit(SimulatedWorld world, Action<string?> note, ApplicationAudit calls) : INodeProbe
{
    /// <summary>The name of the property that concerns balances, outcomes and contracts.</summary>
    public const string Property = "ledger";

    private readonly PlainLedger _plain = SetUp(world.Experiment, calls);
    private readonly PlainStore _store = new();
    private readonly Dictionary<BatchDigest, IReadOnlyList<TransactionGroup>> _closed = [];
    private readonly Dictionary<NodeId, (long Incarnation, long Sequence)> _lastBatches = [];

    // For each node: it has executed every batch after this entry itself, since its start or its last snapshot.
    private readonly Dictionary<NodeId, LogIndex> _executesAfter = [];

    /// <summary>Whether a batch is committed.</summary>
    public bool HasBatches => _lastBatches.Count > 0;

    /// <summary>Whether the <see cref="LedgerSwitch"/> is committed.</summary>
    public bool HasSwitched { get; private set; }

    /// <summary>The committed entries by their index. The first stands for the empty ledger.</summary>
    public IReadOnlyList<EntryFacts> Entries => Facts;

    private List<EntryFacts> Facts => field ??= [FactsNow(VirtualTime.Zero, batch: null, results: null)];

    private ExperimentDefinition Experiment => world.Experiment;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case BatchClosed { Batch: var batch }:
                // The node is about to point its groups at the body. The audit keeps the bytes that the clients sent.
                _closed[batch.Digest] = [.. batch.Groups.Select(group => group.Detached())];
                break;
            case Committed committed:
                foreach (LogEntry entry in committed.Entries.Where(entry => entry.Index.Value == Facts.Count))
                    Replay(entry);
                break;
            case BalancesChanged changed when FactsOf(changed.Index) is { } facts && facts.Hash != changed.BalancesHash:
                note($"{Property}: the balances or records of {changed.Node} after entry {changed.Index} differ from the plain model");
                break;
            case Executed executed when FactsOf(executed.Index) is { } facts:
                note(calls.Difference(executed) ?? WrongResult(executed, facts) ?? WrongCounts(executed, facts)
                    ?? WrongContracts(executed.Node, executed.Index, executed.Contracts));
                break;
            case SnapshotRestored { State: var state }:
                OnState(nodeEvent.Node, state);
                break;
            default:
                break;
        }
    }

    /// <summary>The entry of a node's last start or snapshot. It has executed all later ones itself.</summary>
    public LogIndex ExecutesAfter(NodeId node) => _executesAfter.GetValueOrDefault(node);

    /// <summary>A node goes on from a checkpoint or a snapshot. Its balances are compared with its next entry.</summary>
    public void OnState(NodeId node, LedgerState state)
    {
        _executesAfter[node] = state.Applied;
        note(WrongState(node, state));
    }

    /// <summary>Compares the contracts, the records and the key-value store of a state. Returns the violation, if any.</summary>
    public string? WrongState(NodeId node, LedgerState state)
    {
        if (FactsOf(state.Applied) is { Values: var values } && (values.Count != state.Store.Values.Count
            || state.Store.Values.Any(pair => values.GetValueOrDefault(pair.Key) != pair.Value)))
            return $"{Property}: the key-value store of {node} after entry {state.Applied} differs from the plain model";
        RecordTotals right = node.Role == NodeRole.Slim ? default : FactsOf(state.Applied)?.Records ?? state.Records;
        if (state.Records != right)
            return $"{Property}: {node} has {state.Records} after entry {state.Applied}, but the plain model has {right}";
        return node.Role == NodeRole.Slim ? null : WrongContracts(node, state.Applied, state.Contracts);
    }

    /// <inheritdoc cref="PlainLedger.EntryOf"/>
    public LogIndex? EntryOf(long payer, ulong nonce) => _plain.EntryOf(payer, nonce) is { } index ? new LogIndex(index) : null;

    /// <summary>An account as an entry has left it.</summary>
    public AccountVersion AccountAfter(long account, LogIndex index) => _plain.VersionsSince(account, index.Value).First();

    /// <summary>A node answers a question about an account.</summary>
    public void OnReading(NodeId node, long account, AccountReading reading)
    {
        if (world.Find(node).IsForeign)
            return;
        // A balance from the disk may be newer than the entry that the answer names.
        IEnumerable<AccountVersion> allowed =
            _plain.VersionsSince(account, reading.Applied.Value).Take(Experiment.Storage.IsOnDisk ? int.MaxValue : 1);
        if (!allowed.Any(version => version.Balance == reading.Balance && version.LastNonce == reading.LastNonce))
            note($"{Property}: {node} answers that account {account} has {reading.Balance} and nonce {reading.LastNonce ?? 0} after " +
                $"entry {reading.Applied}, which the plain model does not have");
    }

    /// <summary>A node answers a question about a record. One from the disk may be newer than the entry that the answer names.</summary>
    public void OnReading(NodeId node, string key, RecordReading reading)
    {
        bool IsRead(byte[]? value) => reading.Value is { } read ? value is not null && read.Span.SequenceEqual(value) : value is null;
        if (!world.Find(node).IsForeign && !_plain.Records.ValuesSince(key, reading.Applied.Value).Any(IsRead))
            note($"{Property}: {node} answers with a value of the record {RecordKeys.Quoted(key)} after entry {reading.Applied}, " +
                "which the plain model does not have");
    }

    private string? WrongResult(Executed executed, EntryFacts facts)
    {
        for (int i = 0; i < executed.Results.Length; i++)
        {
            (TransferResult told, PlainResult? plain) = (executed.Results.Span[i], facts.Results?.ElementAtOrDefault(i));
            if (plain is { Result: var right } known
                && (told == right
                    || (told.IsSkipped && told == new TransferResult(right.Outcome) && MayHaveForgotten(executed.Node, known))))
                continue;
            return $"{Property}: {executed.Node} reports {told} for a transaction of entry {executed.Index}, " +
                $"but the plain model has {plain?.Result}";
        }
        return null;
    }

    /// <summary>A node must know what came before a transaction if it has executed that itself, and not too long ago.</summary>
    private bool MayHaveForgotten(NodeId node, PlainResult skipped)
    {
        bool keepsPlanned = OutcomeMemory.IsKeptBy(Experiment, node.Role) && !world.Find(node).LacksRoomForOutcomes;
        long planned = keepsPlanned ? (long)(OutcomeMemory.Seconds * Experiment.Workload.PeakRate * Experiment.Live.Slowdown) : 0;
        long kept = Math.Max(_plain.RememberedTransfers, Experiment.Simulation.Constants.Of(NodeConstant.KeptOutcomes, planned));
        return skipped.Earlier is not var (entry, age) || entry <= _executesAfter[node].Value || age > kept;
    }

    /// <summary>Only the node that admitted a batch is checked. The others count with the same code.</summary>
    private string? WrongCounts(Executed executed, EntryFacts facts)
    {
        if (executed.Results.IsEmpty || facts.Results is not { } results)
            return null;
        var told = executed.Outcomes!.ByName(Experiment.Workload.Mix).Values.ToList();
        long Count(TransferOutcome outcome) => results.Count(plain => plain.Result.Outcome == outcome);
        (long, long, long) right = (Count(TransferOutcome.Applied), Count(TransferOutcome.Uncovered), Count(TransferOutcome.Invalid));
        return (told.Sum(k => k.Applied), told.Sum(k => k.Declined), told.Sum(k => k.Invalid)) == right ? null
            : $"{Property}: {executed.Node} counts other outcomes for entry {executed.Index} than the plain model";
    }

    private string? WrongContracts(NodeId node, LogIndex index, ContractStore? contracts) =>
        contracts is not null && FactsOf(index) is { } facts && facts.Contracts != contracts.Count
            ? $"{Property}: {node} has {contracts.Count} contracts after entry {index}, but the plain model has {facts.Contracts}"
            : null;

    /// <summary>Null for an entry that is not committed, which the other checks report.</summary>
    private EntryFacts? FactsOf(LogIndex index) => Facts.ElementAtOrDefault((int)index.Value);

    private void Replay(LogEntry entry)
    {
        if (entry.Payload is OperationPayload { Operation: var operation })
        {
            _store.Apply(operation);
            HasSwitched |= operation == LedgerSwitch.Operation;
        }
        BatchReference? batch = (entry.Payload as BatchPayload)?.Reference;
        PlainResult[]? results = batch is not null && TakeIfNew(batch.Id) ? Execute(entry.Index, batch) : null;
        Facts.Add(FactsNow(world.Kernel.Now, batch, results));
    }

    private EntryFacts FactsNow(VirtualTime at, BatchReference? batch, PlainResult[]? results) =>
        new(at, _plain.Hash, _plain.Contracts, _store.Values, batch, results) { Records = _plain.Records.Totals };

    private static PlainLedger SetUp(ExperimentDefinition experiment, ApplicationAudit calls)
    {
        var plain = new PlainLedger(LedgerSetup.AccountsOf(experiment), calls, experiment.Simulation.Constants);
        experiment.Genesis()?.WriteTo(plain);
        return plain;
    }

    private bool TakeIfNew(BatchId id)
    {
        if (_lastBatches.GetValueOrDefault(id.Origin).CompareTo((id.Incarnation, id.Sequence)) >= 0)
            return false;
        _lastBatches[id.Origin] = (id.Incarnation, id.Sequence);
        return true;
    }

    private PlainResult[] Execute(LogIndex index, BatchReference batch)
    {
        if (!_closed.TryGetValue(batch.Digest, out IReadOnlyList<TransactionGroup>? groups))
        {
            note($"{Property}: entry {index} orders a batch that no node has closed");
            return [];
        }
        if (world.Full!.Agreement.Unasked is { } unasked)
            note($"{Property}: entry {index} needs protocol version {PeerVersions.Oldest}, which {unasked.Id} has never promised");
        List<PlainResult> results = [];
        foreach (ReadOnlyMemory<byte> transaction in groups.SelectMany(group => group.Transactions()))
        {
            if (Experiment.Crypto.Scheme != SignatureScheme.None && MarkedSignatures.IsForged(transaction.Span))
                note($"{Property}: entry {index} has a transaction with a forged signature");
            (long, long)? earlier = _plain.EarlierOf(transaction.Span);
            results.Add(new PlainResult(_plain.Execute(new CallPlace(index.Value, results.Count), transaction.Span), earlier));
        }
        return [.. results];
    }
}
