using Aurigraph.Consensus.Log;

namespace Aurigraph.Ordering.Batches;

/// <summary>The payload of a log entry with a batch: its reference and, with dissemination through the leader, its body.</summary>
public sealed class BatchPayload(BatchReference reference, BatchBody? body) : EntryPayload
{
    /// <summary>The batch.</summary>
    public BatchReference Reference { get; } = reference;

    /// <summary>The body if it is sent inside appends, else null.</summary>
    public BatchBody? Body { get; } = body;

    /// <summary>Returns the entry with a body added. Returns the entry unchanged if it already has a body or refers to another batch or
    /// none.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="body">The body to add.</param>
    public static LogEntry Carrying(LogEntry entry, BatchBody body)
    {
        if (entry.Payload is not BatchPayload { Body: null } batch || batch.Reference.Id != body.Reference.Id)
            return entry;
        return body.Carrier is { Payload: BatchPayload carried } known && (known.Term, known.Index) == (entry.Term, entry.Index)
            && carried.Reference == batch.Reference && ReferenceEquals(carried.Body, body)
            ? known
            : body.Carrier = new LogEntry(entry.Term, entry.Index, new BatchPayload(batch.Reference, body));
    }

    /// <summary>Returns the body that an entry carries; null if it has none.</summary>
    public static BatchBody? BodyOf(LogEntry entry) => (entry.Payload as BatchPayload)?.Body;

    /// <summary>Returns the entry without its body.</summary>
    public static LogEntry WithoutBody(LogEntry entry) =>
        entry.Payload is BatchPayload { Body: not null } batch
            ? new LogEntry(entry.Term, entry.Index, new BatchPayload(batch.Reference, null))
            : entry;

    /// <summary>Returns whether an entry refers to a batch but does not include its body.</summary>
    public static bool LacksBody(LogEntry entry) => entry.Payload is BatchPayload { Body: null };

    /// <inheritdoc/>
    public override long Size => BatchReference.Size + (Body is null ? 0 : Reference.Bytes);

    /// <inheritdoc/>
    public override long QuotaSize => Reference.Bytes;

    /// <inheritdoc/>
    public override ulong TraceHash => Reference.TraceHash;
}
