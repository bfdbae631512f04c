using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Aurigraph.Conformance.Comparison;

namespace Aurigraph.Conformance.Reports;

/// <summary>Formats outcomes as a JSON array with one object per file.</summary>
public static class JsonReport
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>Returns the JSON text.</summary>
    public static string Of(IEnumerable<FileOutcome> outcomes) => JsonSerializer.Serialize(outcomes.Select(File), Options);

    private static FileReport File(FileOutcome outcome) => new(
        outcome.File,
        Enum.GetValues<Level>().ToDictionary(TextReport.Name, level => Totals(outcome.Totals(level))),
        [.. outcome.Directives.Where(d => d.Verdict != Verdict.Pass).Select(Failure)],
        outcome.IgnoredFields.Count > 0 ? outcome.IgnoredFields : null);

    private static TotalsReport Totals(LevelTotals totals) => new(totals.Pass, totals.Total, totals.Unsupported);

    private static FailureReport Failure(DirectiveOutcome outcome) => new(
        outcome.Directive.Line, outcome.Directive.Text, TextReport.Name(outcome.Answer.Level),
        outcome.Verdict == Verdict.Differs ? "differs" : "unsupported", outcome.Differences);

    private sealed record FileReport(string File, IReadOnlyDictionary<string, TotalsReport> Levels, IReadOnlyList<FailureReport> Failures,
        IReadOnlyList<string>? IgnoredFields);

    private sealed record TotalsReport(int Pass, int Total, int Unsupported);

    private sealed record FailureReport(int Line, string Directive, string Level, string Verdict, IReadOnlyList<string> Diff);
}
