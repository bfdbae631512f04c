namespace Aurigraph.Reports.Output;

/// <summary>The cache of simulations beside the folders of reports. It is never pruned, so it may be what has filled a disk.</summary>
public static class SavedJobs
{
    /// <summary>The name of its folder.</summary>
    public const string FolderName = ".jobs";

    /// <summary>A sentence, with a space before it, that offers to delete the cache beside a report; empty if there is none.</summary>
    internal static string HintBeside(string report) =>
        Path.Combine(Path.GetDirectoryName(report)!, FolderName) is var cache && Directory.Exists(cache)
            ? $" You can delete {cache}, which only holds saved simulations." : "";
}
