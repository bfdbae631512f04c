using System.Globalization;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.History;

/// <summary>Formats results of a history for the terminal.</summary>
public static class HistoryText
{
    /// <summary>Returns a table of results, without line feeds.</summary>
    public static IReadOnlyList<string> Lines(IReadOnlyList<RecordedResult> results)
    {
        ArgumentNullException.ThrowIfNull(results);
        return TextTable.Lines("rllllrrrll",
        [
            ["ID", "date", "command", "scenario", "version", "committed", "p95", "knee", "exit", "tags"],
            .. results.Select(r => new[]
            {
                r.Id.ToString(CultureInfo.InvariantCulture), Date(r.At), r.Facts.Command, r.Facts.Scenario, r.Facts.Version,
                Rate(r.Figures.CommittedTps), P95(r.Figures),
                Rate(r.Figures.KneeTps), r.Facts.ExitCode.ToString(CultureInfo.InvariantCulture), string.Join(", ", r.Tags),
            }),
        ]);
    }

    /// <summary>Returns what is known about one result.</summary>
    public static IReadOnlyList<string> Lines(RecordedResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        (ResultFacts facts, KeyFigures figures) = (result.Facts, result.Figures);
        (string Name, string Value)[] rows =
        [
            ("result", result.Id.ToString(CultureInfo.InvariantCulture)),
            ("tags", string.Join(", ", result.Tags)),
            ("date", Date(result.At)),
            ("command", facts.Command),
            ("scenario", facts.Scenario),
            ("mode", facts.Mode),
            ("seed", facts.Seed.ToString(CultureInfo.InvariantCulture)),
            ("version", $"{facts.Version}, build {facts.Build}"),
            ("exit code", facts.ExitCode.ToString(CultureInfo.InvariantCulture)),
            ("committed", Rate(figures.CommittedTps)),
            ("finality", figures.FinalityP95 is null ? "" : $"p95 {P95(figures)}"),
            ("knee", Rate(figures.KneeTps)),
            ("folder", facts.Folder),
        ];
        return TextTable.Lines("ll", rows.Where(r => r.Value.Length > 0).Select(r => new[] { r.Name, r.Value }));
    }

    /// <summary>A date in local time.</summary>
    internal static string Date(DateTimeOffset at) => at.ToLocalTime().ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    private static string P95(KeyFigures figures) =>
        figures.FinalityP95 is { } p95 ? (figures.FinalityP95IsAtLeast ? "≥ " : "") + NumberFormat.Milliseconds(p95) : "";

    private static string Rate(double? tps) => tps is { } rate ? $"{NumberFormat.Short(rate)} TPS" : "";
}
