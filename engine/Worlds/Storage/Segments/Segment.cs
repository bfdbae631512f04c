using Aurigraph.Units;

namespace Aurigraph.Storage.Segments;

/// <summary>One file of a log.</summary>
internal sealed class Segment(long number, string path, IFile file, long capacity) : IDisposable
{
    /// <summary>How the names of segment files end.</summary>
    public const string Extension = ".segment";

    /// <summary>How the name of a segment ends that is no longer part of its log, but has contents that are still needed.</summary>
    public const string KeptExtension = ".kept";

    /// <summary>Its number, from 1.</summary>
    public long Number { get; } = number;

    /// <summary>Path of the file.</summary>
    public string Path { get; } = path;

    /// <summary>The open file.</summary>
    public IFile File { get; } = file;

    /// <summary>Size of the file, bytes.</summary>
    public long Capacity { get; } = capacity;

    /// <summary>Reads that are still to come. The file is not deleted or reused while there are any.</summary>
    [field: KeptAtRest(0)]
    public int Readers { get; set; }

    /// <summary>The file name of a segment.</summary>
    public static string NameOf(long number) => $"{number:D12}{Extension}";

    /// <summary>The path of a segment in a folder.</summary>
    public static StorePath PathOf(StorePath folder, long number) => folder.Child(NameOf(number));

    /// <summary>The path of a segment that is kept after its removal from the log.</summary>
    public static StorePath KeptPathOf(StorePath folder, long number) => folder.Child($"{number:D12}{KeptExtension}");

    /// <inheritdoc/>
    public void Dispose() => File.Dispose();

    /// <inheritdoc/>
    public override string ToString() => Path;
}
