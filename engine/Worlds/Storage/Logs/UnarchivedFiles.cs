using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Logs;

/// <summary>The files with the compacted entries that a log keeps for archives. No body is copied: a segment that the log no longer needs
/// only gets another name, and each <see cref="UnarchivedIndex"/> says where the bodies are. Not thread-safe, except for
/// <see cref="Extent"/> and <see cref="CanRelease"/>.</summary>
internal sealed class UnarchivedFiles
{
    /// <summary>The log's writes wait while files are deleted, so one release ends after this many bytes or index files.</summary>
    private const long ReleasedBytesMax = 512 << 20, ReleasedFilesMax = 256;

    private readonly StorePath _folder;
    private readonly SegmentLogSettings _settings;

    [KeptAtRest]
    private readonly List<UnarchivedIndex> _files;

    // The index file that was read or written last.
    private (UnarchivedIndex File, List<IndexedEntry> Entries)? _cached;

    private LogIndex _last;
    private long _firstOfLog;
    private long _endOfOldest = long.MaxValue;
    private volatile UnarchivedExtent _extent = UnarchivedExtent.None;

    /// <summary>Finds the files in the folder of a log, and deletes what a crash has left. It reads only the last index file.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="settings">The settings of the log.</param>
    /// <param name="isCompacted">Whether the log was ever compacted. If not, any such files are of a log that was lost.</param>
    /// <param name="notes">Receives what was found and repaired.</param>
    public UnarchivedFiles(StorePath folder, SegmentLogSettings settings, bool isCompacted, ICollection<RecoveryNote> notes)
    {
        (_folder, _settings) = (folder, settings);
        StorePath[] found = folder.Children(name => name.Contains(UnarchivedIndex.Extension, StringComparison.Ordinal));
        _files = isCompacted ? [.. found.Select(path => UnarchivedIndex.Named(path.Name)).OfType<UnarchivedIndex>()] : [];
        for (; _files is [.., var last] && EntriesOf(last) is null; _files.RemoveAt(_files.Count - 1))
            notes.Add(new RecoveryNote(folder.Child(last.Name), 0, "deleted a damaged list of entries that were kept for archives"));
        _last = _cached?.Entries[^1].Entry.Index ?? LogIndex.Zero;
        DeleteIndexes([.. found.Select(path => path.Name).Except(_files.Select(file => file.Name), StringComparer.Ordinal)]);
        FirstSegment = FindFirstSegment();
        string firstNeeded = Segment.KeptPathOf(folder, FirstSegment).Name;
        foreach (StorePath kept in folder.Children(name => name.EndsWith(Segment.KeptExtension, StringComparison.Ordinal)))
        {
            if (_files.Count == 0 || string.CompareOrdinal(kept.Name, firstNeeded) < 0)
                kept.Delete();
        }
    }

    /// <inheritdoc cref="IUnarchivedLog.Extent"/>
    public UnarchivedExtent Extent => _extent;

    /// <summary>The oldest segment that must stay; <see cref="long.MaxValue"/> if none must.</summary>
    public long FirstSegment { get; private set; }

    /// <summary>Whether a release of the entries up to an index would delete anything.</summary>
    public bool CanRelease(LogIndex upTo) => upTo.Value >= Interlocked.Read(ref _endOfOldest);

    /// <summary>The log now begins with a segment. It has renamed those before it that must stay.</summary>
    public void OnLogBegins(long segment)
    {
        _firstOfLog = segment;
        Publish();
    }

    /// <summary>Keeps entries that follow those that are kept. They are durable on return.</summary>
    public void Add(IReadOnlyList<IndexedEntry> entries)
    {
        for (int next = 0; next < entries.Count;)
        {
            if (_files is not [.., var file] || EntriesOf(file) is not { } listed || !file.Takes(entries[next], listed.Count))
            {
                (file, listed) = (new UnarchivedIndex(entries[next].Entry.Index, entries[next].Body.Segment), []);
                _files.Add(file);
            }
            while (next < entries.Count && file.Takes(entries[next], listed.Count))
                listed.Add(entries[next++]);
            file.Write(_folder, listed, _settings.IsSynced);
            (_cached, _last, FirstSegment) = ((file, listed), listed[^1].Entry.Index, Math.Min(FirstSegment, file.Segment));
        }
        Publish();
    }

    /// <inheritdoc cref="IUnarchivedLog.Release"/>
    public void Release(LogIndex upTo, long bytes)
    {
        int gone = 0;
        for (; gone < Math.Min(_files.Count, ReleasedFilesMax); gone++)
        {
            long freed = (Math.Min(_files[gone].Segment, _firstOfLog) - Math.Min(FirstSegment, _firstOfLog)) * _settings.SegmentBytes;
            if (freed >= ReleasedBytesMax || (EndOf(gone) > upTo && freed >= bytes))
                break;
        }
        DeleteIndexes([.. _files[..gone].Select(file => file.Name)]);
        _files.RemoveRange(0, gone);
        (long segment, FirstSegment, _cached) = (FirstSegment, FindFirstSegment(), null);
        for (; segment < Math.Min(FirstSegment, _firstOfLog); segment++)
            Segment.KeptPathOf(_folder, segment).Delete();
        Publish();
    }

