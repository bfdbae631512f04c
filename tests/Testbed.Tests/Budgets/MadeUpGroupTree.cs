using Aurigraph.Testbed.Budgets;

namespace Aurigraph.Testbed.Tests.Budgets;

/// <summary>Plain folders that follow the rules of cgroup v2: a group with processes enables no controllers and cannot be removed, a group
/// that enables controllers takes no processes, and a limit needs its controller. A thread moves only among threaded groups and their
/// parent.</summary>
internal sealed class MadeUpGroupTree(string home) : IGroupTree
{
    public const string Enabled = "cgroup.subtree_control";
    public const string Threads = "cgroup.threads";

    private const string TypeFile = "cgroup.type";

    /// <summary>A file that cannot be written.</summary>
    public string? Refused { get; set; }

    /// <summary>A process that ends just before it is moved.</summary>
    public string? Ending { get; set; }

    public static string[] Words(string folder, string file) =>
        File.ReadAllText(Path.Combine(folder, file)).Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);

    public void Create(string folder)
    {
        Directory.CreateDirectory(folder);
        foreach (string file in (string[])[GroupFile.Processes, Threads, Enabled, TypeFile, "memory.swap.max"])
            File.AppendAllText(Path.Combine(folder, file), "");
    }

    public void Write(string folder, string file, string value)
    {
        if (string.Equals(file, Refused, StringComparison.Ordinal))
            throw new UnauthorizedAccessException(file);
        if (file is GroupFile.Processes)
            Move(folder, value);
        else if (file is Enabled)
            Enable(folder, value.Split(' '));
        else if (file is Threads)
            MoveThread(folder, value);
        else if (file is TypeFile || Words(Path.GetDirectoryName(folder)!, Enabled).Contains(file.Split('.')[0], StringComparer.Ordinal))
            GroupFile.Write(folder, file, value);
        else
            throw new FileNotFoundException(file);
    }

    public void Remove(string folder)
    {
        if (Words(folder, GroupFile.Processes).Length > 0 || Directory.GetDirectories(folder).Length > 0)
            throw new IOException("Device or resource busy");
        Directory.Delete(folder, recursive: true);
    }

    /// <summary>Takes a process out of all groups.</summary>
    public void End(string process)
    {
        foreach (string group in Directory.GetDirectories(home).Append(home))
        {
            File.WriteAllLines(Path.Combine(group, GroupFile.Processes),
                Words(group, GroupFile.Processes).Except([process], StringComparer.Ordinal));
        }
    }

    private static bool IsRoot(string folder) => !File.Exists(Path.Combine(folder, TypeFile));

    private static bool IsThreaded(string folder) => Words(folder, TypeFile) is ["threaded"];

    private static bool HoldsThreads(string folder) => IsThreaded(folder) || Directory.GetDirectories(folder).Any(IsThreaded);

    private static void MoveThread(string folder, string thread)
    {
        if (!HoldsThreads(folder))
            throw new IOException("Operation not supported");
        File.AppendAllLines(Path.Combine(folder, Threads), [thread]);
    }

    private static void Enable(string folder, string[] changes)
    {
        if (!IsRoot(folder) && Words(folder, GroupFile.Processes).Length > 0)
            throw new IOException("Device or resource busy");
        GroupFile.Write(folder, Enabled, string.Join(' ', Words(folder, Enabled)
            .Union(changes.Where(c => c[0] == '+').Select(c => c[1..]), StringComparer.Ordinal)
            .Except(changes.Where(c => c[0] == '-').Select(c => c[1..]), StringComparer.Ordinal)));
    }

    private void Move(string folder, string process)
    {
        if (Words(folder, Enabled).Length > 0 && !HoldsThreads(folder))
            throw new IOException("Device or resource busy");
        End(process);
        if (string.Equals(process, Ending, StringComparison.Ordinal))
            throw new IOException("No such process", 3);
        File.AppendAllLines(Path.Combine(folder, GroupFile.Processes), [process]);
    }
}
