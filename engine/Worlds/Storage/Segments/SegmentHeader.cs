using System.Buffers.Binary;
using Aurigraph.Storage.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.Segments;

/// <summary>The first bytes of a segment: magic (8 bytes), version (4), reserved (4), number of the segment (8), end of the previous
/// segment (8), and the CRC-32C of all these (4).</summary>
/// <param name="Number">The segment's number, from 1.</param>
/// <param name="PreviousEnd">Where the records of the previous segment end. What follows there was never acknowledged.</param>
internal readonly record struct SegmentHeader(long Number, long PreviousEnd)
{
    /// <summary>Size of the header, bytes. Records follow it.</summary>
    public const int Size = 64;

    /// <summary>The format that this program writes, and the newest that it reads.</summary>
    public const int Version = 1;

    private const ulong Magic = 0x31474553_41525541;
    private const int CrcAt = 32;

    /// <summary>Writes the header.</summary>
    public void Write(Span<byte> bytes)
    {
        bytes[..Size].Clear();
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, Magic);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[8..], Version);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[16..], Number);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[24..], PreviousEnd);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[CrcAt..], Crc32C.Of(bytes[..CrcAt]));
    }

    /// <summary>Reads a header.</summary>
    /// <param name="bytes">The start of the file; at least <see cref="Size"/> bytes.</param>
    /// <param name="version">Receives the version of the format.</param>
    /// <returns>The header; null if it is not valid.</returns>
    public static SegmentHeader? Read(ReadOnlySpan<byte> bytes, out int version)
    {
        version = BinaryPrimitives.ReadInt32LittleEndian(bytes[8..]);
        bool isWhole = BinaryPrimitives.ReadUInt64LittleEndian(bytes) == Magic
            && BinaryPrimitives.ReadUInt32LittleEndian(bytes[CrcAt..]) == Crc32C.Of(bytes[..CrcAt]);
        return isWhole
            ? new SegmentHeader(BinaryPrimitives.ReadInt64LittleEndian(bytes[16..]), BinaryPrimitives.ReadInt64LittleEndian(bytes[24..]))
            : null;
    }
}
