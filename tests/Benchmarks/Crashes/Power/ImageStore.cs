using System.Globalization;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>Memory that holds disk images, in a mount namespace of its own. It gives an image a block only when that is written, as a thin
/// volume does, so writes fail while it is full.
/// <para>Only the thread that creates it sees its mounts, with the threads and programs that this thread starts. However they end, the
/// kernel then removes mounts, loop devices and images.</para></summary>
internal sealed class ImageStore : IDisposable
{
    private const long Bytes = 6L << 30;
    private const int NewMountNamespace = 0x2_0000, Detach = 2;
    private const nuint Remount = 0x20, Recursive = 0x4000, Private = 0x4_0000;

    private readonly string _root;

    /// <summary>Moves the calling thread into a new mount namespace, and mounts the store in a new folder within another.</summary>
    /// <exception cref="IOException">This user or kernel cannot do it.</exception>
    public ImageStore(string parent)
    {
        LinuxCalls.Require(LinuxCalls.Unshare(NewMountNamespace), "make a mount namespace");
        LinuxCalls.Require(LinuxCalls.Mount(null, "/", null, Recursive | Private, null), "keep the mounts of this namespace to itself");
        _root = WithoutLinks(Directory.CreateDirectory(Path.Combine(parent, $"mounts-{Guid.NewGuid():N}")).FullName);
        LinuxCalls.Require(LinuxCalls.Mount("tmpfs", _root, "tmpfs", 0, "size=1m"), $"mount {_root}");
        Images = Directory.CreateDirectory(Path.Combine(_root, "images")).FullName;
        Data = Directory.CreateDirectory(Path.Combine(_root, "data")).FullName;
        LinuxCalls.Require(LinuxCalls.Mount("tmpfs", Images, "tmpfs", 0, Size(Bytes)), $"mount {Images}");
    }

    /// <summary>The folder of the images.</summary>
    public string Images { get; }

    /// <summary>The folder within which they are mounted.</summary>
    public string Data { get; }

    /// <summary>Takes away the room that is left. Call it repeatedly: deleted files give room back, and the kernel refuses the new size if
    /// an image has grown meanwhile.</summary>
    public void Fill()
    {
        var store = new DriveInfo(Images);
        _ = LinuxCalls.Mount(null, Images, null, Remount, Size(store.TotalSize - store.TotalFreeSpace));
    }

    /// <summary>Gives the room back.</summary>
    public void MakeRoom() => LinuxCalls.Require(LinuxCalls.Mount(null, Images, null, Remount, Size(Bytes)), $"enlarge {Images}");

    /// <inheritdoc/>
    public void Dispose()
    {
        LinuxCalls.Require(LinuxCalls.Unmount(_root, Detach), $"unmount {_root}");
        Directory.Delete(_root);
    }

    private static string Size(long bytes) => string.Create(CultureInfo.InvariantCulture, $"size={bytes}");

    /// <summary>The path as the kernel reports it for open files and loop devices.</summary>
    private static string WithoutLinks(string folder)
    {
        using SafeFileHandle opened = LinuxCalls.OpenToRead(folder);
        return new FileInfo(string.Create(CultureInfo.InvariantCulture, $"/proc/self/fd/{opened.DangerousGetHandle()}")).LinkTarget!;
    }
}
