using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Storage.Logs;

/// <summary>An entry stored in the log. It needs no objects of its own, which the garbage collector would have to move.</summary>
/// <param name="entry">The entry; its body is not kept.</param>
/// <param name="segment">The segment that contains its record.</param>
internal readonly struct StoredEntry(LogEntry entry, long segment)
{
    private readonly Term _term = entry.Term;
    private readonly object? _content = entry.Payload is BatchPayload batch ? batch.Reference : entry.Payload;

    public LogIndex Index { get; } = entry.Index;

    public long Segment { get; } = segment;

    /// <summary>The batch of the entry; null if it has none.</summary>
    public BatchReference? Reference => _content as BatchReference;

    /// <summary>A copy of the entry, without its body.</summary>
    public LogEntry Entry => new(_term, Index, Reference is { } reference ? new BatchPayload(reference, null) : (EntryPayload?)_content);
}
