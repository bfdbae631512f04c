using Akka.Actor;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Storage.Logs;

/// <content>Keeps compacted entries for archives.</content>
internal sealed partial class DurableLogStore : IUnarchivedLog
{
    /// <summary>Bytes of an entry in an <see cref="UnarchivedIndex"/>, rounded up.</summary>
    private const long IndexedBytes = 128;

    /// <summary>One read takes at most so many entries from the log.</summary>
    private const int ReadEntriesMax = 4096;

    // Guards _unarchived and the names of segments. It is taken before _gate.
    private readonly Lock _filesGate = new();
    private readonly UnarchivedFiles _unarchived;

    // A thread of its own, so that an archive that catches up does not delay the bodies that followers wait for. Most nodes never need it.
    private readonly Lazy<IReadQueue> _unarchivedReader;

    /// <inheritdoc/>
    public IUnarchivedLog Unarchived => this;

    /// <inheritdoc/>
    long IUnarchivedLog.DiskBytes => _folder.Machine.Files.DiskBytesOf(_folder);

    /// <inheritdoc/>
    UnarchivedExtent IUnarchivedLog.Extent => _unarchived.Extent;

    /// <inheritdoc/>
    void IUnarchivedLog.Keep(LogIndex first, IReadOnlyList<ArchivePart.Link> links) => Enqueue(IndexedBytes * links.Count, () =>
        _unarchived.Add([.. Indexed(first, links.Count).Select(one => one with { Link = links[(int)(one.Entry.Index - first)] })]));

    /// <inheritdoc/>
    void IUnarchivedLog.Release(LogIndex upTo, long bytes)
    {
        if (bytes > 0 || _unarchived.CanRelease(upTo))
            Enqueue(RecordBytes, () => _unarchived.Release(upTo, bytes));
    }

    /// <inheritdoc/>
    void IUnarchivedLog.Read(LogIndex first, LogIndex last, long bytesMax, IActorRef replyTo, Func<UnarchivedEntries, object> completion)
    {
        _unarchivedReader.Value.Enqueue(() => replyTo.Tell(completion(ReadNow()), ActorRefs.NoSender), bytesMax);

        UnarchivedEntries ReadNow()
        {
            lock (_filesGate)
                return _unarchived.Read(first, last, bytesMax, from => Indexed(from, ReadEntriesMax));
        }
    }

    private void Enqueue(long bytes, Action change)
    {
        _writer.Enqueue(new QueuedWrite(Stage, bytes));

        void Stage()
        {
            lock (_filesGate)
                change();
        }
    }

    private IndexedEntry[] Indexed(LogIndex first, int count)
    {
        lock (_gate)
            return _contents.Indexed(first, count);
    }

    /// <summary>Removes the segments that the log no longer needs. Those with kept entries only get another name.</summary>
    private void RemoveSegmentsBefore(long needed)
    {
        lock (_filesGate)
        {
            _log.RemoveBefore(Math.Min(needed, _log.LastSegment), _unarchived.FirstSegment);
            _unarchived.OnLogBegins(_log.FirstSegment);
        }
    }
}
