using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>The verdict of capacity.json.</summary>
/// <param name="Sentence">The headline of the report.</param>
/// <param name="Measurement">The inputs that decide the result, and the one to measure first; empty when no input is uncertain.</param>
/// <param name="Beneath">Scenarios that do not fit, the bottleneck of the subject, and the scope of the report.</param>
internal sealed record CapacityVerdict(string Sentence, string Measurement, string Beneath)
{
    /// <summary>The scope of a report, unless its costs are those of other software.</summary>
    private const string OwnNode = "Projects Aurigraph.Sim’s own node under these costs; the original software was never measured.";

    /// <summary>The verdict on a study.</summary>
    public static CapacityVerdict Of(StudyView view)
    {
        string scope = view.Caveats.IsOfOtherSoftware ? "" : OwnNode;
        if (view.Subject is not { } subject)
            return new CapacityVerdict(Headline.Of(view), "", scope);
        string[] beneath =
            [Misfits(view, subject), Limit(subject), DrawnWords.Binding(subject.Capacity.Drawn), Best(view), Outside(view), scope];
        return new CapacityVerdict(Headline.Of(view),
            subject.Capacity.Knee is null ? "" : DrawnWords.Measurement(subject.Capacity.Drawn) + DrawnWords.Doubt(subject.Capacity),
            string.Join(' ', beneath.Where(s => s.Length > 0)));
    }

    /// <summary>Says which scenarios are far outside the validated range at their knee, with the figures of the subject or the first of
    /// them; empty if none is.</summary>
    private static string Outside(StudyView view)
    {
        List<(string Label, string? Figures)> far = [.. view.Scenarios.OrderBy(s => s != view.Subject)
            .Select(s => (s.Label, Figures: s.Capacity is { Knee: { } knee } c ? c.Ledger?.Outside(c.Experiment, knee.Mid) : null))
            .Where(s => s.Figures is not null)];
        return far.Count == 0 ? "" : $"{far[0].Label} is {LedgerWords.Outside(far[0].Figures!)}"
            + (far.Count > 1 ? $"; so {(far.Count == 2 ? $"is {far[1].Label}" : $"are {far.Count - 1} other plans")}." : ".");
    }

    private static string Misfits(StudyView view, ScenarioView subject)
    {
        List<ScenarioView> misfits = [.. view.Scenarios.Where(s => s != subject && s.Capacity.Outcome == CapacityOutcome.DoesNotFit)];
        ScenarioView? kin = misfits.Find(s => ScenarioLabel.Family(s.Capacity.Name) == ScenarioLabel.Family(subject.Capacity.Name));
        return misfits.Count switch
        {
            0 => "",
            1 => $"{misfits[0].Label} does not fit.",
            var n when kin is not null =>
                $"{kin.Label} does not fit, nor {(n == 2 ? "does one other scenario" : $"do {NumberFormat.WordInside(n - 1)} others")}.",
            2 => $"{misfits[0].Label} and {misfits[1].Label} do not fit.",
            var n => $"{NumberFormat.Word(n)} of {NumberFormat.WordInside(view.Scenarios.Count)} scenarios do not fit.",
        };
    }

    private static string Best(StudyView view) => view.Study.BestDesigns.MaxBy(b => b.Best) is { Draws: > 0 } best
        ? $"{ScenarioLabel.Long(best.Scenario)} sustains the most in {NumberFormat.Count(best.Best)} of "
            + $"{NumberFormat.Count(best.Draws)} samples."
        : "";

    /// <summary>The bottleneck with the inputs as stated, the gain that verifies it, and what fails just above the knee.</summary>
    private static string Limit(ScenarioView subject)
    {
        if (subject.Capacity.Limit is not { } limit)
            return subject.Capacity.Knee is null && subject.Capacity.Remark.Length > 0 ? Closed(subject.Capacity.Remark) : "";
        string stated = subject.Capacity is { Drawn: not null, Knee: { } knee }
            ? $"With the inputs as stated it sustains {NumberFormat.Short(knee.Mid)}; first limit" : "First limit";
        string above = limit.EndedBy.Length > 0 ? $" Just above the knee: {limit.EndedBy}." : "";
        RelaxationGain? most = subject.Capacity.Gains.Count > 0 ? subject.Capacity.Gains[0] : null;
        string gain = most is null ? ""
            : $"{NumberFormat.Percent(most.Factor - 1)} more {Given(most)} gains {NumberFormat.Percent(Math.Max(0, most.Gain))}";
        return limit.Kind switch
        {
            LimitKind.Resource =>
                $"{stated}: {CapacityWords.Limit(limit)} "
                    + $"({string.Join("; ", limit.Resources.Select(r => r.Where).Distinct(StringComparer.Ordinal))})"
                    + $"{(gain.Length > 0 ? $"; {gain}" : ", by its calculated ceiling")}.{above}",
            LimitKind.ServiceLevel =>
                $"{stated}: the service level{(gain.Length > 0 ? $"; {gain}, and no other resource gains more" : "")}.{above}",
            _ =>
                $"{stated} not proved: "
                    + $"{(gain.Length > 0 ? $"{gain}, and no other resource gains more" : "no ceiling is close to the knee")}.{above}",
        };
    }

    private static string Given(RelaxationGain gain) => string.Join(" and ", gain.Resources.Select(CapacityWords.Resource));

    private static string Closed(string sentence) => sentence.TrimEnd().TrimEnd('.') + ".";
}
