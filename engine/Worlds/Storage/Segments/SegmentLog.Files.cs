using System.Globalization;
using Aurigraph.Storage.Records;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Storage.Segments;

/// <content>Creates, opens, reuses and deletes segment files.</content>
internal sealed partial class SegmentLog
{
    private const string SpareNames = "*.spare";

    /// <summary>Opens the log in a folder, passes on its records, and starts a new segment.</summary>
    /// <param name="folder">The folder; created if it is missing.</param>
    /// <param name="settings">Settings of the log.</param>
    /// <param name="counters">Counts writes, reads and syncs.</param>
    /// <param name="visitor">Receives all records.</param>
    /// <param name="notes">Receives what was found and repaired.</param>
    /// <exception cref="StorageException">Durable data is damaged, a newer version of the program wrote it, or a new segment cannot be
    /// created.</exception>
    public static SegmentLog Open(
        string folder, SegmentLogSettings settings, StorageCounters counters, IRecordVisitor visitor, ICollection<RecoveryNote> notes)
    {
        Directory.CreateDirectory(folder);
        var found = SegmentFolder.Read(folder, visitor, notes, settings.MayLackSegments);
        found.RequireEnd(folder, settings.KnownEnd);
        var log = new SegmentLog(folder, settings, counters);
        try
        {
            foreach ((long number, _) in found.Segments)
                log.Reopen(number, found.LastNumber);
            foreach (string unfinished in found.Unfinished)
                File.Delete(unfinished);
            log.Begin(found.LastNumber + 1, found.LastEnd, 0);
            if (log._segments.TryGetValue(found.LastNumber, out Segment? before))
                RandomAccess.SetLength(before.File, found.LastEnd);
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

    private void Reopen(long number, long last)
    {
        string path = Path.Combine(_folder, Segment.NameOf(number));
        SafeFileHandle file = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Read);
        _segments.Add(number, new Segment(number, path, file, RandomAccess.GetLength(file)));
        CloseIfOld(_segments[number], last);
    }

    private void CloseIfOld(Segment segment, long last)
    {
        if (_settings.ClosesOldFiles && segment.Readers == 0 && segment.Number < last - Math.Max(1, _settings.CachedSegments))
            segment.File.Dispose();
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
            _segments.Add(number, segment);
            _last = segment;
            if (_segments.TryGetValue(number - 1 - _settings.CachedSegments, out Segment? old))
            {
                if (_settings.IsSynced)
                    Durable.Uncache(old.File);
                CloseIfOld(old, number);
            }
        }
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
        if (_settings.IsSynced)
            Durable.SyncFolder(_folder);
    }

    private Segment CreateSegment(long number, long capacity)
    {
        string path = Path.Combine(_folder, Segment.NameOf(number));
        if (capacity == _settings.SegmentBytes && Directory.EnumerateFiles(_folder, SpareNames).FirstOrDefault() is { } spare)
        {
            File.Move(spare, path);
            return Allocate(number, path, File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Read), capacity);
        }
        return Allocate(
            number, path, File.OpenHandle(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.Read, FileOptions.None, capacity),
            capacity);
    }

    private static Segment Allocate(long number, string path, SafeFileHandle file, long capacity)
    {
        try
        {
            RandomAccess.SetLength(file, capacity);
            return new Segment(number, path, file, capacity);
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Keeps a file of the usual size for reuse, or deletes it. Records left in a reused file are invalid, since their checksums
    /// cover the old segment number.</summary>
    private void Recycle(Segment segment)
    {
        segment.Dispose();
        if (segment.Capacity == _settings.SegmentBytes && Directory.EnumerateFiles(_folder, SpareNames).Count() < _settings.SpareFiles)
            File.Move(segment.Path, Path.Combine(_folder, segment.Number.ToString("D12", CultureInfo.InvariantCulture) + SpareNames[1..]));
        else
            File.Delete(segment.Path);
    }
}
