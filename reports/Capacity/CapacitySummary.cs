using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Model;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity;

/// <summary>What a terminal shows of a capacity study below its headline: the first screen of the page, and on request the
/// details.</summary>
internal static class CapacitySummary
{
    /// <summary>A summary should fit twelve lines of 100 columns. With more scenarios than this, their table takes the room of the
    /// longer sentences.</summary>
    private const int RoomyMax = 2;

    public static IEnumerable<Block> Of(StudyView view)
    {
        var screen = FirstScreen.Of(view);
        string folder = Path.GetDirectoryName(view.Options.PagePath) ?? "";
        string file = screen.RemedyFile is { } name ? $" See {Path.Combine(folder, name)}." : "";
        bool isBrief = !view.Options.HasDetails;
        bool isCrowded = isBrief && view.Scenarios.Count > RoomyMax;
        string cause = isCrowded && view.Featured is { } featured ? LimitCause.Brief(featured) : screen.Cause;
        string remedy = !isBrief || view.Advice is not { } advice ? $"{screen.Remedy} {screen.Price}".TrimEnd() + file
            : isCrowded ? advice.Brief : advice.Brief + advice.Restriction + file;
        string conditions = isBrief && view.Advice?.Conditions is { } ofAdvice ? $"Only {ofAdvice}." : screen.Conditions;
        yield return Said(new("cause", cause), new("remedy", remedy), new("conditions", conditions));
        yield return Said(ConfirmationWords.Of(view));
        if (view.Scenarios.Count > 0)
            yield return DecisionTables.Brief(view);
        string subject = view.Scenarios.Count > 1 ? $"{view.Subject?.Label} with " : "";
        yield return Said(view.Study.Cases.Where(row => row.IsAsked).SelectMany(row =>
            CaseWords.Notes(row).Select(note => new Fact("note", note)).Prepend(new Fact("what if", subject + CaseWords.Answer(row)))));
        yield return Said(view.Study.Unfinished.Select(s => new Fact("unfinished", Estimate(s))));
        yield return Said(view.Scenarios
            .Where(s => s.Capacity.Horizon is { Holds: false } or { NoRoomForSnapshot: not null } || view.Study.RequiresHorizon)
            .Select(s => new Fact("horizon", $"{s.Label} {s.Capacity.Horizon?.Sentence ?? "sustains no load"}")));
        if (view.Study.ServiceLevelReason.Length > 0)
            yield return Said(new Fact("service level", ServiceLevel.Explained(view.Study)));
        yield return Said(new Fact("caveat", isBrief ? BriefCaveat(view) : screen.Caveat));
        string steps = isBrief || view.Study.Steps.Count == 0 ? ""
            : $" See {LoadWords.List([.. view.Study.Steps.Select(step => Path.Combine(folder, StepWords.FileOf(step)))])}.";
        string hardware = isBrief && view.Advice is not null ? StepWords.ForPlan(view) : screen.Hardware + steps;
        yield return Said(new Fact("hardware", isCrowded && view.Advice is not null ? "" : hardware));
        foreach (Block detail in view.Options.HasDetails ? Details(view) : [])
            yield return detail;
        yield return Said(new Fact("report", view.Options.PagePath));
    }

    private static string BriefCaveat(StudyView view)
    {
        if (view.Featured is not { } featured)
            return "";
        string risk = Risks.Of(view) is [var worst, ..] ? worst.Sentence : "The report says what it assumes.";
        return $"A prediction. {risk} {Certainty.Warnings(featured)}".TrimEnd();
    }

    private static Facts Said(params IEnumerable<Fact> facts) => Facts.OfSummary(facts.Where(fact => fact.Text.Length > 0));

    private static IEnumerable<Block> Details(StudyView view)
    {
        CapacityStudy study = view.Study;
        yield return Said(view.Scenarios.Select(s => new Fact("knee", $"{s.Label}: {Figures(s)}")));
        yield return Said(from s in view.Scenarios
                          where s.Capacity.Tuned is not null
                          select new Fact("settings", $"{s.Label}: {string.Join(' ', s.Capacity.Tuned!.Changes.Select(c => c.Setting))}"));
        yield return Said(new Fact("inputs", CapacityVerdict.Of(view).Measurement));
        foreach (string fallback in MethodNotes.Fallbacks(view))
            yield return Prose.Note(fallback);
        if (view.WithKnee.Count > 1)
            yield return Prose.Note($"{CapacityFindings.Order(view)}.");
        if (view.Claims.Count > 0)
            yield return Prose.Note($"{CapacityFindings.Claims(view)}.");
        yield return Prose.Note($"{NumberFormat.Plural(study.Effort.Probes, "probe")}, {NumberFormat.Span(study.Effort.VirtualSeconds)} "
            + $"of virtual time in {NumberFormat.Span(study.Effort.Seconds)}; trace {study.TraceHash}");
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
        return $"{NumberFormat.Short(knee.Mid)} TPS, limited by {CapacityFindings.FirstLimit(scenario)}; at 70 % of that, p95 / p99 is "
            + $"{CapacityTables.Percentiles(scenario)}; {scenario.Reason}";
    }
}
