using System.Text.RegularExpressions;

namespace Aurigraph.Reports.Output;

/// <summary>Replaces a folder of files as a whole. Files are first written to a sibling folder. Then the old folder is moved aside and the
/// new one takes its place, so that readers see the old result, briefly none, or the new one, but never a mixture. If several writers use
/// the same folder, the last one to finish wins. A folder may be replaced only if it is empty or contains the marker, a file that every
/// result of its kind has.</summary>
internal static partial class ReportFolder
{
    // Each failed attempt means that another writer has just put its result in place.
    private const int SwapAttemptsMax = 32;
    private const int ChecksMax = 8;
    private const string RunMarker = "summary.json";

    /// <summary>Checks before a run that its report can be written. Leaves no traces.</summary>
    /// <exception cref="ReportFolderException">The report cannot be written.</exception>
    public static void EnsureWritable(string folder, string marker = RunMarker)
    {
        string target = Normalise(folder);
        RefuseForeign(target, marker);
        string probe = Sibling(target, "probe");
        string? missing = null;
        string? above = Path.GetDirectoryName(target);
        for (; above is not null && !Directory.Exists(above); above = Path.GetDirectoryName(above))
            missing = above;
        Guard(target, () =>
        {
            Directory.CreateDirectory(probe);
            try
            {
                AtomicFile.EnsureWritable(Path.Combine(probe, "probe"));
            }
            finally
            {
                Delete(probe);
                if (missing is not null)
                    DeleteEmpty(Path.GetDirectoryName(target)!, missing);
            }
        });
    }

    /// <summary>Deletes a folder and those above it, up to the highest one given, as long as they are empty.</summary>
    private static void DeleteEmpty(string folder, string highest)
    {
        try
        {
            for (string at = folder; at.Length >= highest.Length; at = Path.GetDirectoryName(at)!)
                Directory.Delete(at);
        }
        catch (IOException)
        {
            // Another run uses the folder by now.
        }
    }

    /// <summary>Lets <paramref name="write"/> fill a sibling folder, which then replaces the target. If writing fails, the old folder
    /// remains.</summary>
    /// <exception cref="ReportFolderException">The folder cannot be written, or contains something other than a result.</exception>
    public static void Replace(string folder, Action<string> write, string marker = RunMarker)
    {
        string target = Normalise(folder);
        RefuseForeign(target, marker);
        string fresh = Sibling(target, "new");
        Guard(target, () => Directory.CreateDirectory(fresh));
        bool swapped = false;
        try
        {
            Guard(target, () => write(fresh));
            Swap(fresh, target);
            swapped = true;
        }
        finally
        {
            if (!swapped)
                Delete(fresh);
        }
    }

    private static void Swap(string fresh, string target)
    {
        IOException? last = null;
        for (int attempt = 0; attempt < SwapAttemptsMax; attempt++)
        {
            string? old = MoveAside(target);
            try
            {
                Directory.Move(fresh, target);
            }
            catch (IOException e)
            {
                last = e;
                if (old is not null)
                    PutBack(old, target);
                continue;
            }
            if (old is not null)
                Delete(old);
            return;
        }
        throw new ReportFolderException(target, $"the finished report could not be moved into place ({last?.Message}).",
            "Close the program that uses the folder, or choose another folder with --out.", last);
    }

    /// <summary>Restores the old result, unless another writer has put a newer one in its place.</summary>
    private static void PutBack(string old, string target, int attempt = 1)
    {
        try
        {
            Directory.Move(old, target);
        }
        catch (IOException) when (Directory.Exists(target))
        {
            Delete(old);
        }
        catch (IOException) when (attempt < SwapAttemptsMax)
        {
            // The result that was in the way may itself have been moved aside a moment later.
            PutBack(old, target, attempt + 1);
        }
    }

    private static string? MoveAside(string target)
    {
        if (!Directory.Exists(target))
            return null;
        string old = Sibling(target, "old");
        try
        {
            Directory.Move(target, old);
            return old;
        }
        catch (DirectoryNotFoundException)
        {
            return null; // Another writer was faster.
        }
        catch (IOException) when (!Directory.Exists(target))
        {
            return null;
        }
    }

    /// <summary>Refuses to replace a folder that contains something other than a result.</summary>
    private static void RefuseForeign(string target, string marker) => Guard(target, () =>
    {
        for (string? at = target; at is not null; at = Path.GetDirectoryName(at))
        {
            if (File.Exists(at))
                throw new ReportFolderException(target, $"{at} is a file, not a folder.",
                    "Remove it, or choose another folder with --out.");
        }
        if (HoldsForeign(target, marker))
        {
            throw new ReportFolderException(target,
                $"the folder contains files but no {marker}, so it is not the result of a {KindOf(marker)} and would be lost.",
                "Empty it, or choose another folder with --out.");
        }
    });

    private static string KindOf(string marker) => marker switch
    {
        RunMarker => "run",
        "capacity.json" => "study",
        _ => Path.GetFileNameWithoutExtension(marker).Replace("aurigraph-", "", StringComparison.Ordinal),
    };

    // Checks several times, because another writer may be deleting the result that it has just moved aside. Only foreign files remain.
    private static bool HoldsForeign(string target, string marker)
    {
        for (int look = 0; look < ChecksMax; look++)
        {
            if (Names(target) is not { Count: > 0 } names || names.Contains(marker))
                return false;
        }
        return true;
    }

    /// <summary>The names of the files in a folder; empty when it does not exist, or when another writer is just replacing it.</summary>
    private static List<string> Names(string folder)
    {
        try
        {
            return [.. Directory.EnumerateFileSystemEntries(folder).Select(e => Path.GetFileName(e)!)];
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
    }

    private static void Guard(string target, Action act)
    {
        try
        {
            act();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ReportFolderException(target, $"{QuotedPath().Replace(e.Message, "").TrimEnd('.')}.",
                "Choose a folder that can be written with --out, or free space and permissions there."
                + (e is IOException ? SavedJobs.HintBeside(target) : ""), e);
        }
    }

    // Messages quote the path of a temporary file, which tells the user nothing.
    [GeneratedRegex(@"(?: :)? '[^']*'", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex QuotedPath();

    private static void Delete(string folder)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
    }

    private static string Normalise(string folder)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(folder);
        string full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        if (Path.GetDirectoryName(full) is null)
            throw new ReportFolderException(full, "it is the root of a file system.", "Choose a folder below it with --out.");
        return full;
    }

    // The leading dot hides the folder in listings. The random part keeps concurrent writers apart.
    private static string Sibling(string target, string purpose) =>
        Path.Combine(Path.GetDirectoryName(target)!, $".{Path.GetFileName(target)}.{purpose}-{Guid.NewGuid():N}");
}