    /// <summary>Reads entries; see <see cref="IUnarchivedLog.Read"/>.</summary>
    /// <param name="first">The first index of the range.</param>
    /// <param name="last">Its last index.</param>
    /// <param name="bytesMax">The entries have at most this many bytes, unless there is only one.</param>
    /// <param name="ofLog">The entries of the log from an index on, if no kept one can be read.</param>
    public UnarchivedEntries Read(LogIndex first, LogIndex last, long bytesMax, Func<LogIndex, IReadOnlyList<IndexedEntry>> ofLog)
    {
        using var reading = new Reading(this, first, last, bytesMax);
        int place = first > _last ? _files.Count : Math.Max(0, _files.FindLastIndex(file => file.First <= first));
        for (; place < _files.Count && _files[place].First <= last && reading.IsEmpty; place++)
        {
            if (EntriesOf(_files[place]) is { } listed)
                reading.Take(listed);
            else
                reading.Damage = $"{_folder.Child(_files[place].Name)} is missing or damaged";
        }
        if (reading.IsEmpty)
            reading.Take(ofLog(LogIndex.Max(first, _last.Next)));
        return reading.Result;
    }

    /// <summary>The last entry that a file may have.</summary>
    private LogIndex EndOf(int place) => place + 1 < _files.Count ? _files[place + 1].First.Previous : _last;

    private long FindFirstSegment() => _files.Select(file => file.Segment).DefaultIfEmpty(long.MaxValue).Min();

    private List<IndexedEntry>? EntriesOf(UnarchivedIndex file)
    {
        if (_cached?.File != file)
            _cached = file.Read(_folder) is { } entries ? (file, entries) : null;
        return _cached?.Entries;
    }

    /// <summary>A power loss must not bring back an index whose segments are gone.</summary>
    private void DeleteIndexes(string[] names)
    {
        foreach (string name in names)
            _folder.Child(name).Delete();
        if (names.Length > 0 && _settings.IsSynced)
            _folder.SyncFolder();
    }

    private void Publish()
    {
        Interlocked.Exchange(ref _endOfOldest, _files.Count > 0 ? EndOf(0).Value : long.MaxValue);
        _extent = new UnarchivedExtent(
            _files.Count > 0 ? _files[0].First : _last.Next, _last, Math.Max(0, _firstOfLog - FirstSegment) * _settings.SegmentBytes);
    }

    /// <summary>Collects the result of one read, with one segment open at a time.</summary>
    private sealed class Reading(UnarchivedFiles files, LogIndex first, LogIndex last, long bytesMax) : IDisposable
    {
        private readonly List<LogEntry> _entries = [];
        private readonly List<ArchivePart.Link> _links = [];
        private Segment? _open;
        private long _bytes;

        public bool IsEmpty => _entries.Count == 0;

        public string? Damage { get; set; }

        public UnarchivedEntries Result => new(_entries, _links, Damage);

        public void Take(IEnumerable<IndexedEntry> listed)
        {
            foreach (IndexedEntry one in listed.SkipWhile(e => e.Entry.Index < first).TakeWhile(e => e.Entry.Index <= last))
            {
                long bytes = ArchivePart.BytesOf(one.Entry);
                if (!IsEmpty && _bytes + bytes > bytesMax)
                    return;
                if (WithBody(one) is { } entry)
                {
                    _entries.Add(entry);
                    _links.Add(one.Link);
                    _bytes += bytes;
                }
                else if (!IsEmpty)
                {
                    return;
                }
            }
        }

        public void Dispose() => _open?.Dispose();

        private LogEntry? WithBody(IndexedEntry one)
        {
            if (one.Entry.Payload is not BatchPayload { Reference: var batch })
                return one.Entry;
            if (one.Body.Length == 0)
                return null;
            try
            {
                Segment segment = Open(one.Body.Segment);
                byte[] content = one.Body.Read(segment.File, segment.Path);
                return BatchPayload.Carrying(one.Entry, new BatchBody(batch, new Payload(content.Length, content)));
            }
            catch (Exception damage) when (damage is CorruptStoreException or FileNotFoundException)
            {
                // The validator needs none of these files itself, so it goes on, and warns.
                Damage = damage.Message;
                return null;
            }
        }

        private Segment Open(long number)
        {
            if (_open?.Number == number)
                return _open;
            _open?.Dispose();
            _open = null;
            StorePath path = number < files._firstOfLog ? Segment.KeptPathOf(files._folder, number) : Segment.PathOf(files._folder, number);
            return _open = new Segment(number, path, path.Open(FileUse.Read), capacity: 0);
        }
    }
}
