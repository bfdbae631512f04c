using System.Runtime.InteropServices;
using Aurigraph.Storage.Folders;

namespace Aurigraph.Storage.Machines;

/// <summary>Checks that this process may use a data folder, before anything in it is read or changed. .NET reports a file that it may
/// not see as missing, so a denied access would otherwise pass for lost data, or for a new folder.</summary>
internal static partial class FolderAccess
{
    // The modes of access(2), and EPERM, EACCES and EROFS. They are the same on Linux and macOS.
    private const int Read = 4;
    private const int Write = 2;
    private const int Search = 1;
    private static readonly int[] Denials = [1, 13, 30];

    /// <summary>The size of an archive must not delay a start, and a wrong owner shows in any of its files.</summary>
    private const int ArchiveFilesMax = 64;

    private static readonly string[] Parts =
    [
        DataFolder.IdentityFile, DataFolder.LockFile, StorageProvider.ProtocolFile, StorageProvider.SettingsFile, TrailFile.Name,
        StorageProvider.LogFolder, StorageProvider.StateFolder, StorageProvider.LevelStateFolder, StorageProvider.ArchiveFolder,
    ];

    /// <summary>Checks a folder and the node's files in it. What does not exist passes.</summary>
    /// <exception cref="StoreFailedException">An access is denied.</exception>
    public static void Require(string folder, bool writes)
    {
        if (OperatingSystem.IsWindows())
            return;
        int mode = writes ? Read | Write : Read;
        RequireOne(folder, mode);
        foreach (string part in Parts)
            RequireAll(Path.Combine(folder, part), mode, writes && part == StorageProvider.ArchiveFolder ? ArchiveFilesMax : int.MaxValue);
    }

    private static void RequireAll(string path, int mode, int filesMax)
    {
        RequireOne(path, mode);
        if (!Directory.Exists(path))
            return;
        // A part may be a disk of its own, whose folder for lost files belongs to root.
        IEnumerable<string> entries = Directory.EnumerateFileSystemEntries(path).Where(p => Path.GetFileName(p) != DataFolder.LostAndFound);
        foreach (string inner in entries.Take(filesMax))
            RequireAll(inner, mode, filesMax);
    }

    private static void RequireOne(string path, int mode)
    {
        if (Access(path, Directory.Exists(path) ? mode | Search : mode) == 0)
            return;
        int error = Marshal.GetLastPInvokeError();
        if (!Denials.Contains(error))
            return;
        string reason = Marshal.GetPInvokeErrorMessage(error);
        throw new StoreFailedException(
            path, $"this process may not {((mode & Write) == 0 ? "read" : "read and write")} it: {reason}", new IOException(reason, error));
    }

    [LibraryImport("libc", EntryPoint = "access", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);
}
