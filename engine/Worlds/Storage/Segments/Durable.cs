using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Storage.Segments;

/// <summary>Makes files and folders durable. Calls the C library itself, because .NET does not report a failed sync on Linux and macOS.
/// Uses no flags of <c>open</c>: their values depend on the processor.</summary>
internal static partial class Durable
{
    // EINTR and POSIX_FADV_DONTNEED, the same on x86-64 and arm64.
    private const int Interrupted = 4;
    private const int DontNeed = 4;

    // F_FULLFSYNC of macOS, and the errors of file systems that lack it: EINVAL, ENOTTY and ENOTSUP.
    private const int MacFullSync = 51;
    private static readonly int[] MacUnsupported = [22, 25, 45];

    /// <summary>Makes the content of a file durable, and the metadata needed to read it back.</summary>
    /// <exception cref="IOException">The sync failed.</exception>
    public static void Sync(SafeFileHandle file, string path) => Sync(file, path, isDataOnly: true);

    /// <summary>Makes a file durable with all its metadata.</summary>
    /// <exception cref="IOException">The sync failed.</exception>
    public static void SyncWhole(SafeFileHandle file, string path) => Sync(file, path, isDataOnly: false);

    /// <summary>Drops a durable file from the page cache. This only saves memory.</summary>
    public static void Uncache(SafeFileHandle file)
    {
        if (!OperatingSystem.IsLinux())
            return;
        bool added = false;
        try
        {
            file.DangerousAddRef(ref added);
            _ = Advise((int)file.DangerousGetHandle(), 0, 0, DontNeed);
        }
        finally
        {
            if (added)
                file.DangerousRelease();
        }
    }

    /// <summary>Makes the names in a folder durable, after files were created, renamed or removed.</summary>
    /// <exception cref="IOException">The sync failed.</exception>
    public static void SyncFolder(string path)
    {
        // Windows has no call that syncs a folder.
        if (OperatingSystem.IsWindows())
            return;
        nint folder = OpenFolder(path);
        if (folder == 0)
            throw Failure("Cannot open the folder", path);
        try
        {
            if (!TrySync(DescriptorOf(folder), isDataOnly: false))
                throw Failure("Cannot sync the folder", path);
        }
        finally
        {
            _ = CloseFolder(folder);
        }
    }

    /// <summary>Replaces a small file atomically: after a crash it has the old or the new content.</summary>
    /// <exception cref="IOException">The write or a sync failed.</exception>
    public static void Replace(string path, ReadOnlySpan<byte> content)
    {
        string fresh = path + ".new";
        try
        {
            using SafeFileHandle file = File.OpenHandle(fresh, FileMode.Create, FileAccess.Write);
            RandomAccess.Write(file, content, 0);
            SyncWhole(file, fresh);
        }
        catch (IOException) when (File.Exists(fresh))
        {
            File.Delete(fresh);
            throw;
        }
        File.Move(fresh, path, overwrite: true);
        SyncFolder(Path.GetDirectoryName(path)!);
    }

    private static void Sync(SafeFileHandle file, string path, bool isDataOnly)
    {
        if (OperatingSystem.IsWindows())
        {
            RandomAccess.FlushToDisk(file);
            return;
        }
        bool added = false;
        try
        {
            file.DangerousAddRef(ref added);
            if (!TrySync((int)file.DangerousGetHandle(), isDataOnly))
                throw Failure("Cannot sync the file", path);
        }
        finally
        {
            if (added)
                file.DangerousRelease();
        }
    }

    /// <summary>Repeats only a sync that a signal interrupted. After any other error the system may have dropped the data, and a second
    /// sync would succeed without it.</summary>
    private static bool TrySync(int file, bool isDataOnly)
    {
        int code;
        do
            code = OperatingSystem.IsMacOS() ? SyncOnMac(file) : isDataOnly ? DataSync(file) : FullSync(file);
        while (code != 0 && Marshal.GetLastPInvokeError() == Interrupted);
        return code == 0;
    }

    /// <summary>On macOS, <c>fsync</c> leaves the data in the cache of the drive. It is the best that some file systems offer.</summary>
    private static int SyncOnMac(int file)
    {
        int code = Control(file, MacFullSync);
        return code != 0 && MacUnsupported.Contains(Marshal.GetLastPInvokeError()) ? FullSync(file) : code;
    }

    private static IOException Failure(string what, string path)
    {
        int error = Marshal.GetLastPInvokeError();
        return new IOException($"{what}: '{path}': {Marshal.GetPInvokeErrorMessage(error)}", error);
    }

    [LibraryImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    private static partial int DataSync(int file);

    [LibraryImport("libc", EntryPoint = "posix_fadvise")]
    private static partial int Advise(int file, long offset, long length, int advice);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static partial int FullSync(int file);

    // Variable arguments are passed differently on arm64 macOS, so this serves only commands that take none.
    [LibraryImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    private static partial int Control(int file, int command);

    [LibraryImport("libc", EntryPoint = "opendir", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint OpenFolder(string path);

    [LibraryImport("libc", EntryPoint = "dirfd")]
    private static partial int DescriptorOf(nint folder);

    [LibraryImport("libc", EntryPoint = "closedir")]
    private static partial int CloseFolder(nint folder);
}
