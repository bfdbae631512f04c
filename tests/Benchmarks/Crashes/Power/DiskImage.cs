using System.Diagnostics;
using System.Globalization;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>The disk of one node: ext4 on a loop device. Use it on the thread that created its <see cref="ImageStore"/>.</summary>
internal sealed class DiskImage : IDisposable
{
    private const long Bytes = 4L << 30;
    private const nuint ShutDownRequest = 0x8004_587D;
    private const long WithoutJournal = 2;
    private const uint WriteAndWait = 7;
    private const int MountAttemptsMax = 20;

    /// <summary>Journal, bitmaps and inodes lie within these first bytes. They get their room at once, so that a full store fails the
    /// writes of the node and not those of the file system.</summary>
    private const string OwnBytes = "24M";

    private readonly string _image;
    private readonly string _folder;
    private bool _isMounted;

    /// <summary>Creates an empty disk, and mounts it as the data folder of a node.</summary>
    /// <exception cref="IOException">A step failed.</exception>
    public DiskImage(ImageStore store, string node)
    {
        _image = Path.Combine(store.Images, $"{node}.img");
        _folder = Directory.CreateDirectory(Path.Combine(store.Data, node)).FullName;
        using (FileStream image = File.Open(_image, FileMode.CreateNew))
            image.SetLength(Bytes);
        Run("mkfs.ext4", "-q", "-m0", "-b4096", "-N4096", "-Jsize=16", "-O^resize_inode", "-Epacked_meta_blocks=1", _image);
        Run("fallocate", "--length", OwnBytes, _image);
        Mount();
        // Releases up to 0.3.0 refuse a folder that has it.
        Directory.Delete(Path.Combine(_folder, "lost+found"));
        WriteBack(EarlyWrites.Names);
    }

    /// <summary>Whether the file system has stopped taking writes after an error.</summary>
    public bool IsReadOnly
    {
        get
        {
            using SafeFileHandle root = LinuxCalls.OpenToRead(_folder);
            return MountOf(root)[^1].Split(',').Any(option => option is "ro" or "emergency_ro" or "shutdown");
        }
    }

    /// <summary>Writes a part of what is not durable yet, as the kernel may do at any time.</summary>
    public void WriteBack(EarlyWrites part)
    {
        if (part == EarlyWrites.Names)
        {
            // In ext4, this commits the journal. Contents that have no blocks yet stay in memory.
            using SafeFileHandle root = OpenOwnRoot();
            LinuxCalls.Require(LinuxCalls.Sync(root), $"sync {_folder}");
        }
        else if (part == EarlyWrites.Contents)
        {
            foreach (string path in Directory.GetFiles(_folder, "*", SearchOption.AllDirectories))
                WriteContent(path);
        }
    }

    /// <summary>Cuts the power: the file system writes nothing more, neither its journal nor what waits in the page cache.</summary>
    /// <exception cref="IOException">Something else than the image is mounted in its place.</exception>
    public void CutPower()
    {
        using SafeFileHandle root = OpenOwnRoot();
        LinuxCalls.Require(LinuxCalls.Control(root, ShutDownRequest, [WithoutJournal]), $"shut down {_folder}");
    }

    /// <summary>Mounts the disk again, so that the page cache has nothing of it. If it has power, it first writes what waits.</summary>
    public void Reboot()
    {
        Unmount();
        Mount();
    }

    /// <summary>Copies the image, for a look at the damage.</summary>
    public void CopyTo(string folder) => Run("cp", "--sparse=always", _image, folder);

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_isMounted)
            Unmount();
        File.Delete(_image);
    }

    private static void WriteContent(string path)
    {
        try
        {
            using SafeFileHandle file = LinuxCalls.OpenToRead(path);
            _ = LinuxCalls.WriteBack(file, 0, 0, WriteAndWait); // It may report a write that failed earlier.
        }
        catch (IOException) when (!File.Exists(path))
        {
            // A call that was under way has removed it.
        }
    }

    /// <summary>The fields of the line that describes the mount of an open folder.</summary>
    private static string[] MountOf(SafeFileHandle folder)
    {
        const string Key = "mnt_id:";
        string facts = string.Create(CultureInfo.InvariantCulture, $"/proc/thread-self/fdinfo/{folder.DangerousGetHandle()}");
        string id = File.ReadLines(facts).First(line => line.StartsWith(Key, StringComparison.Ordinal))[Key.Length..].Trim();
        return File.ReadLines("/proc/thread-self/mountinfo").Select(line => line.Split(' ')).First(fields => fields[0] == id);
    }

    private static void Run(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments) { RedirectStandardError = true, UseShellExecute = false };
        using Process process = Process.Start(start)!;
        string errors = process.StandardError.ReadToEnd();
        process.WaitForExit();
        if (process.ExitCode != 0)
            throw new IOException($"`{program} {string.Join(' ', arguments)}` failed: {errors.Trim()}");
    }

    /// <summary>Opens the folder, and proves that this handle lies on the image. A shutdown must never hit another file system.</summary>
    private SafeFileHandle OpenOwnRoot()
    {
        SafeFileHandle root = LinuxCalls.OpenToRead(_folder);
        string backing = $"/sys/dev/block/{MountOf(root)[2]}/loop/backing_file";
        if (File.Exists(backing) && File.ReadAllText(backing).TrimEnd('\n') == _image)
            return root;
        root.Dispose();
        throw new IOException($"{_folder} is not a mount of {_image}.");
    }

    // With discard, the blocks of deleted files go back to the store.
    private void Mount()
    {
        for (int attempt = 1; !_isMounted; attempt++)
        {
            try
            {
                Run("mount", "--no-mtab", "-t", "ext4", "-o", "loop,discard,noinit_itable", _image, _folder);
                _isMounted = true;
            }
            catch (IOException) when (attempt < MountAttemptsMax)
            {
                // The kernel may still be releasing the loop device of the last mount.
            }
        }
    }

    private void Unmount()
    {
        LinuxCalls.Require(LinuxCalls.Unmount(_folder, 0), $"unmount {_folder}");
        _isMounted = false;
    }
}
