using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Learning;

/// <summary>What was learned from a running network, for the terminal and the cost table.</summary>
public static class LearnedText
{
    /// <summary>The value of the key <c>failedCheck</c> of the cost table; null if no error is large.</summary>
    /// <param name="learned">What was learned.</param>
    public static string? FailedCheck(LearnedNetwork learned)
    {
        ArgumentNullException.ThrowIfNull(learned);
        return LearnedWords.LargeErrors(learned);
    }

    internal static IEnumerable<Block> Summary(LearnedNetwork learned, LearnedFiles files)
    {
        yield return Facts.OfSummary(new Fact("range", LearnedWords.Basis(learned)));
        foreach (ReportTable table in new[] { LearnedWords.Errors(learned), LearnedWords.Costs(learned) }.Where(t => t.Rows.Count > 0))
        {
            TableColumn[] columns = [.. table.Columns.Select(column => column with { Name = column.Name.ToLowerInvariant() })];
            yield return new Section(ReportTable.Of(columns, table.Rows));
        }
        List<Fact> facts =
        [
            .. learned.Open.Select(sentence => new Fact("open", sentence)),
            .. learned.Notes.Select(sentence => new Fact("note", sentence)),
            new("costs", files.Costs),
            new("report", files.Page),
        ];
        if (files.Trace is { } trace)
            facts.Add(new Fact("trace", $"{trace.Path}; {trace.Summary}"));
        yield return new Section(Facts.OfSummary(facts));
    }
}
