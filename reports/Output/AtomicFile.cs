namespace Aurigraph.Reports.Output;

/// <summary>Replaces files atomically. Readers see either the old or the new content, even if the disk is full or the power
/// fails.</summary>
public static class AtomicFile
{
    /// <summary>Path of the temporary file for the new content.</summary>
    public static string TemporaryPath(string path) =>
        Path.Combine(Path.GetDirectoryName(Path.GetFullPath(path))!, $".{Path.GetFileName(path)}.{Environment.ProcessId}");

    /// <summary>Checks that a file can be created or replaced. Leaves no traces.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write the file.</exception>
    public static void EnsureWritable(string path)
    {
        string probe = TemporaryPath(path);
        try
        {
            File.WriteAllText(probe, "probe"); // A full disk accepts an empty file.
        }
        catch (IOException problem) when (problem.Message.Contains(probe, StringComparison.Ordinal))
        {
            throw new IOException(problem.Message.Replace(probe, path, StringComparison.Ordinal), problem);
        }
        finally
        {
            File.Delete(probe);
        }
    }

    /// <summary>Checks that a file can be written, and that it is new or an earlier result, so that no other file is lost.</summary>
    /// <param name="path">The file.</param>
    /// <param name="mark">What each such result has in its first 4,096 characters.</param>
    /// <exception cref="IOException">The file cannot be written, or holds something else.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not read or write the file.</exception>
    public static void EnsureReplaceable(string path, string mark)
    {
        if (File.Exists(path))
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
    public static void Replace(string path, string content)
    {
        string aside = TemporaryPath(path);
        try
        {
            File.WriteAllText(aside, content);
            File.Move(aside, path, overwrite: true);
        }
        finally
        {
            File.Delete(aside);
        }
    }
}
