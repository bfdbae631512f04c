using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Live.Memory;

/// <summary>The memory of this process, as the system counts and limits it.</summary>
public static class ProcessMemory
{
    private const string Groups = "/sys/fs/cgroup";

    /// <summary>Bytes that the process holds and the system cannot take back. On Linux that excludes pages of files, such as the program's
    /// own: processes share them, and the kernel drops them before it kills a container.</summary>
    public static long Held
    {
        get
        {
            if (!OperatingSystem.IsLinux())
                return Environment.WorkingSet;
            string[] pages = File.ReadAllText("/proc/self/statm").Split(' ');
            return (long.Parse(pages[1], CultureInfo.InvariantCulture) - long.Parse(pages[2], CultureInfo.InvariantCulture))
                * Environment.SystemPageSize;
        }
    }

    /// <summary>The lowest memory limit of the control groups that the process is in; null if they set none.</summary>
    public static ByteCount? Limit => File.Exists("/proc/self/cgroup") ? LimitIn(Groups, File.ReadAllLines("/proc/self/cgroup")) : null;

    /// <summary>Bytes that the lowest limit counts now, for all processes under it. Inactive pages of files are left out: the kernel lets
    /// them fill any limit, and drops them first. Without a limit it is <see cref="Held"/>.</summary>
    public static long Counted =>
        (File.Exists("/proc/self/cgroup") ? CountedIn(Groups, File.ReadAllLines("/proc/self/cgroup")) : null) ?? Held;

    /// <summary>Whether objects in use fill more than half of the managed heap's limit. The collector needs much of the rest. This runs a
    /// full collection.</summary>
    internal static bool IsHeapNearlyFull() =>
        GC.GetTotalMemory(forceFullCollection: true) > GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 2;

    /// <summary>Limits the managed heap. The garbage collector then compacts it before it grows beyond the limit.</summary>
    /// <exception cref="InvalidOperationException">The heap is larger already.</exception>
    public static void LimitHeap(ByteCount limit)
    {
        // The runtime has reserved addresses for what it found at its start, so the limit can only fall.
        if (limit.Bytes >= GC.GetGCMemoryInfo().TotalAvailableMemoryBytes)
            return;
        AppContext.SetData("GCHeapHardLimit", (ulong)limit.Bytes);
        GC.RefreshMemoryLimit();
    }

    /// <summary>Reads the limit from the groups of a process and from their parents.</summary>
    /// <param name="root">Folder that the hierarchies are mounted in.</param>
    /// <param name="memberships">Lines of <c>/proc/self/cgroup</c>: number, controllers (none in version 2) and path.</param>
    internal static ByteCount? LimitIn(string root, IEnumerable<string> memberships) =>
        Tightest(root, memberships) is { } group ? new ByteCount(group.Limit) : null;

    /// <summary>Reads <see cref="Counted"/> from the groups that <see cref="LimitIn"/> reads; null if they set no limit.</summary>
    internal static long? CountedIn(string root, IEnumerable<string> memberships)
    {
        if (Tightest(root, memberships) is not { } group)
            return null;
        string usage = Path.Join(group.Folder, group.IsVersion2 ? "memory.current" : "memory.usage_in_bytes");
        string statistics = Path.Join(group.Folder, "memory.stat");
        if (!File.Exists(usage))
            return null;
        // Sandboxes such as gVisor have groups without statistics.
        string name = group.IsVersion2 ? "inactive_file " : "total_inactive_file ";
        long inactive = (File.Exists(statistics) ? File.ReadAllLines(statistics) : [])
            .Where(l => l.StartsWith(name, StringComparison.Ordinal)).Sum(l => long.Parse(l[name.Length..], CultureInfo.InvariantCulture));
        return Math.Max(0, long.Parse(File.ReadAllText(usage), CultureInfo.InvariantCulture) - inactive);
    }

    private static (string Folder, bool IsVersion2, long Limit)? Tightest(string root, IEnumerable<string> memberships)
    {
        (string Folder, bool IsVersion2, long Limit) least = ("", false, long.MaxValue);
        foreach (string[] fields in memberships.Select(l => l.Split(':', 3)).Where(f => f is [_, "" or "memory", _]))
        {
            // In a container only a part of the path may exist, because the container's own group is mounted as the root.
            for (string? group = fields[2]; group is not null; group = Path.GetDirectoryName(group))
            {
                string file = Path.Join(root, fields[1], group, fields[1].Length == 0 ? "memory.max" : "memory.limit_in_bytes");
                if (File.Exists(file) && long.TryParse(File.ReadAllText(file), CultureInfo.InvariantCulture, out long limit)
                    && limit < least.Limit)
                    least = (Path.Join(root, fields[1], group), fields[1].Length == 0, limit);
            }
        }
        // Version 1 writes "no limit" as a number just below the largest.
        return least.Limit > long.MaxValue / 2 ? null : least;
    }
}
