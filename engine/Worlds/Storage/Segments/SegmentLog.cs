using System.Buffers.Binary;
using Aurigraph.Storage.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.Segments;

/// <summary>An append-only log of records in segment files. Old segments are removed from the front.
/// <para>A record has a payload and any number of contents; staging does not copy large contents. Records are staged and then committed,
/// with one sync for all of them. A committed record is found again, or opening fails. Of uncommitted records, at most a
/// prefix is found. Each segment stores where the previous one ends, so that leftovers of a crash are never taken for records; each start
/// therefore begins a new segment.</para>
/// <para>Not thread-safe, except for <see cref="Pin"/> and <see cref="Unpin"/>. After <see cref="Append"/> or
/// <see cref="Commit"/> has thrown, only <see cref="Dispose"/> may be called.</para>
/// <para>Records have no keys and no index, and cannot be deleted individually.</para></summary>
internal sealed partial class SegmentLog : IDisposable
{
    private const int BlockSize = IDirectWriter.BlockBytes;
    private static readonly byte[] Zeros = new byte[RecordHeader.Size + BlockSize];

    private readonly StorePath _folder;
    private readonly SegmentLogSettings _settings;
    private readonly StorageCounters _counters;
    private readonly Lock _lock = new();

    [KeptAtRest]
    private readonly Dictionary<long, Segment> _open = [];

    private readonly StagedBytes _staged;
    private readonly int _blockSize;

    // Null if the log is not synced, because its writes then must not wait for the disk.
    private readonly IDirectWriter? _direct;

    private SegmentNumbers _numbers;
    private Segment _last;

    // Offsets in the last segment: _durableTo <= _writtenTo <= _stagedTo.
    private long _writtenTo;
    private long _stagedTo;
    private long _durableTo;

    // How long direct writes have waited for the disk since the last sync. It counts as a part of the next one.
    private long _waitedNanoseconds;

    private SegmentLog(StorePath folder, SegmentLogSettings settings, StorageCounters counters, SegmentNumbers numbers)
    {
        NodeConstants constants = folder.Machine.Constants;
        (_folder, _counters, _numbers, _last) = (folder, counters, numbers, null!);
        _settings = settings with
        {
            SpareFiles = constants.Of(NodeConstant.SpareSegments, settings.SpareFiles),
            CachedSegments = constants.Of(NodeConstant.CachedSegments, settings.CachedSegments),
        };
        _staged = new StagedBytes(constants.Of(NodeConstant.LogBufferBytes, settings.SegmentBytes));
        _blockSize = constants.Of(NodeConstant.LogBlockBytes, BlockSize);
        _direct = settings.IsSynced ? folder.Machine.Files.NewDirectWriter() : null;
    }

    /// <summary>The numbers of all segments.</summary>
    public SegmentNumbers Numbers => _numbers;

    /// <summary>Number of the oldest segment.</summary>
    public long FirstSegment => _numbers.First;

    /// <summary>Number of the segment that takes new records.</summary>
    public long LastSegment => _last.Number;

    /// <summary>Where the written records end. After <see cref="Commit"/>, these are all records.</summary>
    public (long Segment, long Offset) End => (_last.Number, _writtenTo);

    /// <summary>Where the staged records end in the last segment, bytes.</summary>
    public long StagedTo => _stagedTo;

    /// <summary>The writer of the last segment; null if that is written through the page cache. An oversized segment is, because it
    /// need not end with a whole block.</summary>
    private IDirectWriter? Direct => _last.Capacity % BlockSize == 0 ? _direct : null;

    /// <summary>Stages a record. Starts a new segment first if the last one has no room for it.</summary>
    /// <param name="kind">What the record contains.</param>
    /// <param name="payload">Its payload.</param>
    /// <param name="contents">Its contents; must not change until <see cref="Commit"/> has returned.</param>
    /// <param name="addresses">Receives the address of each content.</param>
    /// <returns>Number of the segment that contains the record.</returns>
    public long Append(
        RecordKind kind, ReadOnlySpan<byte> payload, ReadOnlySpan<RecordContent> contents = default,
        Span<ContentAddress> addresses = default)
    {
        long contentLength = 0;
        foreach (RecordContent content in contents)
            contentLength += content.Bytes.Length;
        int metaLength = (contents.Length * RecordHeader.RowSize) + payload.Length;
        long length = new RecordHeader(kind, contents.Length, metaLength, 0, contentLength, 0).Length;
        if (_stagedTo + length > _last.Capacity)
        {
            Flush();
            Sync();
            Begin(_last.Number + 1, _stagedTo, length);
        }
        Stage(kind, payload, contents, addresses, metaLength, contentLength);
        return _last.Number;
    }

