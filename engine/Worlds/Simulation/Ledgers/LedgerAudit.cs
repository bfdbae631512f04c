using Aurigraph.Applications.Schedules;
using Aurigraph.Consensus.Log;
using Aurigraph.Experiment;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Time;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Replays the committed log on a <see cref="PlainLedger"/>, with the bytes that the clients sent. Compares with it what the
/// nodes compute, answer and archive.</summary>
/// <param name="kernel">Provides the time.</param>
/// <param name="experiment">The experiment.</param>
/// <param name="note">Takes a violation, or null for none.</param>
/// <param name="calls">Executes and checks the calls.</param>
internal sealed class LedgerAudit(Kernel kernel, ExperimentDefinition experiment, Action<string?> note, ApplicationAudit calls) : INodeProbe
{
    /// <summary>The name of the property that concerns balances, outcomes and contracts.</summary>
    public const string Property = "ledger";

    /// <summary>The name of the property that concerns archives.</summary>
    public const string ArchiveProperty = "archive";

    private readonly PlainLedger _plain = new(LedgerSetup.AccountsOf(experiment), calls);
    private readonly Dictionary<BatchDigest, IReadOnlyList<TransactionGroup>> _closed = [];
    private readonly Dictionary<NodeId, (long Incarnation, long Sequence)> _lastBatches = [];

    // By index. The first stands for the empty ledger.
    private readonly List<EntryFacts> _entries = [new(VirtualTime.Zero, 0, 0, null, null)];

