using Aurigraph.Storage.Machines;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Calibration.Probes;

/// <summary>A temporary file on the disk to measure. Disposing deletes it.</summary>
internal sealed class DiskFile : IDisposable
{
    private readonly string _path;
    private readonly SafeFileHandle _handle;

    /// <summary>Creates the file.</summary>
    /// <exception cref="IOException">The file cannot be created.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the folder is denied.</exception>
    public DiskFile(string folder, string purpose)
    {
        _path = Path.Combine(folder, $".aurigraph-calibrate-{purpose}.{Environment.ProcessId}");
        _handle = File.OpenHandle(_path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.None, FileOptions.DeleteOnClose);
    }

    /// <summary>Writes bytes at an offset.</summary>
    public void Write(ReadOnlySpan<byte> bytes, long at) => RandomAccess.Write(_handle, bytes, at);

    /// <summary>Fills a buffer from an offset.</summary>
    public void Read(Span<byte> bytes, long at)
    {
        if (RandomAccess.Read(_handle, bytes, at) != bytes.Length)
            throw new IOException("The file is shorter than what was written to it.");
    }

    /// <summary>Drops the file from the page cache, as far as it is synced.</summary>
    public void DropFromCache() => FileCalls.Uncache(_handle, 0, 0);

    /// <summary>Makes the written bytes durable.</summary>
    public void Sync() => FileCalls.Sync(_handle, _path, isDataOnly: false);

    /// <inheritdoc/>
    public void Dispose() => _handle.Dispose();
}
