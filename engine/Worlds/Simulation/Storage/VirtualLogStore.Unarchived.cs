using Akka.Actor;
using Aurigraph.Consensus.Log;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <content>Keeps compacted entries for archives. They take room, and reading them loads the disk. Not modelled: the writes of their index,
/// which are small beside the log's.</content>
internal sealed partial class VirtualLogStore : IUnarchivedLog
{
    private readonly List<LogEntry> _unarchived = [];

    /// <inheritdoc/>
    public IUnarchivedLog Unarchived => this;

    /// <inheritdoc/>
    public long DiskBytes { get; set; } = long.MaxValue;

    /// <inheritdoc/>
    public UnarchivedExtent Extent { get; private set; } = UnarchivedExtent.None;

    /// <inheritdoc/>
    public void Keep(LogIndex first, IReadOnlyList<ArchivePart.Link> links)
    {
        LogEntry[] kept = [.. From(_entries, first).Take(links.Count).Select(BatchPayload.WithoutBody)];
        if (kept.Length == 0)
            return;
        _unarchived.AddRange(kept);
        Extent = new UnarchivedExtent(_unarchived[0].Index, kept[^1].Index, Extent.Bytes + kept.Sum(DiskBytesOf));
    }

    /// <inheritdoc/>
    public void Release(LogIndex upTo, long bytes)
    {
        (int gone, long freed) = (0, 0);
        while (gone < _unarchived.Count && (_unarchived[gone].Index <= upTo || freed < bytes))
            freed += DiskBytesOf(_unarchived[gone++]);
        _unarchived.RemoveRange(0, gone);
        Extent = Extent with { First = _unarchived is [var first, ..] ? first.Index : Extent.Last.Next, Bytes = Extent.Bytes - freed };
    }

    /// <inheritdoc/>
    public void Read(LogIndex first, LogIndex last, long bytesMax, IActorRef replyTo, Func<UnarchivedEntries, object> completion)
    {
        if (_isClosed)
            return;
        if (Errors.Contains(DiskRequests.Reads))
        {
            DiskFailed?.Invoke();
            return;
        }
        (List<LogEntry> found, long bytes) = ([], 0);
        foreach (LogEntry entry in From(first <= Extent.Last ? _unarchived : _entries, first).TakeWhile(e => e.Index <= last))
        {
            if (found is [.., var before] && (before.Index.Next != entry.Index || bytes + ArchivePart.BytesOf(entry) > bytesMax))
                break;
            bytes += ArchivePart.BytesOf(entry);
            found.Add(entry.Payload is BatchPayload { Reference: var batch }
                ? BatchPayload.Carrying(entry, new BatchBody(batch, Payload.Described(batch.Bytes))) : entry);
        }
        disk.Read(node, bytes, new EntriesRead(new UnarchivedEntries(found, new ArchivePart.Link[found.Count]), replyTo, completion));
    }

    private static long DiskBytesOf(LogEntry entry) =>
        DiskFootprint.LogBytesPerEntry + (entry.Payload is BatchPayload batch ? batch.Reference.Bytes : 0);

    private static IEnumerable<LogEntry> From(List<LogEntry> entries, LogIndex first)
    {
        var byIndex = Comparer<LogEntry>.Create((one, other) => one.Index.CompareTo(other.Index));
        int place = entries.BinarySearch(new LogEntry(Term.Zero, first, null), byIndex);
        return entries.Skip(place < 0 ? ~place : place);
    }

    private sealed class EntriesRead(UnarchivedEntries found, IActorRef replyTo, Func<UnarchivedEntries, object> completion) : IKernelEvent
    {
        public void Fire(long argument) => replyTo.Tell(completion(found));
    }
}
