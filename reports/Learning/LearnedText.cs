using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Learning;

/// <summary>What was learned from a running network, for the terminal.</summary>
public static class LearnedText
{
    /// <summary>Returns the lines, without line feeds and control characters. The first is the verdict of the page.</summary>
    /// <param name="learned">What was learned.</param>
    /// <param name="files">Where it was written.</param>
    public static IReadOnlyList<string> Lines(LearnedNetwork learned, LearnedFiles files)
    {
        ArgumentNullException.ThrowIfNull(learned);
        ArgumentNullException.ThrowIfNull(files);
        IEnumerable<string> lines =
        [
            LearnedWords.Verdict(learned),
            .. StandIn.Lines(LearnedWords.StandInOf(learned)),
            $"  range       {LearnedWords.Basis(learned)}",
            .. Table("lrrrl", LearnedWords.Errors(learned)),
            .. Table("lrrl", LearnedWords.Costs(learned)),
            "",
            .. learned.Open.Select(sentence => $"  open        {sentence}"),
            .. learned.Notes.Select(sentence => $"  note        {sentence}"),
            $"  costs       {files.Costs}",
            $"  report      {files.Page}",
            .. files.Trace is { } trace ? [$"  trace       {trace.Path}; {trace.Summary}"] : Array.Empty<string>(),
            $"  next        {files.NextCommand}",
        ];
        return [.. lines.Select(PrintableText.Of)];
    }

    /// <summary>The value of the key <c>failedCheck</c> of the cost table; null if no error is large.</summary>
    /// <param name="learned">What was learned.</param>
    public static string? FailedCheck(LearnedNetwork learned)
    {
        ArgumentNullException.ThrowIfNull(learned);
        return LearnedWords.LargeErrors(learned);
    }

    private static IEnumerable<string> Table(string columns, ReportTable table) => table.Rows.Count == 0 ? []
        : TextTable.Lines(columns, table.Rows.Prepend([.. table.Columns.Select(c => c.Name.ToLowerInvariant())]), indent: 2).Prepend("");
}
