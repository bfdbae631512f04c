using Aurigraph.Reports.Output;

namespace Aurigraph.Rollout;

/// <summary>Writes the files of a rollout.</summary>
public static class RolloutFolder
{
    private const UnixFileMode ReadByAll = UnixFileMode.UserRead | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    /// <summary>Replaces the folder. Secrets are for their owner only. All other files can be read by everyone, whatever the umask,
    /// because containers mount them and run as other users. Folders follow the umask.</summary>
    /// <exception cref="ReportFolderException">The folder cannot be written, or is not a rollout.</exception>
    /// <exception cref="RolloutException">The file system does not let containers read a file.</exception>
    public static void Write(string folder, IReadOnlyList<RolloutFile> files)
    {
        ResultFolder.Write(folder, RolloutManifest.Path, [.. files.Select(f => (f.Path, f.Content))],
            [.. files.Where(f => f.IsSecret).Select(f => f.Path)]);
        if (OperatingSystem.IsWindows())
            return;
        try
        {
            foreach (string path in files.Where(f => !f.IsSecret).Select(f => Path.Combine(folder, f.Path)))
            {
                if (File.GetUnixFileMode(path) is var mode && !mode.HasFlag(ReadByAll))
                    File.SetUnixFileMode(path, mode | ReadByAll);
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new RolloutException($"Containers could not read the files in {folder}: {failure.Message} "
                + "Choose a folder on a file system with permissions with --out.");
        }
    }
}
