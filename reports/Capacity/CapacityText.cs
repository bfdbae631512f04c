using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity;

/// <summary>The result of a capacity study for the terminal: plain text with one line per scenario.</summary>
public static class CapacityText
{
    /// <summary>Returns the lines, without line feeds and control characters.</summary>
    /// <param name="study">The study.</param>
    /// <param name="reportPath">Path of the page for the reader.</param>
    public static IReadOnlyList<string> Lines(CapacityStudy study, string reportPath)
    {
        ArgumentNullException.ThrowIfNull(study);
        var view = StudyView.Of(study, CapacityReportOptions.Default);
        int width = view.Scenarios.Select(s => s.Label.Length).DefaultIfEmpty(0).Max();
        var verdict = CapacityVerdict.Of(view);
        List<string> lines = [verdict.Sentence, .. verdict.Measurement.Length > 0 ? [verdict.Measurement] : Array.Empty<string>(),
            .. view.Scenarios.Select(s => Line(s, width))];
        lines.AddRange(view.Scenarios.Where(s => s.Capacity.Horizon is { Holds: false } || study.RequiresHorizon)
            .Select(s => $"  horizon     {s.Label} {s.Capacity.Horizon?.Sentence ?? "sustains no load"}"));
        if (Recommendation.Of(view) is { } recommendation)
            lines.Add($"  {recommendation.Take}");
        if (CapacityVerdict.Outside(view) is { Length: > 0 } outside)
            lines.Add($"  {outside}");
        lines.AddRange(StandIn.Lines(view.StandIn));
        if (study.ServiceLevelReason.Length > 0)
            lines.Add($"  service level {ServiceLevel.Explained(study)}");
        if (view.WithKnee.Count > 1)
            lines.Add($"  {CapacityFindings.Order(view)}.");
        if (view.Claims.Count > 0)
            lines.Add($"  {CapacityFindings.Claims(view)}.");
        lines.Add(
            $"  {NumberFormat.Plural(study.Effort.Probes, "probe")}, {NumberFormat.Span(study.Effort.VirtualSeconds)} of virtual time in "
                + $"{NumberFormat.Span(study.Effort.Seconds)}; trace {study.TraceHash}");
        lines.Add($"  report      {reportPath}");
        return [.. lines.Select(PrintableText.Of)];
    }

    private static string Line(ScenarioView scenario, int width)
    {
        string name = $"  {scenario.Label.PadRight(width)}  {CapacityTables.Go(scenario.Decision.Verdict),-5}  ";
        if (scenario.Capacity.Knee is not { } knee)
            return $"{name}{CapacityWords.Outcome(scenario.Capacity.Outcome)}: {scenario.Capacity.Remark}";
        return $"{name}{CapacityWords.Knee(knee)} TPS, p95 / p99 {CapacityTables.Percentiles(scenario)} at 70 %, "
            + $"{CapacityFindings.FirstLimit(scenario)} first"
            + (scenario.Reason.Length > 0 ? $"; {scenario.Reason}" : "");
    }
}
