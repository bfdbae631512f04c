namespace Aurigraph.History.Explorer.Results;

/// <summary>Reads the tags of results from the history in the served folder.</summary>
internal static class ResultTags
{
    private const int RecordsMax = 20_000;

    /// <summary>Returns the tags by result ID. A folder holds only the last result that was written there, so only its tags
    /// count.</summary>
    /// <exception cref="HistoryException">The history cannot be read.</exception>
    public static Dictionary<string, IReadOnlyList<string>> Read(ResultIndex index)
    {
        if (index.Locate("history.db") is not { } file)
            return [];
        using var history = ResultHistory.Open(HistoryLocation.Parse(file), creates: false);
        return history.List(RecordsMax).Where(r => r.Facts.Folder.Length > 0).OrderByDescending(r => r.Id)
            .Select(r => (Id: index.IdOf(r.Facts.Folder), r.Tags)).DistinctBy(r => r.Id).Where(r => r.Tags.Count > 0).ToDictionary();
    }
}
