using Aurigraph.Live.Threads;

namespace Aurigraph.Live.Nodes;

/// <summary>Counts the bytes that RocksDB flushes and merges in this process. Its own statistics would slow every lookup, so the count
/// comes from its threads. Only Linux shows them. Not thread-safe.</summary>
internal sealed class MergeWrites
{
    private const string Threads = "/proc/self/task";

    // For each thread at the last look: what it had written, or null if it does not merge.
    private Dictionary<string, long?> _written = [];

    // A thread gets its name just after its start, so one that is new is asked for it twice.
    private HashSet<string> _new = [];

    /// <summary>Returns the bytes since the last call.</summary>
    public long Take()
    {
        if (!OperatingSystem.IsLinux() || !Directory.Exists(Threads))
            return 0;
        Dictionary<string, long?> before = _written;
        _written = Directory.GetDirectories(Threads).ToDictionary(folder => folder, WrittenBy, StringComparer.Ordinal);
        _new = [.. _written.Keys.Where(folder => !before.ContainsKey(folder))];
        return _written.Sum(thread => Math.Max(0, (thread.Value ?? 0) - (before.GetValueOrDefault(thread.Key) ?? 0)));
    }

    private long? WrittenBy(string folder)
    {
        var thread = new SystemThread(folder);
        bool isKnown = _written.TryGetValue(folder, out long? written) && !_new.Contains(folder);
        return (isKnown ? written is not null : thread.IsMerger) ? thread.Bytes?.Written ?? written ?? 0 : null;
    }
}
