using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;

namespace Aurigraph.Storage.Archives;

/// <summary>One of the two logs of an archive. It creates files only with its first entry, since most nodes keep no archive and most
/// archives have no gap. Only the members that read are thread-safe.</summary>
internal sealed partial class ArchiveLog : IDisposable
{
    /// <summary>The file with which an operator confirms, for one start, that the times of the segments' files are right.</summary>
    public const string ConfirmationFile = "trust-file-times";

    /// <summary>Bounds the files whose times are read when ages are estimated.</summary>
    private const int AgeSamplesMax = 200;

    private readonly RecordWriter _record = new();
    private readonly RecordContent[] _body = new RecordContent[1];
    private readonly ContentAddress[] _address = new ContentAddress[1];
    private readonly int _number;
    private readonly StorePath _folder;
    private readonly SegmentLogSettings _settings;
    private readonly StorageCounters _counters;
    private readonly ArchiveExtent _extent;
    private readonly SpanBuilder _spans;
    private ArchiveCatalog _catalog = ArchiveCatalog.Empty;
    private volatile SegmentLog? _log;

    /// <summary>Prepares the log in a folder. Call <see cref="Open"/> next.</summary>
    public ArchiveLog(int number, StorePath folder, SegmentLogSettings settings, StorageCounters counters, ArchiveExtent extent)
    {
        (_number, _folder, _counters, _extent, _spans) = (number, folder, counters, extent, new SpanBuilder(number));
        _settings = settings with { MayLackSegments = true, SpareFiles = 0, ClosesOldFiles = true };
    }

    /// <summary>Whether the start found full segments of unknown age. They count as new.</summary>
    public bool HasUnknownAges { get; private set; }

    /// <summary>Opens the log, and shows its entries to readers. Reads the last segment, and those that the catalog lacks.</summary>
    /// <param name="now">The machine's time, in UTC.</param>
    /// <param name="notes">Receives what was found and repaired.</param>
    /// <exception cref="StorageException">One of these segments is damaged, or a new one cannot be created.</exception>
    public void Open(DateTime now, ICollection<RecoveryNote> notes)
    {
        if (!_folder.IsFolder)
            return;
        var present = SegmentNumbers.In(_folder);
        _catalog = ArchiveCatalog.Read(_number, _folder, present, _extent.Expired, notes);
        if (_catalog.Spans is [.., var last])
        {
            _spans.Follow(last);
            _folder.Machine.Reached(RarePaths.CatalogUsed);
        }
        var found = SegmentFolder.Read(_folder, present, _catalog.Segments, new ArchiveRecords(_spans), notes);
        // A crash leaves entries in at most two segments after the catalog. With more, the catalog is lost, or a release has run that
        // counts no time. Empty segments prove nothing: each start that fails adds one, perhaps with a wrong clock.
        // Nor do the segments that the retention has deleted, perhaps with all that the catalog describes.
        HasUnknownAges = _catalog.HasDroppedAges || _spans.LastSegment > Math.Max(_catalog.Segments.Last, present.First - 1) + 2;
        TakeConfirmedAges(present, now, notes);
        _log = SegmentLog.Open(_folder, _settings, _counters, found);
        foreach (ArchiveSpan span in _catalog.Spans)
        {
            foreach ((long first, long lastPresent) in found.Numbers.Within(span.Segment, span.LastSegment).Ranges)
                _extent.Restore(UpTo(From(span, first), lastPresent));
        }
        Record(found.LastNumber, found.LastEnd);
    }

    /// <summary>Stages an entry.</summary>
    public void Append(LogEntry entry, HashLink? link)
    {
        SegmentLog log = _log ??= SegmentLog.Open(_folder, _settings, _counters, SegmentFolder.Empty);
        ArchiveRecords.Write(_record, entry, link);
        BatchBody? body = BatchPayload.BodyOf(entry);
        _body[0] = body is null ? default : new RecordContent(body.Payload.Content, body.Checksum);
        (long before, long end) = (log.LastSegment, log.StagedTo);
        long segment = log.Append(RecordKind.Archived, _record.Written, body is null ? [] : _body, _address);
        _body[0] = default;
        if (segment != before)
            Record(before, end);
        _spans.Add(segment, log.StagedTo - ArchiveRecords.LengthOf(_record.Written.Length, body?.Payload.Content.Length), entry, link);
    }

