namespace Aurigraph.Units;

/// <summary>A file is longer than any valid file of its kind. The message states the limit; the caller adds the file and the
/// remedy.</summary>
/// <param name="path">Path of the file.</param>
/// <param name="bytesMax">The longest valid file, in bytes.</param>
public sealed class FileTooLongException(string path, long bytesMax) : IOException($"the file is longer than {bytesMax} bytes")
{
    /// <summary>Path of the file.</summary>
    public string Path { get; } = path;
}
