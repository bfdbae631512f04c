using Aurigraph.Units;

namespace Aurigraph.Testbed;

/// <summary>The folder in which the nodes of a live run keep their files.</summary>
/// <param name="Root">Its path.</param>
public sealed record RunFolder(string Root)
{
    /// <summary>The folder for the log and state of a node.</summary>
    public string DataOf(NodeId node) => Path.Combine(Root, node.ToString(), "data");

    /// <summary>The folder for the journal of a node.</summary>
    public string JournalOf(NodeId node) => Path.Combine(Root, node.ToString(), "journal");

    /// <summary>The folder for the journal of a load driver.</summary>
    /// <param name="host">Its host; null for this machine.</param>
    public string DriverJournalOf(string? host) => Path.Combine(Root, host is null ? "driver" : $"driver-{host}");

    /// <summary>The file with the output of a process.</summary>
    /// <param name="process">Its only node, or its container.</param>
    public string LogOf(string process) => Path.Combine(Root, process, "node.log");

    /// <summary>Deletes the folder after a run, except for what the message of a failure names.</summary>
    /// <param name="failure">Why the run failed; null if it did not.</param>
    public void Clear(Exception? failure) => ClearExcept((failure as LiveRunException)?.Evidence ?? []);

    /// <summary>Deletes the folder after a run, except for some files and folders in it.</summary>
    public void ClearExcept(IReadOnlyList<string> kept) => Delete(Root, kept);

    private static void Delete(string path, IReadOnlyList<string> kept)
    {
        if (kept.Contains(path))
            return;
        if (!Directory.Exists(path))
        {
            if (File.Exists(path))
                File.Delete(path);
        }
        else if (kept.Any(k => k.StartsWith(path + Path.DirectorySeparatorChar, StringComparison.Ordinal)))
        {
            foreach (string entry in Directory.GetFileSystemEntries(path))
                Delete(entry, kept);
        }
        else
        {
            Directory.Delete(path, recursive: true);
        }
    }
}
