using System.Collections.Immutable;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage;

namespace Aurigraph.Simulation.Crashes;

/// <summary>What a log holds after some requests, written as plainly as possible from the contract of <see cref="ILogStore"/>. It shares
/// no code with the store. Immutable.</summary>
/// <param name="Generation">The disk generation.</param>
/// <param name="Incarnation">The last incarnation.</param>
/// <param name="State">The hard state; null if none was written.</param>
/// <param name="Begin">The snapshot that the entries follow; null if there is none.</param>
/// <param name="Entries">The entries.</param>
/// <param name="Bodies">The bodies that the log must have. It may have more.</param>
internal sealed record PlainLog(
    DiskGeneration Generation, long Incarnation, ProtocolState? State, SnapshotMark? Begin, ImmutableList<PlainLog.Entry> Entries,
    ImmutableDictionary<BatchId, BatchReference> Bodies)
{
    private long BeginIndex => Begin?.Index.Value ?? 0;

    /// <summary>What open stores hold.</summary>
    public static PlainLog In(NodeStorage storage)
    {
        (long incarnation, RestoredState? log, IReadOnlyCollection<BatchReference> unnamed) = storage.Log.Recover();
        ImmutableList<Entry> entries = [.. (log?.Entries ?? []).Select(Entry.Of)];
        IEnumerable<BatchReference> named = entries.Select(entry => entry.Batch).OfType<BatchReference>().Where(storage.HasBody);
        var bodies = unnamed.Concat(named).DistinctBy(body => body.Id).ToImmutableDictionary(body => body.Id);
        return new PlainLog(storage.Log.DiskGeneration, incarnation, log?.ProtocolState, log?.LogBegin, entries, bodies);
    }

    /// <summary>The log after a write of the consensus core.</summary>
    public PlainLog With(DurableWrite write)
    {
        PlainLog log = this with { State = write.ProtocolState ?? State };
        if (write.Snapshot is { } snapshot)
            log = log with { Begin = snapshot, Entries = [] };
        foreach (LogEntry entry in write.Entries)
            log = log.With(entry);
        return log;
    }

    /// <summary>The log with a body.</summary>
    public PlainLog With(BatchBody body) => this with { Bodies = Bodies.SetItem(body.Reference.Id, body.Reference) };

    /// <summary>The log without the entries up to a mark, and without the bodies that only they name.</summary>
    public PlainLog CompactedTo(SnapshotMark mark)
    {
        if (mark.Index.Value <= BeginIndex)
            return this;
        int gone = (int)Math.Min(mark.Index.Value - BeginIndex, Entries.Count);
        ImmutableList<Entry> left = Entries.RemoveRange(0, gone);
        IEnumerable<BatchId> needless = BatchesOf(Entries.Take(gone)).Except(BatchesOf(left));
        return this with { Begin = mark, Entries = left, Bodies = Bodies.RemoveRange(needless) };
    }

    /// <summary>The log without a body, unless an entry names that body.</summary>
    public PlainLog Without(BatchId body) => BatchesOf(Entries).Contains(body) ? this : this with { Bodies = Bodies.Remove(body) };

    /// <summary>The log with only the bodies that its entries name, and without the bodies of some batches.</summary>
    public PlainLog WithNamedBodiesExcept(IEnumerable<BatchId> batches) =>
        this with { Bodies = Bodies.RemoveRange(Bodies.Keys.Except(BatchesOf(Entries).Except(batches))) };

    /// <summary>Whether another log has the same disk generation and founders.</summary>
    public bool HasGenerationOf(PlainLog other) =>
        (Generation.Number, Generation.StartedAt, Generation.IsFounded) ==
        (other.Generation.Number, other.Generation.StartedAt, other.Generation.IsFounded)
        && (Generation.Founders ?? []).SequenceEqual(other.Generation.Founders ?? []);

    /// <summary>Whether another log has the same incarnation, hard state, beginning and entries.</summary>
    public bool HasRecordsOf(PlainLog other) =>
        (Incarnation, State, Begin?.TraceHash, Entries.Count) ==
        (other.Incarnation, other.State, other.Begin?.TraceHash, other.Entries.Count)
        && Entries.Select(entry => entry.Checksum).SequenceEqual(other.Entries.Select(entry => entry.Checksum));

    /// <summary>Whether it has all bodies of another log.</summary>
    public bool HasBodiesOf(PlainLog other) =>
        other.Bodies.Values.All(body => Bodies.GetValueOrDefault(body.Id)?.Digest == body.Digest);

    /// <inheritdoc/>
    public override string ToString() =>
        $"{Entries.Count} entries after {BeginIndex}, incarnation {Incarnation} and {State?.ToString() ?? "no hard state"}";

    private static IEnumerable<BatchId> BatchesOf(IEnumerable<Entry> entries) =>
        entries.Where(entry => entry.Batch is not null).Select(entry => entry.Batch!.Id);

    /// <summary>An entry replaces all from its index on. One that was compacted while its write was under way is not kept.</summary>
    private PlainLog With(LogEntry entry)
    {
        int kept = (int)Math.Clamp(entry.Index.Value - BeginIndex - 1, 0, Entries.Count);
        ImmutableList<Entry> before = Entries.RemoveRange(kept, Entries.Count - kept);
        if (entry.Index.Value <= BeginIndex)
            return this with { Entries = before };
        PlainLog log = this with { Entries = before.Add(Entry.Of(entry)) };
        return entry.Payload is BatchPayload { Body: { } body } ? log.With(body) : log;
    }

    /// <summary>An entry without its body.</summary>
    /// <param name="Checksum">Covers its term, its index and its payload.</param>
    /// <param name="Batch">The batch that it orders; null if it orders none.</param>
    internal sealed record Entry(ulong Checksum, BatchReference? Batch)
    {
        /// <summary>Takes what matters of an entry.</summary>
        public static Entry Of(LogEntry entry) => new(entry.Checksum, (entry.Payload as BatchPayload)?.Reference);
    }
}
