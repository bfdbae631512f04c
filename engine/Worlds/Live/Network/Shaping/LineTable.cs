using System.IO.MemoryMappedFiles;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>Memory for the state of <see cref="SharedLine"/>s, which all start at zero. In a file, it is shared by the processes of a
/// machine, as their monotonic clock is. The memory is released when the table is collected, so no sender can outlive it.</summary>
internal sealed class LineTable
{
    private readonly MemoryMappedViewAccessor _view;

    /// <summary>Creates a table, or opens the one that another process has created.</summary>
    /// <param name="cells">Number of cells.</param>
    /// <param name="file">The file; null for a table of this process alone.</param>
    public LineTable(long cells, string? file)
    {
        long size = cells * sizeof(long);
        using MemoryMappedFile map = file is null
            ? MemoryMappedFile.CreateNew(null, size)
            : MemoryMappedFile.CreateFromFile(
                new FileStream(file, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite), null, size,
                MemoryMappedFileAccess.ReadWrite, HandleInheritability.None, leaveOpen: false);
        _view = map.CreateViewAccessor(0, size);
    }

    /// <summary>Reads a cell.</summary>
    public long Read(long cell) => _view.ReadInt64(cell * sizeof(long));

    /// <summary>Writes a cell.</summary>
    public void Write(long cell, long value) => _view.Write(cell * sizeof(long), value);

    /// <summary>Raises a cell to a floor and adds to it, in one atomic step. Returns the new value.</summary>
    public unsafe long Advance(long cell, long floor, long step)
    {
        ref long place = ref ((long*)_view.SafeMemoryMappedViewHandle.DangerousGetHandle())[cell];
        long before = Read(cell); // Also checks the index.
        for (long found; (found = Interlocked.CompareExchange(ref place, Math.Max(before, floor) + step, before)) != before;)
            before = found;
        GC.KeepAlive(_view);
        return Math.Max(before, floor) + step;
    }
}
