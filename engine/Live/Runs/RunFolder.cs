using Aurigraph.Units;

namespace Aurigraph.Live.Runs;

/// <summary>The folder in which the nodes of a live run keep their files.</summary>
/// <param name="Root">Its path.</param>
public sealed record RunFolder(string Root)
{
    /// <summary>The folder for the log and state of a node.</summary>
    public string DataOf(NodeId node) => Path.Combine(Root, node.ToString(), "data");

    /// <summary>The folder for the journal of a node.</summary>
    public string JournalOf(NodeId node) => Path.Combine(Root, node.ToString(), "journal");

    /// <summary>The file with the output of a process.</summary>
    /// <param name="process">Its only node, or its container.</param>
    public string LogOf(string process) => Path.Combine(Root, process, "node.log");

    /// <summary>Deletes the folder after a run, except for what the message of a failure names.</summary>
    /// <param name="failure">Why the run failed; null if it did not.</param>
    public void Clear(Exception? failure) => Delete(Root, (failure as LiveRunException)?.Evidence ?? []);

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