    /// <summary>Makes the staged entries durable, and then shows them to readers.</summary>
    public void Commit()
    {
        _log?.Commit();
        _spans.Publish(_extent);
    }

    /// <summary>Makes the full segments older by a time for which the node has run, durably.</summary>
    public void Age(TimeSpan passed)
    {
        if (_log is null || _log.FirstSegment > _catalog.Segments.Last)
            return;
        _catalog = _catalog with { Ages = _catalog.Ages.After(passed, _log.FirstSegment, _catalog.Segments.Last) };
        _catalog.Write(_folder, _settings.IsSynced);
    }

    /// <summary>The full segments that have at least an age, oldest first.</summary>
    public IEnumerable<long> SegmentsOf(TimeSpan age) => _log?.Numbers.Within(0, _catalog.Ages.LastOf(age)).Ascending() ?? [];

    /// <summary>Where the archive would begin without a full segment; null if no span has a record in it.</summary>
    public ArchiveStart? StartAfter(long segment) => _extent.SpansOf(_number)
        .Where(span => span.Segment <= segment && segment <= span.LastSegment)
        .Select(span => span.LastSegment > segment && From(span, segment + 1) is var rest
            ? new ArchiveStart(rest.First - 1, rest.Before)
            : new ArchiveStart(span.Last, span.After))
        .MaxBy(start => start.Index);

    /// <summary>Hides the segments before a number from readers, and deletes them up to the first that is being read or written.</summary>
    public void RemoveBefore(long number)
    {
        foreach (ArchiveSpan span in _extent.SpansOf(_number).Where(span => span.Segment < number))
            _extent.Replace(span, span.LastSegment < number ? null : From(span, number));
        if (_log is null)
            return;
        // The catalog fits only while its last segment exists. If a power loss undid an earlier removal and kept that one, the next start
        // would find full segments of unknown age.
        long described = _catalog.Segments.Last;
        if (_settings.IsSynced && _log.FirstSegment < described && described < number)
        {
            _log.RemoveBefore(described);
            _folder.SyncFolder();
        }
        _log.RemoveBefore(number);
    }

    /// <inheritdoc/>
    public void Dispose() => _log?.Dispose();

    /// <summary>Records in the catalog that a segment is full. All records so far are durable, and none is in the next segment.</summary>
    private void Record(long segment, long end)
    {
        _spans.Publish(_extent);
        if (segment == 0)
            return;
        _catalog = new ArchiveCatalog(_log!.Numbers.Within(0, segment), end, _extent.SpansOf(_number), _catalog.Ages)
        {
            Fingerprint = ArchiveCatalog.FingerprintOf(_folder, segment, end),
        };
        _catalog.Write(_folder, _settings.IsSynced);
    }

    /// <summary>Call it before the start writes to the log: with a clock that is ahead, that would make all other files look old.</summary>
    private void TakeConfirmedAges(SegmentNumbers present, DateTime now, ICollection<RecoveryNote> notes)
    {
        StorePath confirmation = _folder.Child(ConfirmationFile);
        if (!confirmation.IsFile)
            return;
        // It goes first, so that it can never vouch for files that are written later.
        confirmation.Delete();
        _folder.SyncFolder();
        long lastWithEntries = _catalog.Spans.Select(span => span.LastSegment).Append(_spans.LastSegment).Max();
        if (present.Within(0, lastWithEntries) is not { Last: > 0 } written)
            return;
        (_catalog, HasUnknownAges) = (_catalog with { Ages = EstimateAges(written, now) }, false);
        notes.Add(new RecoveryNote(confirmation, 0, "took the ages of the segments from the times of their files, and removed this file"));
    }

    private SegmentAges EstimateAges(SegmentNumbers present, DateTime now)
    {
        long step = (present.Count / AgeSamplesMax) + 1;
        IEnumerable<long> samples = present.Within(0, present.Last - 1).Ascending().Where((_, position) => position % step == 0);
        DateTime lastWrite = WrittenAt(present.Last);
        return SegmentAges.Estimated(samples.Select(segment => (segment, WrittenAt(segment))), lastWrite < now ? lastWrite : now);

        DateTime WrittenAt(long segment) => _folder.Machine.Files.LastWriteOf(Segment.PathOf(_folder, segment));
    }
}
