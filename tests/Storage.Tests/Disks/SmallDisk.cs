using System.Diagnostics;

namespace Aurigraph.Storage.Tests.Disks;

/// <summary>An in-memory disk of a few megabytes.</summary>
internal sealed class SmallDisk : IDisposable
{
    private SmallDisk(string path) => Path = path;

    /// <summary>Why no small disk can be mounted here; null if one can.</summary>
    public static string? Obstacle
    {
        get
        {
            using SmallDisk? disk = TryMount(1);
            return disk is null ? "This machine does not let us mount a small disk (mount -t tmpfs), so none can be filled." : null;
        }
    }

    public string Path { get; }

    /// <summary>Mounts a disk.</summary>
    /// <returns>The disk; null where mounting is not permitted.</returns>
    public static SmallDisk? TryMount(int megabytes)
    {
        if (!OperatingSystem.IsLinux() || !File.Exists("/bin/mount"))
            return null;
        string path = Directory.CreateTempSubdirectory("small-disk-").FullName;
        if (Run("/bin/mount", "-t", "tmpfs", "-o", $"size={megabytes}m", "tmpfs", path) == 0)
            return new SmallDisk(path);
        Directory.Delete(path);
        return null;
    }

    public void Dispose()
    {
        _ = Run("/bin/umount", Path);
        Directory.Delete(Path);
    }

    private static int Run(string program, params string[] arguments)
    {
        using Process process =
            Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardError = true, UseShellExecute = false })!;
        process.StandardError.ReadToEnd();
        process.WaitForExit();
        return process.ExitCode;
    }
}
