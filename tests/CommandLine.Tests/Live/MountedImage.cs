namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>A sparse file with ext4, mounted at a folder beside it.</summary>
internal sealed class MountedImage : IDisposable
{
    private readonly string _folder;

    /// <summary>Creates and mounts the image.</summary>
    /// <exception cref="IOException">A program is missing, or this user or kernel cannot do it.</exception>
    public MountedImage(string folder, long bytes)
    {
        _folder = Directory.CreateDirectory(folder).FullName;
        using (FileStream image = File.Create(Image))
            image.SetLength(bytes);
        TwoHosts.Run("mkfs.ext4", "-q", Image);
        TwoHosts.Run("mount", "--no-mtab", "-o", "loop,noinit_itable", Image, _folder);
    }

    /// <summary>Why images cannot be mounted here; null if they can.</summary>
    public static string? Obstacle
    {
        get
        {
            DirectoryInfo scratch = Directory.CreateTempSubdirectory("aurigraph-image-");
            try
            {
                using var image = new MountedImage(Path.Combine(scratch.FullName, "disk"), 16_000_000);
                return null;
            }
            catch (IOException problem)
            {
                return $"Disk images need Linux, root, loop devices and mkfs.ext4: {problem.Message}";
            }
            finally
            {
                scratch.Delete(recursive: true);
            }
        }
    }

    private string Image => _folder + ".img";

    /// <summary>Unmounts it, also while a killed process still has files open.</summary>
    public void Dispose()
    {
        TwoHosts.Run("umount", "--no-mtab", "--lazy", _folder);
        File.Delete(Image);
    }
}
