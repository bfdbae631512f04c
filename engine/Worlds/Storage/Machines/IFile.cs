namespace Aurigraph.Storage.Machines;

/// <summary>An open file. Offsets and lengths are in bytes. Several threads may use it.</summary>
/// <remarks>All members throw <see cref="IOException"/> if the system refuses.</remarks>
public interface IFile : IDisposable
{
    /// <summary>The length of the file. What a larger length adds reads as zeros.</summary>
    long Length { get; set; }

    /// <summary>Reads from an offset.</summary>
    /// <returns>How many bytes were read. They are fewer than fit only at the end of the file.</returns>
    int Read(Span<byte> bytes, long offset);

    /// <summary>Writes at an offset. A write that fails may have written a part.</summary>
    void Write(ReadOnlySpan<byte> bytes, long offset);

    /// <summary>Writes pieces one after the other, without joining them first.</summary>
    void Write(IReadOnlyList<ReadOnlyMemory<byte>> pieces, long offset);

    /// <summary>Makes the content and the length durable. After a failure, the pages that were not written can still be read, but no
    /// later sync writes them.</summary>
    /// <param name="withMetadata">Whether the times of the file are made durable too.</param>
    void Sync(bool withMetadata = false);

    /// <summary>Drops those pages from the page cache that do not wait to be written.</summary>
    /// <param name="offset">Where the pages begin.</param>
    /// <param name="length">How far they reach; 0 for the end of the file.</param>
    void Uncache(long offset = 0, long length = 0);
}
