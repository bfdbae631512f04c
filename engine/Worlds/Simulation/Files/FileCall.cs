namespace Aurigraph.Simulation.Files;

/// <summary>The file calls that change what a disk holds, or what is durable on it.</summary>
internal enum FileCall
{
    /// <summary>A file or a folder is created.</summary>
    Create,

    /// <summary>Bytes are written to a file.</summary>
    Write,

    /// <summary>A file is cut off or extended.</summary>
    Resize,

    /// <summary>A file gets another name.</summary>
    Rename,

    /// <summary>A file or a folder is deleted.</summary>
    Delete,

    /// <summary>A file or a folder is synced.</summary>
    Sync,
}
