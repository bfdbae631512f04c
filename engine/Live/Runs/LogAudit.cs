using Aurigraph.Consensus.Log;
using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Audits;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Live.Runs;

/// <summary>Compares the acknowledged transactions with the disks of the last voters, after they have stopped. It compares by batch with
/// the log that a quorum holds, as for a simulation, and by transaction with the bodies, where each acknowledged transaction must appear
/// exactly once.</summary>
/// <param name="experiment">The scenario that was run.</param>
/// <param name="voters">Data folders of the last voters.</param>
/// <param name="damaged">Data folders that a fault has damaged. They are not read, but their nodes still count for the quorum.</param>
internal sealed class LogAudit(ExperimentDefinition experiment, IReadOnlyList<string> voters, IReadOnlyCollection<string> damaged)
{
    /// <summary>Runs the audit.</summary>
    /// <param name="recorder">Records of the run.</param>
    /// <param name="acknowledged">The transactions that were acknowledged to drivers.</param>
    /// <param name="up">Nodes that were up at the end.</param>
    public AuditFindings Run(Recorder recorder, Acknowledgements acknowledged, IReadOnlySet<NodeId> up)
    {
        StoppedNode[] nodes = [.. voters.Except(damaged).Where(Directory.Exists).Select(p => StoppedNode.Open(p, TimeProvider.System))];
        try
        {
            LogIndex committed = DurableOnQuorum(nodes, recorder.Commits.Committed);
            StoppedNode? holder = nodes.Where(n => LastOf(n, committed) >= committed).MinBy(n => n.Begin?.Index ?? LogIndex.Zero);
            if (holder is null)
                return new AuditFindings(recorder.Acknowledgements.Audit(LogIndex.Zero, []), 0, acknowledged.Count,
                    acknowledged.Count > 0 ? ["no validator's disk holds the committed log"] : []);
            AuditResult byBatch = recorder.Acknowledgements.Audit(
                holder.Begin?.Index ?? LogIndex.Zero, holder.CommittedLog(committed).Select(e => e.Entry));
            long unacknowledged = byBatch.Unacknowledged.Where(u => !IsAlive(u.Key, byBatch, up)).Sum(u => u.Value);
            var violations = new List<string>();
            if (byBatch.Lost > 0)
                violations.Add($"acknowledged is committed: {byBatch.Lost} transactions "
                    + "were acknowledged as final and are missing from the committed log of a quorum");
            long missing = CountOnce(holder, committed, acknowledged, violations);
            violations.AddRange(BalanceErrors(nodes));
            return new AuditFindings(byBatch, unacknowledged, missing, violations) { IsByBatchAlone = holder.Begin is not null };
        }
        finally
        {
            foreach (StoppedNode node in nodes)
                node.Dispose();
        }
    }

    /// <summary>Checks that the balances on each disk add up and match the state of their node, and that they are the same on nodes that
    /// have applied the same entries.</summary>
    private static IEnumerable<string> BalanceErrors(IEnumerable<StoppedNode> nodes)
    {
        (NodeId Node, BalanceAudit Found)[] audits = [.. nodes.AsParallel().AsOrdered().Select(n => (n.Identity.Node, n.AuditBalances()))
            .Where(a => a.Item2 is not null).Select(a => (a.Node, a.Item2!))];
        foreach ((NodeId node, BalanceAudit found) in audits.Where(a => a.Found.Error is not null))
            yield return $"conservation: on the disk of {node} {found.Error}";
        foreach (IGrouping<LogIndex, (NodeId Node, BalanceAudit Found)> same in audits.GroupBy(a => a.Found.Applied))
        {
            (NodeId Node, BalanceAudit Found) first = same.First();
            foreach ((NodeId node, BalanceAudit found) in same.Where(a => a.Found.Hash != first.Found.Hash))
                yield return $"state machine safety: balances at entry {same.Key} have hash {found.Hash:x16} on the disk of {node} "
                    + $"and {first.Found.Hash:x16} on that of {first.Node}";
        }
    }

