using System.Globalization;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Testbed.Emulation;

/// <summary>A thread of a process of a live run, as Linux shows it in <c>/proc</c>. It may end at any time; its counters are then
/// null.</summary>
/// <param name="Container">The container of its process.</param>
/// <param name="Folder">Its folder in <c>/proc</c>.</param>
internal sealed record NodeThread(string Container, string Folder)
{
    /// <summary>Parts of the names that <c>NodeActorSystem</c>, <c>ThreadedCompute</c>, <c>LocalMachine</c> and RocksDB give.</summary>
    private static readonly string[] Workers = ["actors", "compute", " writer", " reader", "rocksdb"];

    public int Id => int.Parse(Path.GetFileName(Folder), CultureInfo.InvariantCulture);

    /// <summary>Whether it does the work of a node, which slows down with the load.</summary>
    public bool IsWorker => Read("comm") is { } name && Workers.Any(part => name.Contains(part, StringComparison.Ordinal));

    /// <summary>Whether it compiles code again, which it does only for a while.</summary>
    public bool IsCompiler => HasName(".NET Tiered");

    /// <summary>Whether it flushes and merges the files of RocksDB.</summary>
    public bool IsMerger => HasName("rocksdb");

    /// <summary>Its CPU time so far.</summary>
    public long? CpuNanoseconds => Read("schedstat") is { } times ? Number(times.Split(' ')[0]) : null;

    /// <summary>The bytes that it has read and written so far.</summary>
    public (long Read, long Written)? Bytes => Read("io")?.Split(' ', '\n') is ["rchar:", var read, "wchar:", var written, ..]
        ? (Number(read), Number(written)) : null;

    /// <summary>The threads that some processes have now; none outside Linux.</summary>
    /// <param name="processes">The container of each process, by its ID.</param>
    public static HashSet<NodeThread> Of(IReadOnlyDictionary<int, string> processes) =>
    [
        .. from process in processes
           from folder in UnlessEnded(() => SystemCalls.Current.ThreadFolders(process.Key)) ?? []
           select new NodeThread(process.Value, folder),
    ];

    private bool HasName(string start) => Read("comm")?.StartsWith(start, StringComparison.Ordinal) == true;

    private string? Read(string file) => UnlessEnded(() => File.ReadAllText(Path.Combine(Folder, file)));

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private static T? UnlessEnded<T>(Func<T> read)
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
}
