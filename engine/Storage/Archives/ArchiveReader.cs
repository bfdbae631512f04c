using System.Buffers.Binary;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>Reads the durable entries of an archive while its node appends to it, in the order in which they were stored. Entries that
/// were stored twice appear twice. Holds one record at a time. Not thread-safe; use it only while the stores are open.</summary>
public sealed class ArchiveReader
{
    private readonly DurableArchive _archive;
    private readonly long _from;
    private long _segment;
    private long _offset;
    private long? _closedEnd;
    private ContentAddress? _body;

    internal ArchiveReader(DurableArchive archive, long from) => (_archive, _from) = (archive, from);

    /// <summary>Reads the next entry; null if there is none yet.</summary>
    /// <exception cref="CorruptStoreException">A record is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public ArchivedEntry? Next()
    {
        if (_segment == 0)
        {
            if (_archive.Extent.FirstReaching(_from) is not { } first)
                return null;
            (_segment, _offset) = (first, SegmentHeader.Size);
        }
        (long last, long end) = _archive.Extent.End;
        while (_segment < last && _offset >= (_closedEnd ??= EndOfClosedSegment()))
            (_segment, _offset, _closedEnd) = (_segment + 1, SegmentHeader.Size, null);
        return _segment < last || (_segment == last && _offset < end) ? Read() : null;
    }

    /// <summary>Reads the body of the entry that <see cref="Next"/> returned last; null if it has none.</summary>
    /// <exception cref="CorruptStoreException">The body is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public byte[]? ReadBody() => _body is { } body ? _archive.With(body.Segment, s => body.Read(s.File, s.Path)) : null;

    private long EndOfClosedSegment() => _archive.With(_segment + 1, next =>
        SegmentHeader.Read(Bytes(next, 0, SegmentHeader.Size), out _)?.PreviousEnd
        ?? throw new CorruptStoreException(next.Path, 0, "the header of the segment is damaged"));

    private ArchivedEntry Read() => _archive.With(_segment, segment =>
    {
        RecordHeader header = RecordHeader.Read(Bytes(segment, _offset, RecordHeader.Size), _segment, _offset)
            ?? throw new CorruptStoreException(segment.Path, _offset, "the header of a record is damaged");
        byte[] meta = Bytes(segment, _offset + RecordHeader.Size, header.MetaLength);
        if (Crc32C.Of(meta) != header.MetaCrc)
            throw new CorruptStoreException(segment.Path, _offset, "a record is damaged");
        var record = new RecordReader(meta.AsSpan(header.Contents * RecordHeader.RowSize));
        LogEntry entry = record.Entry(out bool hasBody);
        HashLink? link = record.IsAtEnd ? null : new HashLink((ulong)record.Long(), (ulong)record.Long());
        _body = hasBody
            ? new ContentAddress(_segment, _offset + RecordHeader.Size + header.MetaLength, BinaryPrimitives.ReadInt32LittleEndian(meta),
                BinaryPrimitives.ReadUInt32LittleEndian(meta.AsSpan(sizeof(int))))
            : null;
        _offset += header.Length;
        return new ArchivedEntry(entry.Index.Value, entry.Term.Value, (entry.Payload as BatchPayload)?.Reference, link);
    });

    private static byte[] Bytes(Segment segment, long offset, int count)
    {
        byte[] bytes = new byte[count];
        for (int read = 0; read < count;)
        {
            int more = RandomAccess.Read(segment.File, bytes.AsSpan(read), offset + read);
            read += more > 0 ? more : throw new CorruptStoreException(segment.Path, offset, "the segment ends within a record");
        }
        return bytes;
    }
}
