using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Storage.Machines;

/// <summary>Makes files and folders durable. Calls the C library itself, because .NET does not report a failed sync on Linux and macOS.
/// The flags of <c>open</c> depend on the processor, so it leaves opening to .NET.</summary>
internal static partial class FileCalls
{
    // EINTR and POSIX_FADV_DONTNEED, the same on x86-64 and arm64.
    private const int Interrupted = 4;
    private const int DontNeed = 4;

    // F_FULLFSYNC of macOS, and the errors of file systems that lack it: EINVAL, ENOTTY and ENOTSUP.
    private const int MacFullSync = 51;
    private static readonly int[] MacUnsupported = [22, 25, 45];

    // F_GETFL and F_SETFL of Linux.
    private const int GetFlags = 3;
    private const int SetFlags = 4;

    /// <summary>O_DIRECT; 0 where its value is not known.</summary>
    private static readonly int DirectFlag = (OperatingSystem.IsLinux(), RuntimeInformation.ProcessArchitecture) switch
    {
        (true, Architecture.X64) => 0x4000,
        (true, Architecture.Arm64) => 0x10000,
        _ => 0,
    };

    /// <summary>Whether <see cref="TrySetDirect"/> may be called.</summary>
    public static bool HasDirectWrites => DirectFlag != 0;

    /// <summary>Turns direct I/O on or off for a handle. Returns false if its file system refuses.</summary>
    public static bool TrySetDirect(SafeFileHandle file, bool isDirect)
    {
        int flags = Control(file, GetFlags, 0);
        return flags >= 0 && Control(file, SetFlags, isDirect ? flags | DirectFlag : flags & ~DirectFlag) == 0;
    }

    /// <summary>Makes all files and folders durable that are on the same file system as a folder. Only for Linux.</summary>
    /// <exception cref="IOException">The sync failed.</exception>
    public static void SyncFileSystem(string path) =>
        WithFolder(path, "Cannot sync the file system of the folder", folder => FileSystemSync(folder) == 0);

    /// <summary>Makes the names in a folder durable, after files were created, renamed or removed.</summary>
    /// <exception cref="IOException">The sync failed.</exception>
    public static void SyncFolder(string path)
    {
        // Windows has no call that syncs a folder.
        if (!OperatingSystem.IsWindows())
            WithFolder(path, "Cannot sync the folder", folder => TrySync(folder, isDataOnly: false));
    }

    private static void WithFolder(string path, string failure, Func<int, bool> trySync)
    {
        nint folder = OpenFolder(path);
        if (folder == 0)
            throw Failure("Cannot open the folder", path);
        try
        {
            if (!trySync(DescriptorOf(folder)))
                throw Failure(failure, path);
        }
        finally
        {
            _ = CloseFolder(folder);
        }
    }

    /// <summary>Drops the clean pages of a part of a file from the page cache. A length of 0 reaches to its end.</summary>
    public static void Uncache(SafeFileHandle file, long offset, long length)
    {
        if (!OperatingSystem.IsLinux())
            return;
        bool added = false;
        try
        {
            file.DangerousAddRef(ref added);
            _ = Advise((int)file.DangerousGetHandle(), offset, length, DontNeed);
        }
        finally
        {
            if (added)
                file.DangerousRelease();
        }
    }

    /// <summary>Makes a file durable: with all its metadata, or only with what is needed to read it back.</summary>
    /// <exception cref="IOException">The sync failed.</exception>
    public static void Sync(SafeFileHandle file, string path, bool isDataOnly)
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

    [LibraryImport("libc", EntryPoint = "syncfs", SetLastError = true)]
    private static partial int FileSystemSync(int file);

    // Variable arguments are passed differently on arm64 macOS, so this serves only commands that take none.
    [LibraryImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    private static partial int Control(int file, int command);

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int Control(SafeFileHandle file, int command, nint argument);

    [LibraryImport("libc", EntryPoint = "opendir", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint OpenFolder(string path);

    [LibraryImport("libc", EntryPoint = "dirfd")]
    private static partial int DescriptorOf(nint folder);

    [LibraryImport("libc", EntryPoint = "closedir")]
    private static partial int CloseFolder(nint folder);
}
