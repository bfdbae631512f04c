using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;

namespace Aurigraph.Live.Export;

/// <summary>Takes from an archive what follows a cursor, each entry once, and stops before anything that does not continue the rows of the
/// database.</summary>
/// <param name="archive">Reads from the cursor's index, or earlier.</param>
/// <param name="lastBatches">The last exported batch of each origin. The walk keeps it up to date.</param>
internal sealed class ArchiveWalk(ArchiveReader archive, Dictionary<NodeId, BatchId> lastBatches)
{
    // A round ends with the batch that reaches one of these. They bound the memory of the export.
    private const int TransfersMax = 8_192;
    private const int BytesMax = 2_000_000;
    private const int EntriesMax = 2_048;

    // An entry that was read but begins the next round.
    private ArchivedEntry? _held;

    /// <summary>Whether the archive is known to be of the database's ledger. False while it has not reached the cursor.</summary>
    public bool HasMet { get; private set; }

    /// <summary>The last index that the retention of the archive has deleted; 0 if there is none.</summary>
    public long Expired { get; init; }

    /// <summary>A round also ends at so many transactions, so that their records fit into memory.</summary>
    public int CallsMax { get; init; } = int.MaxValue;

    /// <summary>Whether the last round was full, so that more probably waits.</summary>
    public bool IsBehind { get; private set; }

    /// <summary>Why the walk has stopped, with the remedy, as a predicate for the database; null while it goes on.</summary>
    public string? Obstacle { get; private set; }

    /// <summary>Takes the next round; null if there is nothing new, or an <see cref="Obstacle"/>.</summary>
    /// <param name="from">The cursor that the walk began with, or that its last round led to.</param>
    /// <param name="stop">Cancels reading.</param>
    public ExportRound? Take(ExportCursor from, CancellationToken stop)
    {
        HasMet |= from.Index == 0;
        ExportCursor to = from;
        List<ExportedBatch> batches = [];
        long? resumedAt = null;
        long transfers = 0, bytes = 0, entries = 0;
        IsBehind = false;
        while (Obstacle is null && !IsBehind && Next(to, stop) is { } entry)
        {
            if (!Continues(to, entry))
            {
                if (entries > 0)
                {
                    _held = entry;
                    break;
                }
                if (to.ResumeAt != entry.Index)
                {
                    Obstacle = Gap(to, entry);
                    break;
                }
                (resumedAt, to) = (entry.Index, to with { BalancesHash = null, Remembered = 0, ResumeAt = null });
            }
            if (entry.Batch is { } batch && TookEffect(entry, batch.Id))
            {
                byte[] body = archive.ReadBody() ?? throw new InvariantException($"The archive has entry {entry.Index} without its body.");
                batches.Add(new ExportedBatch(entry.Index, entry.Term, batch, body, to.Rules.TransactionBytes));
                lastBatches[batch.Id.Origin] = batch.Id;
                (transfers, bytes) = (transfers + batch.Count, bytes + body.Length);
            }
            (HasMet, entries) = (true, entries + 1);
            IsBehind = transfers >= Math.Min(TransfersMax, CallsMax) || bytes >= BytesMax || entries >= EntriesMax;
            to = to with { Index = entry.Index, Entry = NameOf(entry), StateHash = entry.Link?.After };
        }
        return entries == 0 ? null : new ExportRound(from, to, batches, resumedAt);
    }

    private ArchivedEntry? Next(ExportCursor cursor, CancellationToken stop)
    {
        ArchivedEntry? entry = _held ?? archive.Next();
        for (_held = null; entry is not null && entry.Index <= cursor.Index; entry = archive.Next())
        {
            stop.ThrowIfCancellationRequested();
            if (HasMet || entry.Index < cursor.Index)
                continue;
            HasMet = NameOf(entry) == cursor.Entry;
            if (HasMet)
                continue;
            Obstacle = $"holds another ledger: its entry {cursor.Index} is not the one in this node's archive; name an empty database";
            return null;
        }
        return entry;
    }

    private bool Continues(ExportCursor cursor, ArchivedEntry entry)
    {
        if (entry.Link is { } link && cursor.StateHash is { } hash ? link.Before != hash : !HasMet)
            return false;
        // Entries of earlier releases have no link. There, only the numbers of an origin's batches show what is missing.
        if (cursor.BalancesHash is null || entry.Batch is not { Id: var id } || !TookEffect(entry, id))
            return true;
        return id.Sequence == (lastBatches.TryGetValue(id.Origin, out BatchId last) && last.Incarnation == id.Incarnation
            ? last.Sequence + 1 : 1);
    }

    /// <summary>A log may hold a batch twice, and the ledger skips the second.</summary>
    private bool TookEffect(ArchivedEntry entry, BatchId id) => entry.Link is { } link ? link.Before != link.After
        : !lastBatches.TryGetValue(id.Origin, out BatchId last) || id.IsAfter(last);

    private string Gap(ExportCursor cursor, ArchivedEntry entry)
    {
        string cause = Expired > 0 && cursor.Index <= Expired
            ? $"`storage.retention` has deleted this node's archive before entry {entry.Index}; use a later backup of the database, "
                + "or export from a node that has the entries"
            : $"this node's archive has a gap before entry {entry.Index}, as after a snapshot"
                + (HasMet ? "" : ", or is of another ledger, which needs an empty database")
                + "; the export goes on when another slim node has filled it";
        return $"ends at entry {cursor.Index}, and {cause}. If none has the entries, go on without outcomes and balances: "
            + $"`UPDATE aurigraph_export SET resume_at = {entry.Index}`";
    }

    private static string NameOf(ArchivedEntry entry) =>
        entry.Batch is { } batch ? $"{batch.Id} {batch.Digest.A:x16}{batch.Digest.B:x16}" : $"operation of term {entry.Term}";
}
