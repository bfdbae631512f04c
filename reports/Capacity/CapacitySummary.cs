using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity;

/// <summary>What a terminal shows of a capacity study: one line per scenario, and the findings.</summary>
internal static class CapacitySummary
{
    /// <summary>The width of "go if", so that the figures start in the same column in every study.</summary>
    private const int VerdictWidth = 5;

    public static IEnumerable<Block> Of(StudyView view, CapacityVerdict verdict, Recommendation? recommendation)
    {
        CapacityStudy study = view.Study;
        if (verdict.Measurement.Length > 0)
            yield return new Prose(verdict.Measurement);
        yield return ReportTable.Of([new(""), new(""), new("")],
            view.Scenarios.Select(s => new[] { s.Label, CapacityTables.Go(s.Decision.Verdict).PadRight(VerdictWidth), Figures(s) }));
        yield return Facts.OfSummary(study.Unfinished.Select(s => new Fact("unfinished", Estimate(s))));
        foreach (string fallback in MethodNotes.Fallbacks(view))
            yield return Prose.Note(fallback);
        yield return Facts.OfSummary(view.Scenarios.Where(s => s.Capacity.Horizon is { Holds: false } || study.RequiresHorizon)
            .Select(s => new Fact("horizon", $"{s.Label} {s.Capacity.Horizon?.Sentence ?? "sustains no load"}")));
        yield return Facts.OfSummary(CapacityTables.Tuned(view).Rows
            .Select(row => new Fact("tuned", $"{row[0]} sustains at least {row[2]} TPS with {row[3]}")));
        if (recommendation is not null)
            yield return Prose.Note(recommendation.Take);
        if (CapacityVerdict.Outside(view) is { Length: > 0 } outside)
            yield return Prose.Note(outside);
        if (study.ServiceLevelReason.Length > 0)
            yield return Facts.OfSummary(new Fact("service level", ServiceLevel.Explained(study)));
        if (view.WithKnee.Count > 1)
            yield return Prose.Note($"{CapacityFindings.Order(view)}.");
        if (view.Claims.Count > 0)
            yield return Prose.Note($"{CapacityFindings.Claims(view)}.");
        yield return Prose.Note($"{NumberFormat.Plural(study.Effort.Probes, "probe")}, {NumberFormat.Span(study.Effort.VirtualSeconds)} "
            + $"of virtual time in {NumberFormat.Span(study.Effort.Seconds)}; trace {study.TraceHash}");
        yield return Facts.OfSummary(new Fact("report", view.Options.PagePath));
    }

    private static string Estimate(UnfinishedScenario scenario)
    {
        string label = ScenarioLabel.Long(scenario.Experiment.Name);
        if (scenario.Knee is not { } knee)
            return $"{label}: no estimate yet";
        return knee.Tps > 0 ? $"{label}: knee near {NumberFormat.Short(knee.Tps)} TPS ({knee.BasisName} estimate, without an interval)"
            : $"{label}: no knee ({knee.BasisName} estimate)";
    }

    private static string Figures(ScenarioView scenario)
    {
        if (scenario.Capacity.Knee is not { } knee)
            return $"{CapacityWords.Outcome(scenario.Capacity.Outcome)}: {scenario.Capacity.Remark}";
        return $"{CapacityWords.Knee(knee)} TPS, p95 / p99 {CapacityTables.Percentiles(scenario)} at 70 %, "
            + $"{CapacityFindings.FirstLimit(scenario)} first{(scenario.Reason.Length > 0 ? $"; {scenario.Reason}" : "")}";
    }
}
