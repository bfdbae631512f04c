using System.Globalization;
using Aurigraph.Live.Threads;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Testbed.Emulation;

/// <summary>A thread of a process of a live run.</summary>
/// <param name="Container">The container of its process.</param>
/// <param name="Folder">Its folder in <c>/proc</c>.</param>
internal sealed record NodeThread(string Container, string Folder) : SystemThread(Folder)
{
    /// <summary>Parts of the names that <c>NodeActorSystem</c>, <c>ThreadedCompute</c>, <c>LocalMachine</c> and RocksDB give.</summary>
    private static readonly string[] Workers = ["actors", "compute", " writer", " reader", "rocksdb"];

    public int Id => int.Parse(Path.GetFileName(Folder), CultureInfo.InvariantCulture);

    /// <summary>Whether it does the work of a node, which slows down with the load.</summary>
    public bool IsWorker => Name is { } name && Workers.Any(part => name.Contains(part, StringComparison.Ordinal));

    /// <summary>Whether it compiles code again, which it does only for a while.</summary>
    public bool IsCompiler => HasName(".NET Tiered");

    /// <summary>The threads that some processes have now; none outside Linux.</summary>
    /// <param name="processes">The container of each process, by its ID.</param>
    public static HashSet<NodeThread> Of(IReadOnlyDictionary<int, string> processes) =>
    [
        .. from process in processes
           from folder in UnlessEnded(() => SystemCalls.Current.ThreadFolders(process.Key)) ?? []
           select new NodeThread(process.Value, folder),
    ];
}
