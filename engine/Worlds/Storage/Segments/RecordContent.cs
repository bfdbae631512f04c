using Aurigraph.Units;

namespace Aurigraph.Storage.Segments;

/// <summary>A content of a record that is to be written.</summary>
/// <param name="Bytes">The bytes.</param>
/// <param name="Crc">Their CRC-32C.</param>
internal readonly record struct RecordContent(ReadOnlyMemory<byte> Bytes, uint Crc)
{
    /// <summary>Creates a content whose checksum is not known yet.</summary>
    public static RecordContent Of(ReadOnlyMemory<byte> bytes) => new(bytes, Crc32C.Of(bytes.Span));
}
