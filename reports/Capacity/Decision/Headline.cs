using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>The first sentences of a capacity report: whether to roll out the scenarios that were given, and what they sustain.</summary>
internal static class Headline
{
    private const int NamesMax = 4;

    /// <summary>Loads that differ by less than this share count as equal.</summary>
    private const double Alike = 0.05;

    /// <summary>The headline of a study, whether it was finished or stopped.</summary>
    public static string Of(StudyView view)
    {
        if (!view.Study.Partial && view.Subject is { } subject)
            return Recommendation.Chosen(view) is { } chosen ? Approval(view, chosen) : Refusal(view, subject);
        return Standing.Of(view.Study).Count > 0 ? $"Incomplete study: {FromLoads(view.Study)}"
            : view.Study.Unfinished.Count > 0 ? "Incomplete study: it was stopped before anything was known." : "No scenario was studied.";
    }

    /// <summary>What the sustained loads alone say. They can rule a scenario out, but approving one takes the rest of the study.</summary>
    public static string FromLoads(CapacityStudy study)
    {
        IReadOnlyList<Standing> all = Standing.Of(study);
        Standing subject = all.FirstOrDefault(s => s.Name == study.MostClaimed) ?? all[0];
        return all.FirstOrDefault(s => !s.Misses && s.Tps >= subject.Need) is { } enough
            ? $"{Sustains(enough, all)} Its margins and its tolerance of faults are not judged yet."
            : $"Do not roll out {Names(Failing(all))} as planned. {Sustains(subject, all)}";
    }

    private static string Approval(StudyView view, ScenarioView chosen)
    {
        IReadOnlyList<Standing> all = Standing.Of(view.Study);
        Standing standing = all.First(s => s.Name == chosen.Capacity.Name);
        double need = view.Subject!.Need;
        if (need <= 0)
            return $"{Sustains(standing, all)} The scenario plans no load to compare that with.";
        string planned = $"the planned {NumberFormat.Count(need)} TPS";
        string first = chosen.Decision.Verdict == GoVerdict.Go ? $"Roll out {chosen.Label}: it sustains {planned}."
            : $"{chosen.Label} sustains {planned}. Before you roll it out, meet the conditions below.";
        string limit = chosen.Capacity.Knee is null ? "" : $" Its limit is {standing.Load}.{WithAge(standing)}";
        Standing[] failing = [.. all.Where(s => s.Misses && s != standing)];
        return first + limit + (failing.Length == 0 ? "" : $" Do not roll out {Names(failing)}.");
    }

    private static string Refusal(StudyView view, ScenarioView subject)
    {
        IReadOnlyList<Standing> all = Standing.Of(view.Study);
        Standing standing = all.First(s => s.Name == subject.Capacity.Name);
        if (subject.Capacity.Outcome == CapacityOutcome.Unbounded)
        {
            return $"{subject.Label} sustains at least {LoadWords.About(standing.Tps)} TPS. The search ended there, below the planned "
                + "load.";
        }
        string refused = $"Do not roll out {Names(Failing(all))} as planned";
        if (view.Advice is { } advice)
            return $"{refused}. {Sustains(standing, [], Risks.WithOwnersStore(view))} {advice.Headline}";
        bool isHopeless = view.Scenarios.All(s => s.Capacity is { Tuned: null, IsLimitedByCalls: false });
        return $"{refused}{(isHopeless ? ", and other settings do not help" : "")}. {Sustains(standing, all, Risks.WithOwnersStore(view))}";
    }

    /// <summary>A baseline already runs, so nobody asks whether to roll it out.</summary>
    private static Standing[] Failing(IReadOnlyList<Standing> all)
    {
        Standing[] missing = [.. all.Where(s => s.Misses)];
        return missing.Where(s => !IsBaseline(s)).ToArray() is [_, ..] planned ? planned : missing;
    }

    private static bool IsBaseline(Standing scenario) => ScenarioLabel.Family(scenario.Name) == "baseline";

    private static string Sustains(Standing subject, IReadOnlyList<Standing> all, string aside = "")
    {
        string name = subject.IsCalculated ? $"By calculation, {subject.Label}" : subject.Label;
        if (subject.Tps <= 0)
            return $"{name} sustains no load at all.";
        string planned = subject.Need <= 0 ? ""
            : subject.Misses && subject.Need < subject.UndecidedUpTo
                ? $", so the planned {NumberFormat.Count(subject.Need)} are neither confirmed nor ruled out"
            : $"{(subject.Misses ? " of" : ", enough for")} the planned {NumberFormat.Count(subject.Need)}";
        Standing? baseline = IsBaseline(subject) ? null : all.FirstOrDefault(s => IsBaseline(s) && s.Tps > 0);
        string compared = baseline is null ? "" : $", {Compared(subject.Tps / baseline.Tps)} the baseline";
        return $"{name} sustains {subject.Load}{aside}{planned}{compared}.{WithAge(subject)}";
    }

    /// <summary>A sentence with a space before it; empty if the highest load does not fall with the age of the ledger.</summary>
    private static string WithAge(Standing subject) => subject.Aged switch
    {
        null => "",
        { Tps: <= 0 } aged => $" That is for {aged.Start}: {aged.When}, its state is too large for any load.",
        var aged => $" That is for {aged.Start}, and falls to about {LoadWords.About(aged.Tps)} TPS {aged.When}.",
    };

    private static string Compared(double ratio) => ratio switch
    {
        > 0.5 - Alike and < 0.5 + Alike => "half as much as",
        < 1 - Alike => $"{NumberFormat.Percent(1 - ratio)} less than",
        <= 1 + Alike => "as much as",
        < 2 => $"{NumberFormat.Percent(ratio - 1)} more than",
        _ => FormattableString.Invariant($"{ratio:0.#} times as much as"),
    };

    /// <summary>"Option A, B or C".</summary>
    private static string Names(Standing[] scenarios)
    {
        if (scenarios.Length > NamesMax)
            return $"any of the {scenarios.Length} scenarios that are marked “no”";
        bool areOptions = scenarios.All(s => ScenarioLabel.IsOption(s.Name));
        return LoadWords.List([.. scenarios.Select((s, i) => areOptions && i > 0 ? ScenarioLabel.Short(s.Name) : s.Label)], "or");
    }
}
