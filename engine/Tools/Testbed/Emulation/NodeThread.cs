using System.Globalization;
using Aurigraph.Live.Threads;
using Aurigraph.Node.Agreement;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Testbed.Emulation;

/// <summary>A thread of a process of a live run.</summary>
/// <param name="Container">The container of its process.</param>
/// <param name="Folder">Its folder in <c>/proc</c>.</param>
internal sealed record NodeThread(string Container, string Folder) : SystemThread(Folder)
{
    /// <summary>The names that <c>ClusterConfiguration</c>, <c>UsageSampler</c>, <c>RunningChore</c>, DotNetty, Kestrel and .NET give. The
    /// system keeps only 15 characters of a name.</summary>
    private static readonly string[] Clocked =
        ["membership", "usage sampler", nameof(NetworkAgreement)[..15], "SingleThreadEve", "Kestrel Timer", ".NET Timer", ".NET TP Gate"];

    public int Id => int.Parse(Path.GetFileName(Folder), CultureInfo.InvariantCulture);

    /// <summary>Whether a thread of this name works at the pace of the real clock, whatever the load and the slowdown. Any other thread may
    /// do work for transactions.</summary>
    public static bool KeepsRealTime(string name) => Clocked.Any(start => name.StartsWith(start, StringComparison.Ordinal));

    /// <summary>Whether a thread of this name compiles code again, which it does only for a while.</summary>
    public static bool IsCompiler(string name) => name.StartsWith(".NET Tiered", StringComparison.Ordinal);

    /// <summary>The threads that some processes have now; none outside Linux.</summary>
    /// <param name="processes">The container of each process, by its ID.</param>
    public static HashSet<NodeThread> Of(IReadOnlyDictionary<int, string> processes) =>
    [
        .. from process in processes
           from folder in UnlessEnded(() => SystemCalls.Current.ThreadFolders(process.Key)) ?? []
           select new NodeThread(process.Value, folder),
    ];
}
