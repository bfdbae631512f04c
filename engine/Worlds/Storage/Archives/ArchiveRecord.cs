using System.Buffers.Binary;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>One record of an archive, read by its place.</summary>
/// <param name="Entry">Its entry, without the body.</param>
/// <param name="Link">Its link; null if it has none.</param>
/// <param name="Body">The address of its body; null if it has none.</param>
/// <param name="Place">Its segment, and its offset there.</param>
/// <param name="End">The offset at which the next record begins.</param>
internal sealed record ArchiveRecord(LogEntry Entry, HashLink? Link, ContentAddress? Body, (long Segment, long Offset) Place, long End)
{
    /// <summary>The index of its entry.</summary>
    public long Index => Entry.Index.Value;

    /// <summary>Reads and checks a record, except for its body.</summary>
    /// <exception cref="CorruptStoreException">It is damaged.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public static ArchiveRecord At(Segment segment, long offset)
    {
        RecordHeader header = RecordHeader.Read(Bytes(segment, offset, RecordHeader.Size), segment.Number, offset)
            ?? throw new CorruptStoreException(segment.Path, offset, "the header of a record is damaged");
        byte[] meta = Bytes(segment, offset + RecordHeader.Size, header.MetaLength);
        if (Crc32C.Of(meta) != header.MetaCrc)
            throw new CorruptStoreException(segment.Path, offset, "a record is damaged");
        (LogEntry entry, HashLink? link, bool hasBody) = ArchiveRecords.Read(meta.AsSpan(header.Contents * RecordHeader.RowSize));
        ContentAddress? body = hasBody
            ? new ContentAddress(segment.Number, offset + RecordHeader.Size + header.MetaLength,
                BinaryPrimitives.ReadInt32LittleEndian(meta), BinaryPrimitives.ReadUInt32LittleEndian(meta.AsSpan(sizeof(int))))
            : null;
        return new ArchiveRecord(entry, link, body, (segment.Number, offset), offset + header.Length);
    }

    private static byte[] Bytes(Segment segment, long offset, int count)
    {
        byte[] bytes = new byte[count];
        return segment.File.Read(bytes, offset) == count
            ? bytes : throw new CorruptStoreException(segment.Path, offset, "the segment ends within a record");
    }
}
