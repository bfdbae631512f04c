namespace Aurigraph.Calibration.Probes;

/// <summary>A temporary folder for a store, on the disk to measure. Disposing deletes it with its content.</summary>
internal sealed class ProbeFolder : IDisposable
{
    /// <summary>Creates the folder.</summary>
    /// <exception cref="IOException">The folder cannot be created, or exists already.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the parent folder is denied.</exception>
    public ProbeFolder(string folder, string purpose)
    {
        Path = System.IO.Path.Combine(folder, $".aurigraph-calibrate-{purpose}.{Environment.ProcessId}");
        if (Directory.Exists(Path))
            throw new IOException($"The folder {Path} exists already. An interrupted calibration left it behind; delete it.");
        Directory.CreateDirectory(Path);
    }

    /// <summary>Path of the folder.</summary>
    public string Path { get; }

    /// <inheritdoc/>
    public void Dispose() => Directory.Delete(Path, recursive: true);
}
