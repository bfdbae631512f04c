using Aurigraph.Experiment;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Audits;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Audits;

/// <summary>What the log of a stopped validator holds up to an index. If the log was compacted, some bodies are deleted, and single
/// transactions are not counted.</summary>
/// <param name="Batches">The batches in order, with their numbers of transactions.</param>
/// <param name="Missing">Acknowledged transactions that it lacks.</param>
/// <param name="Repeated">Transactions that it executes more than once. Duplicates that the ledger skips do not count.</param>
public sealed record LogCount(IReadOnlyList<(BatchId Id, int Count)> Batches, long Missing, long Repeated)
{
    /// <summary>Reads a data folder, and counts the executed transactions by their nonce.</summary>
    internal static LogCount Of(
        ExperimentDefinition experiment, string folder, LogIndex upTo, IReadOnlyList<(ulong First, long Count)> acknowledged)
    {
        using var holder = StoppedNode.Open(folder, TimeProvider.System);
        // Reading an entry reads its body, and so checks it.
        (BatchId, int)[] batches = [.. holder.CommittedLog(upTo).Select(e => e.Entry.Payload).OfType<BatchPayload>()
            .Select(b => (b.Reference.Id, b.Reference.Count))];
        if (holder.Begin is not null)
            return new LogCount(batches, 0, 0);
        var seen = new HashSet<ulong>();
        long repeated = Execute(experiment, holder.CommittedLog(upTo), seen);
        long missing = 0;
        foreach ((ulong first, long count) in acknowledged)
        {
            for (long i = 0; i < count; i++)
                missing += seen.Contains(first + (ulong)i) ? 0 : 1;
        }
        return new LogCount(batches, missing, repeated);
    }

    private static long Execute(ExperimentDefinition experiment, IEnumerable<CommittedEntry> log, HashSet<ulong> seen)
    {
        int size = (int)experiment.TransferBytes;
        var recent = new RecentTransfers([]);
        Dictionary<long, NonceWindow>? windows = experiment.Storage.Nonces == NonceRule.Ordered ? [] : null;
        var applied = new Dictionary<NodeId, (long Incarnation, long Sequence)>();
        long repeated = 0;
        foreach (CommittedEntry entry in log)
        {
            if (entry.Body is not { } body || IsRepetition(applied, body.Reference.Id))
                continue;
            ReadOnlySpan<byte> content = body.Payload.Content.Span;
            foreach (Range range in new TransactionRanges(content, size))
            {
                var transfer = Transfer.Read(content[range]);
                if (windows is null ? recent.TryAdd(transfer) : TryUse(windows, transfer))
                    repeated += seen.Add(windows is null ? transfer.Nonce : PayerLane.SerialOf(transfer.Nonce)) ? 0 : 1;
            }
            recent.Commit();
        }
        return repeated;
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
