using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>The verdict at the top of a capacity report.</summary>
/// <param name="Sentence">The load that the subject sustains under all inputs tried, compared with what was claimed or planned.</param>
/// <param name="Measurement">The inputs that decide the result, and the one to measure first; empty when no input is uncertain.</param>
/// <param name="Beneath">Scenarios that do not fit, the bottleneck of the subject, and the scope of the report.</param>
internal sealed record CapacityVerdict(string Sentence, string Measurement, string Beneath)
{
    /// <summary>The scope of a report, unless its costs are those of other software.</summary>
    public const string OwnNode = "Projects Aurigraph.Sim’s own node under these costs; the original software was never measured.";

    /// <summary>The verdict on a study.</summary>
    public static CapacityVerdict Of(StudyView view)
    {
        string scope = view.Caveats.IsOfOtherSoftware ? "" : OwnNode;
        if (view.Subject is not { } subject)
        {
            return new CapacityVerdict(view.Study.Unfinished.Count == 0 ? "No scenario was studied."
                : "Incomplete study: no scenario was finished, so there are only estimates.", "", scope);
        }
        string[] beneath =
            [Misfits(view, subject), Limit(subject), DrawnWords.Binding(subject.Capacity.Drawn), Best(view), Outside(view), scope];
        return new CapacityVerdict((view.Study.Partial ? "Incomplete study: " : "") + Subject(view, subject),
            subject.Capacity.Knee is null ? "" : DrawnWords.Measurement(subject.Capacity.Drawn) + DrawnWords.Doubt(subject.Capacity),
            string.Join(' ', beneath.Where(s => s.Length > 0)));
    }

    /// <summary>Says which scenarios are far outside the validated range at their knee, with the figures of the subject or the first of
    /// them; empty if none is.</summary>
    public static string Outside(StudyView view)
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

    private static string Subject(StudyView view, ScenarioView subject)
    {
        string claimed = subject.ThroughputClaim is { Rate: { } rate } ? $"; claimed {NumberFormat.Short(rate)}" : "";
        string level = view.Level.LimitMs is null ? $"under {view.Study.ServiceLevel}" : $"at {view.Level.Phrase(view.Study)}";
        string name = $"{subject.Label} ({Assumed(subject)})";
        return subject.Capacity switch
        {
            { Knee: { } knee, Drawn: { Count: > 0 } drawn } =>
                $"{name} sustains between {NumberFormat.Short(knee.Low)} and {NumberFormat.Short(knee.High)} TPS "
                    + $"{level}{Asked(subject, drawn)}.",
            { Knee: { } knee } =>
                $"{name} sustains {NumberFormat.Short(knee.Mid)} TPS ({NumberFormat.Interval(knee.Low, knee.High)}) {level}{claimed}.",
            { Outcome: CapacityOutcome.Unbounded } =>
                $"{name} sustains at least {NumberFormat.Short(StudyView.HighestSustained(subject.Capacity))} TPS {level}, where the "
                    + $"search ended{claimed}.",
            { Outcome: CapacityOutcome.DoesNotFit } => $"{name} does not fit its memory{Fitting(subject.Capacity.Drawn)}{claimed}.",
            { Outcome: CapacityOutcome.MissesWhenIdle } => $"{name} misses {view.Study.ServiceLevel} even when idle{claimed}.",
            _ => $"{name} has no knee: no load reached a steady state{claimed}.",
        };
    }

    /// <summary>Compares the claimed rate, or else the planned one, with all draws.</summary>
    private static string Asked(ScenarioView subject, DrawnCapacity drawn) => subject switch
    {
        { ThroughputClaim.Rate: { } rate } => $": {DrawnWords.Tried($"the claimed {NumberFormat.Short(rate)}", rate, drawn)}",
        { Need: > 0 } => $": {DrawnWords.Tried($"the planned {NumberFormat.Short(subject.Need)}", subject.Need, drawn)}",
        _ => "",
    };

    private static string Fitting(DrawnCapacity? drawn) => drawn switch
    {
        not { Count: > 0 } => "",
        { Count: var all, Misfits: var misfits } when misfits == all => $" under any input tried (0 of {NumberFormat.Count(all)})",
        { Count: var all, Misfits: var misfits } =>
            $" with the inputs as stated, but does in {NumberFormat.Count(all - misfits)} of {NumberFormat.Count(all)} draws",
    };

    /// <summary>What the figures assume: where the state is stored, and the cores of a shared host.</summary>
    private static string Assumed(ScenarioView subject)
    {
        IReadOnlyList<Experiment.Host> hosts = subject.Capacity.Experiment.Deployment.Hosts;
        string state = subject.Capacity.Experiment.Storage.IsOnDisk ? "state on disk" : "state in memory";
        return hosts.Count switch
        {
            0 => state,
            1 => $"{state}, {NumberFormat.Plural(hosts[0].Cores, "core")}",
            var n => $"{state}, {NumberFormat.Count(n)} hosts",
        };
    }

    private static string Best(StudyView view) => view.Study.BestDesigns.MaxBy(b => b.Best) is { Draws: > 0 } best
        ? $"{ScenarioLabel.Long(best.Scenario)} sustains the most in {NumberFormat.Count(best.Best)} of "
            + $"{NumberFormat.Count(best.Draws)} draws."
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
                    + $"({string.Join("; ", limit.Resources.Select(r => r.Where).Distinct(StringComparer.Ordinal))}); {gain}.{above}",
            LimitKind.ServiceLevel =>
                $"{stated}: the service level{(gain.Length > 0 ? $"; {gain}, and no other resource gains more" : "")}.{above}",
            _ =>
                $"{stated} not proved: "
                    + $"{(gain.Length > 0 ? $"{gain}, and no other resource gains more" : "no ceiling is close to the knee")}.{above}",
        };
    }

    private static string Given(RelaxationGain gain) => string.Join(" and ", gain.Resource.Split(" + ").Select(CapacityWords.Resource));

    private static string Closed(string sentence) => sentence.TrimEnd().TrimEnd('.') + ".";
}
