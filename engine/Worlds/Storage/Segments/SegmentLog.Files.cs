using System.Globalization;
using Aurigraph.Storage.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.Segments;

/// <content>Creates, opens, reuses and deletes segment files.</content>
internal sealed partial class SegmentLog
{
    private const string SpareExtension = ".spare";

    // Any order is correct. The newest spare is the hardest case for recovery, because its removal may not be durable yet. Taking it first
    // makes that case a common one, which tests then meet.
    [KeptAtRest]
    private readonly Stack<StorePath> _spares = new();

    // Whether a segment was removed since the folder was last synced.
    private bool _hasUnsyncedRemoval;

    /// <summary>Opens the log in a folder, passes on its records, and starts a new segment.</summary>
    /// <param name="folder">The folder; created if it is missing.</param>
    /// <param name="settings">Settings of the log.</param>
    /// <param name="counters">Counts writes, reads and syncs.</param>
    /// <param name="visitor">Receives all records.</param>
    /// <param name="notes">Receives what was found and repaired.</param>
    /// <exception cref="StorageException">Durable data is damaged, a newer version of the program wrote it, or a new segment cannot be
    /// created.</exception>
    public static SegmentLog Open(
        StorePath folder, SegmentLogSettings settings, StorageCounters counters, IRecordVisitor visitor, ICollection<RecoveryNote> notes) =>
        Open(folder, settings, counters, SegmentFolder.Read(folder, visitor, notes, settings.MayLackSegments));

    /// <summary>Opens a log that has just been read, makes its last records durable, and starts a new segment.</summary>
    /// <exception cref="StorageException">The end of the log is missing, or a segment cannot be written or created.</exception>
    public static SegmentLog Open(StorePath folder, SegmentLogSettings settings, StorageCounters counters, SegmentFolder found)
    {
        found.RequireEnd(folder, settings.KnownEnd);
        Durable.CreateFolder(folder);
        var log = new SegmentLog(folder, settings, counters, found.Numbers);
        try
        {
            log.Reopen(found);
            log.Begin(found.LastNumber + 1, found.LastEnd, 0);
        }
        catch (Exception failure)
        {
            log.Dispose();
            if (StoreFailedException.IsCause(failure))
                throw new StoreFailedException(folder, $"cannot open or create a segment: {failure.Message}", failure);
            throw;
        }
        return log;
    }

    private void Reopen(SegmentFolder found)
    {
        foreach (long number in found.Numbers.Within(_settings.ClosesOldFiles ? found.LastNumber : 0, found.LastNumber).Ascending())
            OpenSegment(number, FileUse.Change);
        if (found.Unfinished is { } unfinished)
        {
            unfinished.Delete();
            _folder.Machine.Reached(RarePaths.SegmentUnfinished);
        }
        if (_settings.SpareFiles > 0)
            FindSpares(found.LastNumber);
        if (_open.TryGetValue(found.LastNumber, out Segment? last))
            Seal(last, found.ProvenEnd, found.LastEnd);
    }

    /// <summary>Makes the records that a start has read durable, before the next header names their end.</summary>
    /// <remarks>The last run may have been killed before their sync, or that sync may have failed. The pages of a failed sync count as
    /// clean, so another sync would pass over them.</remarks>
    private void Seal(Segment segment, long provenEnd, long end)
    {
        if (_settings.IsSynced)
            Durable.WriteAgain(segment.File, provenEnd, end, _folder.Machine.Constants);
        segment.File.Length = end;
        if (!_settings.IsSynced)
            return;
        SyncFile(segment);
        // The system may have dropped such pages between the two readings.
        var window = new FileWindow(segment.File, _folder.Machine.Constants);
        if (SegmentFolder.HeaderOf(segment.File, segment.Path, segment.Number) is null
            || !new SegmentScan(segment.Path, segment.Number, window).IsWhole(provenEnd, end))
            throw new IOException($"The last write to '{segment.Path}', which was never acknowledged, was lost during the start.");
    }

    /// <summary>A spare of a log that was lost may hold valid records of a segment that is still to come, so it is not reused.</summary>
    private void FindSpares(long lastNumber)
    {
        foreach (StorePath path in _folder.Children(name => name.EndsWith(SpareExtension, StringComparison.Ordinal)))
        {
            if (long.TryParse(Path.GetFileNameWithoutExtension(path.Name), CultureInfo.InvariantCulture, out long number)
                && number < lastNumber)
                _spares.Push(path);
            else
                path.Delete();
        }
    }

