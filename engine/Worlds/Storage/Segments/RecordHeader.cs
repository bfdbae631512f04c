using System.Buffers.Binary;
using Aurigraph.Storage.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.Segments;

/// <summary>The header of a record. Its checksum also covers the number of the segment and the offset, so that neither leftovers in a
/// reused file nor misplaced writes pass as records.</summary>
/// <param name="Kind">What the record contains.</param>
/// <param name="Contents">How many contents follow the payload.</param>
/// <param name="MetaLength">Bytes of the table of contents (4 for the length and 4 for the CRC-32C of each content) and of the
/// payload.</param>
/// <param name="MetaCrc">CRC-32C of both.</param>
/// <param name="ContentLength">Bytes of all contents.</param>
/// <param name="DurableTo">Offset up to which the segment was durable when this record was written. A damaged record below it had been
/// acknowledged; one above it may be the remains of an interrupted write.</param>
internal readonly record struct RecordHeader(
    RecordKind Kind, int Contents, int MetaLength, uint MetaCrc, long ContentLength, long DurableTo)
{
    /// <summary>Size of the header, bytes.</summary>
    public const int Size = 32;

    /// <summary>Size of a row in the table of contents, bytes.</summary>
    public const int RowSize = 8;

    /// <summary>Records start at multiples of this many bytes.</summary>
    public const int Alignment = 8;

    private const byte Version = 1;

    /// <summary>Distance to the next record, bytes.</summary>
    public long Length => (Size + MetaLength + ContentLength + Alignment - 1) & ~(long)(Alignment - 1);

    /// <summary>Writes the header.</summary>
    /// <param name="bytes">Takes the header; at least <see cref="Size"/> bytes.</param>
    /// <param name="segment">The segment.</param>
    /// <param name="offset">Offset of the record in the segment, bytes.</param>
    public void Write(Span<byte> bytes, long segment, long offset)
    {
        bytes[4] = (byte)Kind;
        bytes[5] = Version;
        BinaryPrimitives.WriteUInt16LittleEndian(bytes[6..], checked((ushort)Contents));
        BinaryPrimitives.WriteInt32LittleEndian(bytes[8..], MetaLength);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[12..], MetaCrc);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[16..], ContentLength);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[24..], DurableTo);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, CrcOf(bytes, segment, offset));
    }

    /// <summary>Reads a header.</summary>
    /// <param name="bytes">At least <see cref="Size"/> bytes.</param>
    /// <param name="segment">The segment.</param>
    /// <param name="offset">Offset of these bytes in the segment.</param>
    /// <returns>The header; null if the bytes are not a valid one.</returns>
    public static RecordHeader? Read(ReadOnlySpan<byte> bytes, long segment, long offset)
    {
        if (bytes[5] != Version || BinaryPrimitives.ReadUInt32LittleEndian(bytes) != CrcOf(bytes, segment, offset))
            return null;
        return new RecordHeader(
            (RecordKind)bytes[4],
            BinaryPrimitives.ReadUInt16LittleEndian(bytes[6..]),
            BinaryPrimitives.ReadInt32LittleEndian(bytes[8..]),
            BinaryPrimitives.ReadUInt32LittleEndian(bytes[12..]),
            BinaryPrimitives.ReadInt64LittleEndian(bytes[16..]),
            BinaryPrimitives.ReadInt64LittleEndian(bytes[24..]));
    }

    /// <summary>Counts the bytes at the start in which no header can begin, because its version is not there.</summary>
    /// <param name="bytes">They begin at a multiple of <see cref="Alignment"/>.</param>
    /// <returns>A multiple of <see cref="Alignment"/>. Unless it is 0, at least <see cref="Size"/> bytes follow.</returns>
    public static int SkippableIn(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length <= Size)
            return 0;
        int last = bytes.Length - Size;
        int first = bytes.Slice(5, last).IndexOf(Version);
        return (first < 0 ? last : first) / Alignment * Alignment;
    }

    private static uint CrcOf(ReadOnlySpan<byte> bytes, long segment, long offset)
    {
        Span<byte> place = stackalloc byte[16];
        BinaryPrimitives.WriteInt64LittleEndian(place, segment);
        BinaryPrimitives.WriteInt64LittleEndian(place[8..], offset);
        return Crc32C.Append(Crc32C.Of(place), bytes[4..Size]);
    }
}
