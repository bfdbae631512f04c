namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>A system call by which a node changes its data folder.</summary>
/// <param name="Kind">What it does.</param>
/// <param name="Node">The node.</param>
/// <param name="File">The path within the node's folder; empty for that folder.</param>
internal sealed record DiskCall(CallKind Kind, string Node, string File)
{
    /// <summary>The part of the folder.</summary>
    public FolderPart Part => File.Split('/')[0] switch
    {
        "log" => FolderPart.Log,
        var name when name.StartsWith("state", StringComparison.Ordinal) => FolderPart.State,
        var name when name.StartsWith("archive", StringComparison.Ordinal) => FolderPart.Archive,
        _ => FolderPart.SmallFiles,
    };

    /// <summary>Describes a call; null if its path is outside the folders of nodes, or that of a database's text log.</summary>
    /// <param name="kind">What it does.</param>
    /// <param name="path">Its file.</param>
    /// <param name="data">The folder that has a subfolder for each node.</param>
    public static DiskCall? Of(CallKind kind, string path, string data)
    {
        if (!path.StartsWith(data + "/", StringComparison.Ordinal) || Path.GetFileName(path).StartsWith("LOG", StringComparison.Ordinal))
            return null;
        string[] parts = path[(data.Length + 1)..].Split('/', 2);
        return new DiskCall(kind, parts[0], parts.Length > 1 ? parts[1] : "");
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Kind} {Node}/{File}";
}

/// <summary>What a call does. To allocate or to truncate counts as a write.</summary>
internal enum CallKind
{
    Write,
    Sync,
    Rename,
    Delete,
}

/// <summary>The parts of a data folder.</summary>
internal enum FolderPart
{
    Log,
    Archive,
    State,
    SmallFiles,
}
