using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Storage.Segments;

/// <summary>One file of a log.</summary>
internal sealed class Segment(long number, string path, SafeFileHandle file, long capacity) : IDisposable
{
    /// <summary>Its number, from 1.</summary>
    public long Number { get; } = number;

    /// <summary>Path of the file.</summary>
    public string Path { get; } = path;

    /// <summary>The file. It is open while the segment is pinned or among the last of its log.</summary>
    public SafeFileHandle File { get; set; } = file;

    /// <summary>Size of the file, bytes.</summary>
    public long Capacity { get; } = capacity;

    /// <summary>Reads that are still to come. The file is not deleted or reused while there are any.</summary>
    public int Readers { get; set; }

    /// <summary>The file name of a segment.</summary>
    public static string NameOf(long number) => $"{number:D12}.segment";

    /// <inheritdoc/>
    public void Dispose() => File.Dispose();

    /// <inheritdoc/>
    public override string ToString() => Path;
}
