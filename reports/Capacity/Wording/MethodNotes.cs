using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>Notes on how the figures were determined, each with a name.</summary>
internal static class MethodNotes
{
    public static IReadOnlyList<(string Name, string Text)> Of(StudyView view)
    {
        CapacityStudy study = view.Study;
        List<(string, string)> notes =
        [
            ("Sustained",
                "99.9 % of the submitted transactions become final, the backlog does not grow (95 % confidence), every node keeps up, "
                    + "nothing fills up, and the service level holds. A run lasts until that is clear."),
            ("Service level", ServiceLevel.Explained(study)),
            ("Search",
                $"{Search(study)}. {NumberFormat.Plural(study.Effort.Probes, "probe")}, "
                    + $"{NumberFormat.Span(study.Effort.VirtualSeconds)} of virtual time in {NumberFormat.Span(study.Effort.Seconds)}, "
                    + $"{NumberFormat.Plural(study.Effort.Jobs, "simulation")} in parallel."),
            ("Likely range", "The unknown costs, such as the speed of a disk, are sampled 64 times. Each sample moves the prediction "
                + "as far as it moves the lowest calculated ceiling. The error that the model had in live runs is added. The verdict "
                + "uses this range. The column “Model’s error” is the same range with disks, NICs and hosts as stated."),
            ("Best settings", "Formulas rank the combinations of nodes per container, place of the balances, caches, buffers, batches and "
                + "dissemination. Up to ten of them are simulated, and the best is judged like a scenario, to within 5 %. One that "
                + "beats an earlier one must do so with two seeds."),
            ("Interval over all inputs", (view.Subject is { Capacity.Drawn: { } drawn } ? DrawnWords.Method(drawn)
                : "Each seed is simulated with a random sample of the uncertain costs. The interval runs from the 5th to the 95th "
                    + "percentile of the knees.")
                + LedgerWords.InKnee(view.Subject?.Capacity.Ledger) + SeedSpread(view)),
        ];
        if (Attribution(view) is { Length: > 0 } attribution)
            notes.Add(("Attribution", attribution));
        notes.Add(("Verdict", GoWords.Rule));
        return notes;
    }

    /// <summary>A sentence for each scenario whose knee could not be measured, with the reason.</summary>
    public static IEnumerable<string> Fallbacks(StudyView view) => view.Scenarios.Where(s => s.Capacity.FallbackReason is not null)
        .Select(s => s.Capacity.Knee is null ? $"{s.Label} has no knee, because {s.Capacity.FallbackReason}."
            : s.Capacity.UndecidedUpTo is not null ? $"The knee of {s.Label} is only known as a range, because {s.Capacity.FallbackReason}."
            : $"The knee of {s.Label} was bisected, because {s.Capacity.FallbackReason}.");

    private static string Search(CapacityStudy study)
    {
        if (study.Seeds.Count == 0)
            return "No seed was recorded";
        if (study.Scenarios.All(scenario => scenario.Knee is null))
            return $"No knee was found with seed {study.Seeds[0]}";
        string first = study.Scenarios.Any(scenario => scenario.UndecidedUpTo is not null)
            ? $"The knee is the highest load that passed with seed {study.Seeds[0]}"
            : study.IsThorough ? $"The knee was found by bisection. It is accurate to 0.75 % with seed {study.Seeds[0]}"
            : "The knee was measured under a mild overload and confirmed just below it. If that result was unclear, bisection was used. "
                + $"It is accurate to 3 % with seed {study.Seeds[0]}";
        string others = NumberFormat.WordInside(study.Seeds.Count - 1);
        return study switch
        {
            { Seeds.Count: 1 } => $"{first}, which was the only seed",
            { IsThorough: true } => $"{first}, confirmed to 2 % with {others} more",
            { SearchesEachSeed: true } => $"{first}, and searched again with {others} more",
            _ => $"{first}, and compared with a rough search with {others} more",
        };
    }

    private static string SeedSpread(StudyView view) =>
        view.Subject is not { Capacity.Knee: { } knee } subject || view.Study.Seeds.Count < 2 ? ""
        : NumberFormat.Range(knee.SeedLow, knee.SeedHigh) is var range && range.Contains(' ', StringComparison.Ordinal)
        ? $" Seeds alone move the knee of {subject.Label} from {range}."
        : $" Seeds alone do not move the knee of {subject.Label}.";

    private static string Attribution(StudyView view)
    {
        if (view.Subject is not { Capacity.Gains: { Count: > 0 } gains } subject)
            return "";
        string first =
            $"with {NumberFormat.Percent(gains[0].Factor - 1)} more {CapacityWords.Resource(gains[0].Resource)}, {subject.Label} gains "
                + $"{NumberFormat.Change(gains[0].Gain)}";
        return gains.Count == 1 ? first + "."
            : $"{first}; the same increase of any other resource tried gains at most "
                + $"{NumberFormat.Change(gains.Skip(1).Max(g => g.Gain))}.";
    }
}
