using Aurigraph.Reports.Comparison;

namespace Aurigraph.Reports.Capacity.Live;

/// <summary>Finds the live run whose projection error a report shows.</summary>
public static class LastLiveRun
{
    /// <summary>The default output folder of <c>run</c>.</summary>
    private const string Results = "results";

    /// <summary>Returns the named run. Without a name, returns the newest run with a projection, from the parent folder of the report or
    /// the default results folder; null if there is none.</summary>
    /// <param name="measured">A result as the user named it; null if none was named.</param>
    /// <param name="report">Folder of the report.</param>
    /// <exception cref="ResultFileException">The named result cannot be read, or has no projection.</exception>
    public static LiveComparison? Find(string? measured, string report)
    {
        if (measured is not null)
            return LiveComparisonFile.Read(measured);
        string? beside = Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(report)));
        return LiveComparisonFile.Newest(beside is null ? [Results] : [beside, Results]);
    }
}
