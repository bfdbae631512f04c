using System.Globalization;

namespace Aurigraph.Live.Threads;

/// <summary>A thread of any process, as Linux shows it in <c>/proc</c>. It may end at any time; its name and counters are then
/// null.</summary>
/// <param name="Folder">Its folder in <c>/proc</c>.</param>
public record SystemThread(string Folder)
{
    /// <summary>Its name.</summary>
    public string? Name => Read("comm");

    /// <summary>Whether it flushes and merges the files of RocksDB.</summary>
    public bool IsMerger => HasName("rocksdb");

    /// <summary>Its CPU time so far, in nanoseconds.</summary>
    public long? CpuNanoseconds => Read("schedstat") is { } times ? Number(times.Split(' ')[0]) : null;

    /// <summary>The bytes that it has read and written so far.</summary>
    public (long Read, long Written)? Bytes => Read("io")?.Split(' ', '\n') is ["rchar:", var read, "wchar:", var written, ..]
        ? (Number(read), Number(written)) : null;

    /// <summary>Whether its name begins with a text.</summary>
    protected bool HasName(string start) => Name?.StartsWith(start, StringComparison.Ordinal) == true;

    /// <summary>Reads something of a thread or a process; null if that has ended.</summary>
    protected static T? UnlessEnded<T>(Func<T> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (Exception ended) when (ended is IOException or UnauthorizedAccessException)
        {
            return null; // The files of a thread that is just ending belong to root.
        }
    }

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private string? Read(string file) => UnlessEnded(() => File.ReadAllText(Path.Combine(Folder, file)));
}
