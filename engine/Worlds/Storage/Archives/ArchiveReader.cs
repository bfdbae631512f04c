using System.Buffers.Binary;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>Reads the durable entries of an archive while its node appends to it, each once and with rising indexes. It passes over gaps,
/// and does not return to one that is filled later. Holds one record at a time. Not thread-safe; use it only while the stores are
/// open.</summary>
public sealed class ArchiveReader
{
    private readonly DurableArchive _archive;
    private ArchiveSpan? _span;
    private long _offset;
    private long _passed;
    private LogEntry? _entry;
    private ContentAddress? _body;

    internal ArchiveReader(DurableArchive archive, long from) => (_archive, _passed) = (archive, from - 1);

    /// <summary>Reads the next entry; null if there is none yet.</summary>
    /// <exception cref="CorruptStoreException">A record is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public ArchivedEntry? Next()
    {
        if (_span is null || _span.Last <= _passed)
        {
            if (_archive.Extent.FirstBeyond(_passed) is not { } next)
                return null;
            bool hasGrown = _span is not null && (next.Log, next.Segment, next.Offset) == (_span.Log, _span.Segment, _span.Offset);
            (_span, _offset) = (next, hasGrown ? _offset : next.Offset);
        }
        ArchivedEntry entry;
        do
            entry = _archive.With(_span, Read);
        while (entry.Index <= _passed);
        _passed = entry.Index;
        return entry;
    }

    /// <summary>Reads the body of the entry that <see cref="Next"/> returned last; null if it has none.</summary>
    /// <exception cref="CorruptStoreException">The body is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public byte[]? ReadBody() => _body is { } body ? _archive.With(_span!, s => body.Read(s.File, s.Path)) : null;

    /// <summary>Reads the entry that <see cref="Next"/> returned last as the log had it, with its body.</summary>
    /// <exception cref="CorruptStoreException">The body is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public LogEntry ReadWhole() => _entry!.Payload is BatchPayload batch && ReadBody() is { } content
        ? BatchPayload.Carrying(_entry, new BatchBody(batch.Reference, new Payload(content.Length, content)))
        : _entry;

    private ArchivedEntry Read(Segment segment)
    {
        RecordHeader header = RecordHeader.Read(Bytes(segment, _offset, RecordHeader.Size), segment.Number, _offset)
            ?? throw new CorruptStoreException(segment.Path, _offset, "the header of a record is damaged");
        byte[] meta = Bytes(segment, _offset + RecordHeader.Size, header.MetaLength);
        if (Crc32C.Of(meta) != header.MetaCrc)
            throw new CorruptStoreException(segment.Path, _offset, "a record is damaged");
        (LogEntry entry, HashLink? link, bool hasBody) = ArchiveRecords.Read(meta.AsSpan(header.Contents * RecordHeader.RowSize));
        _entry = entry;
        _body = hasBody
            ? new ContentAddress(segment.Number, _offset + RecordHeader.Size + header.MetaLength,
                BinaryPrimitives.ReadInt32LittleEndian(meta), BinaryPrimitives.ReadUInt32LittleEndian(meta.AsSpan(sizeof(int))))
            : null;
        _offset += header.Length;
        return new ArchivedEntry(entry.Index.Value, entry.Term.Value, (entry.Payload as BatchPayload)?.Reference, link);
    }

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