    private Segment OpenSegment(long number, FileUse use)
    {
        StorePath path = Segment.PathOf(_folder, number);
        IFile file = path.Open(use);
        return _open[number] = new Segment(number, path, file, file.Length);
    }

    private void CloseIfOld(Segment segment)
    {
        if (!_settings.ClosesOldFiles || segment.Readers > 0 || segment.Number >= _last.Number - Math.Max(1, _settings.CachedSegments))
            return;
        _open.Remove(segment.Number);
        segment.Dispose();
    }

    /// <summary>Starts a segment with its header and base record, which are durable on return. The previous segment must be durable
    /// already.</summary>
    private void Begin(long number, long previousEnd, long length)
    {
        byte[]? before = _settings.Base?.Invoke();
        long needed = SegmentHeader.Size + length
            + (before is null ? 0 : new RecordHeader(RecordKind.Base, 0, before.Length, 0, 0, 0).Length);
        Segment segment = CreateSegment(number, Math.Max(_settings.SegmentBytes, needed));
        lock (_lock)
        {
            _open.Add(number, segment);
            (_last, _numbers) = (segment, _numbers.With(number));
            if (_open.TryGetValue(number - 1 - _settings.CachedSegments, out Segment? old))
            {
                if (_settings.IsSynced)
                    old.File.Uncache();
                CloseIfOld(old);
            }
        }
        Direct?.Begin(segment.Path);
        // The name comes first. After a power loss, a reused file could otherwise have the new header under its old name.
        SyncNames();
        byte[] header = new byte[SegmentHeader.Size];
        new SegmentHeader(number, previousEnd).Write(header);
        _staged.Add(header);
        _writtenTo = 0;
        _stagedTo = SegmentHeader.Size;
        _durableTo = 0;
        if (before is not null)
            Stage(RecordKind.Base, before, [], [], before.Length, 0);
        Flush();
        Sync();
    }

    private void SyncNames()
    {
        _hasUnsyncedRemoval = false;
        if (_settings.IsSynced)
            _folder.SyncFolder();
    }

    private Segment CreateSegment(long number, long capacity)
    {
        StorePath path = Segment.PathOf(_folder, number);
        // An operator may have deleted a spare to free space.
        if (capacity == _settings.SegmentBytes && _spares.TryPop(out StorePath spare) && spare.IsFile)
        {
            spare.RenameTo(path);
            _folder.Machine.Reached(RarePaths.SegmentReused);
            return Allocate(number, path, path.Open(FileUse.Change), capacity);
        }
        return Allocate(number, path, path.Open(FileUse.CreateNew, capacity), capacity);
    }

    private static Segment Allocate(long number, string path, IFile file, long capacity)
    {
        try
        {
            file.Length = capacity;
            return new Segment(number, path, file, capacity);
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Closes the oldest segment and hides it from readers, if it lies before a number and nobody uses it.</summary>
    /// <returns>Its number, and whether its file has the usual size; null if it stays.</returns>
    private (long Number, bool IsReusable)? TakeFirstBefore(long number)
    {
        lock (_lock)
        {
            long first = _numbers.First;
            Segment? segment = _open.GetValueOrDefault(first);
            if (first >= Math.Min(number, _last.Number) || segment is { Readers: > 0 })
                return null;
            _numbers = _numbers.Within(first + 1, _last.Number);
            _open.Remove(first);
            segment?.Dispose();
            return (first, segment?.Capacity == _settings.SegmentBytes);
        }
    }

    /// <summary>Keeps a file for reuse, or deletes it. Records left in a reused file are invalid, since their checksums cover the old
    /// segment number.</summary>
    private void Recycle(long number, bool isReusable, bool isKept)
    {
        // A power loss may undo any unsynced removal and keep a later one, which would look like a lost segment.
        if (_hasUnsyncedRemoval && !_settings.MayLackSegments)
            SyncNames();
        _hasUnsyncedRemoval = true;
        StorePath path = Segment.PathOf(_folder, number);
        if (isKept)
        {
            path.RenameTo(Segment.KeptPathOf(_folder, number));
            return;
        }
        if (!isReusable || _spares.Count >= _settings.SpareFiles)
        {
            path.Delete();
            return;
        }
        StorePath spare = _folder.Child(Path.ChangeExtension(path.Name, SpareExtension));
        path.RenameTo(spare);
        _spares.Push(spare);
    }
}