    /// <summary>Whether the <see cref="LedgerSwitch"/> is committed.</summary>
    public bool HasSwitched { get; private set; }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case BatchClosed { Batch: var batch }:
                // The node is about to point its groups at the body. The audit keeps the bytes that the clients sent.
                _closed[batch.Digest] = [.. batch.Groups.Select(group => group.Part(0, group.Count))];
                break;
            case Committed committed:
                foreach (LogEntry entry in committed.Entries.Where(entry => entry.Index.Value == _entries.Count))
                    Replay(entry);
                break;
            case BalancesChanged changed when FactsOf(changed.Index) is { } facts && facts.Hash != changed.BalancesHash:
                note($"{Property}: the balances of {changed.Node} after entry {changed.Index} differ from the plain model");
                break;
            case Executed executed when FactsOf(executed.Index) is { } facts:
                note(calls.Difference(executed) ?? WrongResult(executed, facts)
                    ?? WrongContracts(executed.Node, executed.Index, executed.Contracts));
                break;
            case SnapshotRestored { State: var state }:
                OnState(nodeEvent.Node, state);
                break;
            default:
                break;
        }
    }

    /// <summary>A node goes on from a checkpoint or a snapshot. Its balances are compared with its next entry.</summary>
    public void OnState(NodeId node, LedgerState state) =>
        note(node.Role == NodeRole.Slim ? null : WrongContracts(node, state.Applied, state.Contracts));

    /// <inheritdoc cref="PlainLedger.EntryOf"/>
    public LogIndex? EntryOf(long payer, ulong nonce) => _plain.EntryOf(payer, nonce) is { } index ? new LogIndex(index) : null;

    /// <summary>A node answers a question about an account.</summary>
    public void OnReading(NodeId node, long account, AccountReading reading)
    {
        // A balance from the disk may be newer than the entry that the answer names.
        IEnumerable<AccountVersion> allowed =
            _plain.VersionsSince(account, reading.Applied.Value).Take(experiment.Storage.IsOnDisk ? int.MaxValue : 1);
        if (!allowed.Any(version => version.Balance == reading.Balance && version.LastNonce == reading.LastNonce))
            note($"{Property}: {node} answers that account {account} has {reading.Balance} and nonce {reading.LastNonce ?? 0} after " +
                $"entry {reading.Applied}, which the plain model does not have");
    }

    /// <summary>An archive deletes entries. Returns the violation, if any.</summary>
    public string? OnDeleted(NodeId node, ArchiveDeletion deletion)
    {
        Duration? age = LastBatchUpTo(deletion.Last) is { } facts ? kernel.Now - facts.CommittedAt : null;
        return age < experiment.Storage.Retention ? $"{ArchiveProperty}: {node} deletes entry {deletion.Last} after only {age}" : null;
    }

    /// <summary>Reads an archive. It must have each batch between its start and its end, or name the gap. Returns the violation, if
    /// any.</summary>
    public string? CheckArchive(NodeId node, ArchiveFeed archive)
    {
        IReadOnlyList<ArchiveGap> gaps = archive.FindGaps();
        long next = archive.Expired + 1;
        ArchiveReader reader = archive.ReadFrom(next);
        while (reader.Next() is { } archived && archived.Index < _entries.Count)
        {
            for (; next < archived.Index; next++)
            {
                if (_entries[(int)next].Results is not null && !gaps.Any(gap => gap.First <= next && next <= gap.Last))
                    return $"{ArchiveProperty}: {node} lacks entry {next}, and names no gap there";
            }
            BatchReference? batch = _entries[(int)next++].Batch;
            if (archived.Batch?.Id != batch?.Id || (batch is not null && BatchDigest.Of(reader.ReadBody()) != batch.Digest))
                return $"{ArchiveProperty}: entry {archived.Index} of {node} is not the one that was committed";
        }
        return null;
    }

    private static string? WrongResult(Executed executed, EntryFacts facts)
    {
        for (int i = 0; i < executed.Results.Length; i++)
        {
            (TransferResult told, TransferResult? right) = (executed.Results.Span[i], facts.Results?.ElementAtOrDefault(i));
            // A node may have forgotten what came before a transaction.
            if (told.Outcome != right?.Outcome || (told.Earlier != EarlierTransfer.Unknown && told.Earlier != right?.Earlier))
                return $"{Property}: {executed.Node} reports {told.Outcome} after {told.Earlier} for a transaction of entry " +
                    $"{executed.Index}, but the plain model has {right?.Outcome} after {right?.Earlier}";
        }
        return null;
    }

    private string? WrongContracts(NodeId node, LogIndex index, ContractStore? contracts) =>
        contracts is not null && FactsOf(index) is { } facts && facts.Contracts != contracts.Count
            ? $"{Property}: {node} has {contracts.Count} contracts after entry {index}, but the plain model has {facts.Contracts}"
            : null;

    /// <summary>Null for an entry that is not committed, which the other checks report.</summary>
    private EntryFacts? FactsOf(LogIndex index) => _entries.ElementAtOrDefault((int)index.Value);

    private EntryFacts? LastBatchUpTo(long index) => _entries.Take((int)index + 1).LastOrDefault(facts => facts.Results is not null);

    private void Replay(LogEntry entry)
    {
        HasSwitched |= entry.Payload is OperationPayload { Operation: var operation } && operation == LedgerSwitch.Operation;
        BatchReference? batch = (entry.Payload as BatchPayload)?.Reference;
        TransferResult[]? results = batch is not null && TakeIfNew(batch.Id) ? Execute(entry.Index, batch) : null;
        _entries.Add(new EntryFacts(kernel.Now, _plain.Hash, _plain.Contracts, batch, results));
    }

    private bool TakeIfNew(BatchId id)
    {
        if (_lastBatches.GetValueOrDefault(id.Origin).CompareTo((id.Incarnation, id.Sequence)) >= 0)
            return false;
        _lastBatches[id.Origin] = (id.Incarnation, id.Sequence);
        return true;
    }

    private TransferResult[] Execute(LogIndex index, BatchReference batch)
    {
        if (!_closed.TryGetValue(batch.Digest, out IReadOnlyList<TransactionGroup>? groups))
        {
            note($"{Property}: entry {index} orders a batch that no node has closed");
            return [];
        }
        List<TransferResult> results = [];
        foreach (ReadOnlyMemory<byte> transaction in groups.SelectMany(group => group.Transactions()))
        {
            if (experiment.Crypto.Scheme != SignatureScheme.None && MarkedSignatures.IsForged(transaction.Span))
                note($"{Property}: entry {index} has a transaction with a forged signature");
            results.Add(_plain.Execute(new CallPlace(index.Value, results.Count), transaction.Span));
        }
        return [.. results];
    }

    /// <summary>The plain ledger after an entry. Results are null unless the entry orders a batch for the first time.</summary>
    private sealed record EntryFacts(VirtualTime CommittedAt, ulong Hash, int Contracts, BatchReference? Batch, TransferResult[]? Results);
}