    /// <summary>Whether an origin may still learn the outcome of its batches: it is up, and the log has no batch of a later
    /// incarnation.</summary>
    private static bool IsAlive((NodeId Origin, long Incarnation) key, AuditResult audit, IReadOnlySet<NodeId> up) =>
        up.Contains(key.Origin) && !audit.Unacknowledged.Keys.Any(k => k.Origin == key.Origin && k.Incarnation > key.Incarnation);

    /// <summary>Returns the highest index, up to the last committed one, that a quorum of disks holds.</summary>
    private LogIndex DurableOnQuorum(StoppedNode[] nodes, LogIndex committed)
    {
        int quorum = experiment.Consensus.Quorum.Size(voters.Count);
        LogIndex[] reached = [.. nodes.Select(n => LastOf(n, committed)).OrderDescending()];
        return reached.Length < quorum ? LogIndex.Zero : reached[quorum - 1];
    }

    /// <summary>Returns the last entry, up to an index, that a disk holds.</summary>
    private static LogIndex LastOf(StoppedNode node, LogIndex upTo)
    {
        LogIndex last = node.Begin?.Index ?? LogIndex.Zero;
        foreach (LogEntry entry in node.Entries)
        {
            if (entry.Index > upTo)
                break;
            last = entry.Index;
        }
        return last;
    }

    /// <summary>Counts the executed transactions of the log by their nonce. Duplicates that the ledger skips do not count.</summary>
    /// <returns>Number of acknowledged transactions that are missing.</returns>
    private long CountOnce(StoppedNode holder, LogIndex committed, Acknowledgements acknowledged, List<string> violations)
    {
        if (holder.Begin is not null)
            return 0; // Some bodies are deleted. The comparison by batch covers what each origin had applied.
        int size = (int)(experiment.Workload.TransactionSize + experiment.Crypto.SignatureSize).Bytes;
        var seen = new HashSet<ulong>();
        var recent = new RecentTransfers([]);
        Dictionary<long, NonceWindow>? windows = experiment.Storage.Nonces == NonceRule.Ordered ? [] : null;
        var applied = new Dictionary<NodeId, (long Incarnation, long Sequence)>();
        long repeated = 0;
        foreach (CommittedEntry entry in holder.CommittedLog(committed))
        {
            if (entry.Body is not { } body || IsRepetition(applied, body.Reference.Id))
                continue;
            ReadOnlySpan<byte> content = body.Payload.Content.Span;
            for (int at = 0; at + size <= content.Length; at += size)
            {
                var transfer = Transfer.Read(content[at..]);
                if (windows is null ? recent.TryAdd(transfer) : TryUse(windows, transfer))
                    repeated += seen.Add(windows is null ? transfer.Nonce : PayerLane.SerialOf(transfer.Nonce)) ? 0 : 1;
            }
            recent.Commit();
        }
        long missing = 0;
        foreach ((ulong first, int count) in acknowledged.Ranges)
        {
            for (int i = 0; i < count; i++)
                missing += seen.Contains(first + (ulong)i) ? 0 : 1;
        }
        if (repeated > 0)
            violations.Add($"exactly once: {repeated} transactions of the committed log are executed more than once");
        if (missing > 0)
            violations.Add($"acknowledged is committed: {missing} transactions "
                + "that were acknowledged to the driver are missing from the committed log");
        return missing;
    }

    /// <summary>Whether the ledger executes a transfer with an ordered nonce.</summary>
    private static bool TryUse(Dictionary<long, NonceWindow> windows, in Transfer transfer)
    {
        NonceWindow window = windows.GetValueOrDefault(transfer.From);
        if (window.StatusOf(transfer.Nonce) != NonceStatus.New)
            return false;
        windows[transfer.From] = window.With(transfer.Nonce);
        return true;
    }

    /// <summary>Whether an entry repeats an earlier batch. Such an entry has no effect.</summary>
    private static bool IsRepetition(Dictionary<NodeId, (long Incarnation, long Sequence)> applied, BatchId id)
    {
        if (applied.TryGetValue(id.Origin, out (long Incarnation, long Sequence) mark)
            && (id.Incarnation, id.Sequence).CompareTo(mark) <= 0)
            return true;
        applied[id.Origin] = (id.Incarnation, id.Sequence);
        return false;
    }
}
