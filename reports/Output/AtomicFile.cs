using Aurigraph.Units;

namespace Aurigraph.Reports.Output;

/// <summary>Replaces files atomically. Readers see either the old or the new content, even if the disk is full or the power
/// fails.</summary>
public static class AtomicFile
{
    // A full disk accepts an empty file.
    private const string Probe = "probe";

    /// <summary>Path of the temporary file for the new content.</summary>
    public static string TemporaryPath(string path) =>
        Path.Combine(Path.GetDirectoryName(Path.GetFullPath(path))!, $".{Path.GetFileName(path)}.{Environment.ProcessId}");

    /// <summary>Checks that a file can be created or replaced. Leaves no traces.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write the file.</exception>
    public static void EnsureWritable(string path) => Beside(path, probe => File.WriteAllText(probe, Probe));

    /// <summary>Creates a folder if it is missing, and checks that it takes files. If it does not, a new folder is removed again.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write the folder.</exception>
    public static void CreateWritableFolder(string path)
    {
        bool isNew = !Directory.Exists(path);
        Directory.CreateDirectory(path);
        try
        {
            Through(TemporaryPath(Path.Combine(path, Probe)), path, probe => File.WriteAllText(probe, Probe));
        }
        catch (IOException) when (isNew)
        {
            Directory.Delete(path);
            throw;
        }
    }

    /// <summary>Checks that a file can be written, and that it is new or an earlier result, so that no other file is lost.</summary>
    /// <param name="path">The file.</param>
    /// <param name="mark">What each such result has in its first 4,096 characters.</param>
    /// <exception cref="IOException">The file cannot be written, or holds something else.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not read or write the file.</exception>
    public static void EnsureReplaceable(string path, string mark)
    {
        if (InputFile.LengthOf(path) > 0)
        {
            using StreamReader reader = File.OpenText(path);
            char[] start = new char[4_096];
            if (!start.AsSpan(0, reader.ReadBlock(start)).Contains(mark, StringComparison.Ordinal))
                throw new IOException($"{path} exists, holds something else and was not changed");
        }
        EnsureWritable(path);
    }

    /// <summary>Creates or replaces a file.</summary>
    /// <exception cref="IOException">The file cannot be written. The old content is unchanged.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write the file.</exception>
    public static void Replace(string path, string content) => Beside(path, aside =>
    {
        File.WriteAllText(aside, content);
        File.Move(aside, path, overwrite: true);
    });

    private static void Beside(string path, Action<string> write)
    {
        if (Directory.Exists(path))
            throw new IOException($"{path} is a folder, not a file");
        if (IsSpecial(path))
            throw new IOException($"{path} is not a regular file");
        Through(TemporaryPath(path), path, write);
    }

    /// <summary>Writes through a temporary file, which neither stays nor appears in a message.</summary>
    private static void Through(string temporary, string path, Action<string> write)
    {
        try
        {
            write(temporary);
        }
        catch (IOException problem)
        {
            throw new IOException(problem.Message.Replace(temporary, path, StringComparison.Ordinal), problem);
        }
        catch (UnauthorizedAccessException problem)
        {
            throw new UnauthorizedAccessException(problem.Message.Replace(temporary, path, StringComparison.Ordinal), problem);
        }
        finally
        {
            if (File.Exists(temporary))
                File.Delete(temporary);
        }
    }

    /// <summary>Whether a path is a device or a pipe, which a rename would destroy. Both look like an empty file, but cannot be
    /// truncated.</summary>
    private static bool IsSpecial(string path)
    {
        if (!File.Exists(path) || InputFile.LengthOf(path) > 0)
            return false;

        // Opening a pipe for both directions does not wait for its other end.
        using var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        try
        {
            file.SetLength(file.Length);
            return false;
        }
        catch (Exception problem) when (problem is IOException or NotSupportedException)
        {
            return true;
        }
    }
}
