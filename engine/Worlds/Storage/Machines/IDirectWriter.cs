namespace Aurigraph.Storage.Machines;

/// <summary>Appends to one file after another without the page cache, whose new pages would take most of a writer's CPU time. What it
/// writes can be read through any handle of the file, and is durable only after a sync. Not thread-safe.</summary>
/// <remarks>All members throw <see cref="IOException"/> if the system refuses.</remarks>
public interface IDirectWriter : IDisposable
{
    /// <summary>The size of a block in bytes. Every write must end at a multiple of it.</summary>
    const int BlockBytes = 4096;

    /// <summary>Leaves the last file, and begins at the start of an existing one.</summary>
    void Begin(string path);

    /// <summary>Writes pieces one after the other, from the end of the bytes that were kept so far.</summary>
    /// <param name="pieces">The bytes.</param>
    /// <param name="keptBytes">How many of them the next write leaves as they are; from 0 to all.</param>
    /// <returns>The nanoseconds for which the thread has waited for the disk.</returns>
    long Write(IReadOnlyList<ReadOnlyMemory<byte>> pieces, long keptBytes);
}
