using Aurigraph.Storage.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.Segments;

/// <summary>Where a content of a record is stored.</summary>
/// <param name="Segment">Number of the segment.</param>
/// <param name="Offset">Offset in the segment file, bytes.</param>
/// <param name="Length">Length in bytes; 0 if nothing is stored.</param>
/// <param name="Crc">CRC-32C of the bytes.</param>
internal readonly record struct ContentAddress(long Segment, long Offset, int Length, uint Crc)
{
    /// <summary>Reads and checks the content.</summary>
    /// <param name="file">The open segment file.</param>
    /// <param name="path">Its path, for errors.</param>
    /// <exception cref="CorruptStoreException">The content is damaged.</exception>
    public byte[] Read(IFile file, string path)
    {
        byte[] content = GC.AllocateUninitializedArray<byte>(Length);
        Read(file, path, content);
        return content;
    }

    /// <summary>The same, into <see cref="Length"/> bytes of the caller.</summary>
    /// <exception cref="CorruptStoreException">The content is damaged.</exception>
    public void Read(IFile file, string path, Span<byte> content)
    {
        if (file.Read(content, Offset) < content.Length || Crc32C.Of(content) != Crc)
            throw new CorruptStoreException(path, Offset, $"a content of {Length} bytes is damaged");
    }
}