    /// <summary>Writes the staged records and, if the log is synced, makes them durable.</summary>
    public void Commit()
    {
        if (_stagedTo == _writtenTo)
            return;
        Flush();
        Sync();
    }

    /// <summary>Keeps a segment from being removed until <see cref="Unpin"/>, so that its contents can be read.</summary>
    public Segment Pin(long number)
    {
        lock (_lock)
        {
            if (!_open.TryGetValue(number, out Segment? segment))
            {
                segment = _numbers.Contains(number)
                    ? OpenSegment(number, FileUse.Read)
                    : throw new IOException($"The segment {Segment.NameOf(number)} of {_folder} has been removed.");
            }
            segment.Readers++;
            return segment;
        }
    }

    /// <summary>Releases a pinned segment.</summary>
    public void Unpin(Segment segment)
    {
        lock (_lock)
        {
            segment.Readers--;
            CloseIfOld(segment);
        }
    }

    /// <summary>Removes the segments before a number, but stops at the first that is pinned. The records that made them superfluous must be
    /// durable.</summary>
    /// <param name="number">The first segment that stays in the log.</param>
    /// <param name="keptFrom">The files from this segment on are only renamed; see <see cref="Segment.KeptExtension"/>.</param>
    public void RemoveBefore(long number, long keptFrom = long.MaxValue)
    {
        while (TakeFirstBefore(number) is { } first)
            Recycle(first.Number, first.IsReusable, isKept: first.Number >= keptFrom);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_lock)
        {
            foreach (Segment segment in _open.Values)
                segment.Dispose();
            _open.Clear();
            _direct?.Dispose();
            _numbers = SegmentNumbers.None;
        }
    }

    private void Stage(
        RecordKind kind, ReadOnlySpan<byte> payload, ReadOnlySpan<RecordContent> contents, Span<ContentAddress> addresses,
        int metaLength, long contentLength)
    {
        Span<byte> head = _staged.Reserve(RecordHeader.Size + metaLength);
        Span<byte> meta = head[RecordHeader.Size..];
        long offset = _stagedTo + head.Length;
        for (int i = 0; i < contents.Length; i++)
        {
            (ReadOnlyMemory<byte> content, uint crc) = contents[i];
            BinaryPrimitives.WriteInt32LittleEndian(meta[(i * RecordHeader.RowSize)..], content.Length);
            BinaryPrimitives.WriteUInt32LittleEndian(meta[((i * RecordHeader.RowSize) + 4)..], crc);
            addresses[i] = new ContentAddress(_last.Number, offset, content.Length, crc);
            offset += content.Length;
        }
        payload.CopyTo(meta[(contents.Length * RecordHeader.RowSize)..]);
        var header = new RecordHeader(kind, contents.Length, metaLength, Crc32C.Of(meta), contentLength, _durableTo);
        header.Write(head, _last.Number, _stagedTo);
        foreach (RecordContent content in contents)
            _staged.Add(content.Bytes);
        _stagedTo += header.Length;
        if (_stagedTo > offset)
            _staged.Add(Zeros.AsMemory(0, (int)(_stagedTo - offset)));
    }

    /// <summary>Writes the staged records, followed by zeros that mark the end.</summary>
    private void Flush()
    {
        if (_stagedTo == _writtenTo)
            return;
        // Fill the last block. In a reused file, the system would otherwise read the rest of that block from the disk first.
        long end = (_stagedTo + RecordHeader.Size + _blockSize - 1) / _blockSize * _blockSize;
        int room = (int)(Math.Min(end, _last.Capacity) - _stagedTo);
        if (room > 0)
            _staged.Add(Zeros.AsMemory(0, room));
        if (Direct is { } direct)
            _waitedNanoseconds += direct.Write(_staged.Finish(), _stagedTo - _writtenTo);
        else
            _last.File.Write(_staged.Finish(), _writtenTo);
        _staged.Clear();
        _counters.Wrote(_stagedTo - _writtenTo);
        _writtenTo = _stagedTo;
    }

    private void Sync()
    {
        if (!_settings.IsSynced || _durableTo == _writtenTo)
            return;
        SyncFile(_last);
        _durableTo = _writtenTo;
    }

    private void SyncFile(Segment segment)
    {
        using (_counters.SyncTimes.Time(_folder.Machine, _waitedNanoseconds))
            segment.File.Sync();
        _waitedNanoseconds = 0;
    }
}
