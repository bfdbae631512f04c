using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>Formats what a search found for a terminal: the answer, each design, and then what it rests on.</summary>
public static class PlanText
{
    private const int Shown = 5;
    private const int Indent = 2;
    private const int GuessesShown = 3;

    /// <summary>Relative precision of ceilings.</summary>
    private const double Blur = 1e-3;

    /// <summary>Returns all lines, without control characters.</summary>
    /// <param name="answer">What the search found.</param>
    /// <param name="target">Target as the user wrote it.</param>
    public static IEnumerable<string> Lines(PlanAnswer answer, string target)
    {
        IEnumerable<string> lines =
        [
            $"{answer.Scenario.Name}: {target}{DesignWords.Demands(answer.Rules)}",
            DesignWords.Headline(answer),
            .. Remarks(answer),
            .. StandIn.Lines(StandIn.Of(answer.Scenario), ""),
            .. answer.Designs.Count > 1 ? ["", .. Overview(answer)] : Array.Empty<string>(),
            .. answer.Designs.SelectMany((d, i) => Design(DesignWords.Name(d), d, listsChanges: i == 0)),
            .. answer.Nearest is { } nearest ? Design($"nearest, for {DesignWords.Rate(nearest.Target.Tps)}", nearest, true) : [],
            .. answer.Failed.Select(Failed).Prepend("").Take(answer.Failed.Count > 0 ? int.MaxValue : 0),
            .. RestsOn(answer.First.RestsOn, answer.First.Target.Tps),
            "",
            "calculated ceilings now (* does not limit commits, but followers fall behind above it)",
            .. Ladder(answer.First.Now),
        ];
        return lines.Select(PrintableText.Of);
    }

    /// <summary>What limits the answer, one line each.</summary>
    internal static IEnumerable<string> Remarks(PlanAnswer answer)
    {
        if (answer.IsOutOfTime)
            yield return "the search ran out of time, so this is the best so far; raise --time-limit";
        if (answer.Designs is [{ Trial.Horizon: { Holds: false } horizon }, ..])
        {
            yield return $"the first design {horizon.Sentence}" + string.Concat(horizon.Disks.Where(d => d.Bytes > d.Size).Take(1)
                .Select(d => $"; for {NumberFormat.Span(horizon.Horizon.Seconds)}, {d.Owner} needs {NumberFormat.DiskSize(d.Bytes)}"));
        }
        if (answer.First.Obstacle is { } obstacle)
        {
            yield return $"with everything bought, {DesignWords.Obstacle(answer.First)}";
            if (obstacle.Condition is { } condition)
                yield return $"only with {condition}";
        }
        if (DesignWords.Shortfall(answer) is { Length: > 0 } shortfall)
            yield return shortfall;
        IEnumerable<string?> limited = answer.First.Target.Conditions.Select(c => c.LimitedFinality).Append(null);
        foreach (Threshold dropped in answer.Scenario.Thresholds.ExceptBy(limited, t => t.LimitedFinality, StringComparer.Ordinal))
            yield return $"the scenario's threshold `{dropped.Expression}` does not bind the designs; add it to --target if it must";
        foreach (string hint in answer.Hints)
            yield return hint;
        if ((answer.Nearest ?? answer.First).OutsideValidated is { } outside)
            yield return LedgerWords.Outside(outside);
    }

    /// <summary>The facts of a design with their names; those without a text are left out.</summary>
    internal static IEnumerable<(string Name, string Text)> Facts(Plan design) => new (string Name, string Text)[]
    {
        ("nodes", DesignWords.Shape(design.Experiment)), ("with", DesignWords.Equipment(design.Experiment)),
        ("gives up", DesignWords.GivesUp(design)), ("highest", DesignWords.Limit(design)), ("90 % range", DesignWords.Interval(design)),
        ("draws", DesignWords.Chances(design.Chances)), ("simulation", DesignWords.Simulation(design.Trial)),
        ("after a loss", DesignWords.Losses(design.Trial)), ("horizon", DesignWords.Horizon(design.Trial?.Horizon)),
    }.Where(fact => fact.Text.Length > 0);

    private static IEnumerable<string> Overview(PlanAnswer answer) => TextTable.Lines("lrrrll", answer.Designs.Select(d => new[]
    {
        DesignWords.Name(d), NumberFormat.Count(d.PricePlanned), NumberFormat.Count(d.Experiment.Deployment.AllNodes.Count()),
        d.Limit is { } limit ? DesignWords.Rate(limit.Tps) : NumberFormat.Nothing,
        d.HighestTps is { } range ? NumberFormat.Range(DesignWords.Rate(range.Low), DesignWords.Rate(range.High)) : NumberFormat.Nothing,
        d.Limit?.Resource ?? "none",
    }).Prepend(["design", "EUR a month", "nodes", "highest", "90 % range", "bottleneck"]), Indent);

    private static IEnumerable<string> Design(string name, Plan design, bool listsChanges)
    {
        yield return "";
        yield return $"{name}: {NumberFormat.Count(design.PriceNow)} -> {DesignWords.Price(design.PricePlanned)}";
        foreach (PlanChange change in listsChanges ? design.Changes : [])
            yield return $"  {change}";
        foreach ((string fact, string text) in Facts(design))
            yield return $"  {fact,-13}{text}";
        if (design.Changes.Count > 0)
            yield return "  " + string.Join(" ", design.Changes.Select(c => $"--set {c.Setting}"));
    }

    private static string Failed(Plan plan) => $"not confirmed: {DesignWords.Name(plan)} for {DesignWords.Price(plan.PricePlanned)}: "
        + DesignWords.Failure(plan.Trial!);

    private static IEnumerable<string> Ladder(IReadOnlyList<Ceiling> ceilings)
    {
        IEnumerable<string[]> rows = ceilings.Take(Shown)
            .Select(c => new[] { c.Resource + (c.BoundsCommits ? "" : "*"), Rate(c.Tps), $"{c.Formula}, {c.Where}" });
        return [.. TextTable.Lines("lrl", rows, Indent),
            .. ceilings.Count > Shown ? [$"  and {ceilings.Count - Shown} higher ones"] : Array.Empty<string>()];
    }

    /// <summary>Guesses that change the gain by 10 % or more, with the gain at both ends of their range.</summary>
    private static IEnumerable<string> RestsOn(IReadOnlyList<PlanGuess> guesses, double target)
    {
        if (guesses.Count == 0)
            yield break;
        yield return "";
        yield return "the gain of the first design depends on uncertain inputs (lowest ceiling now -> as planned)";
        foreach (PlanGuess guess in guesses.Take(GuessesShown))
        {
            yield return $"  {guess.Input.Path} {guess.Input.Nominal} ({guess.Input.Source})";
            foreach (PlanGain end in new[] { guess.One, guess.Other })
                yield return $"    if {end.Value}: {Rate(end.Now)} -> " +
                    $"{Rate(end.Planned)}{(end.Planned < target * (1 - Blur) ? ", short of the target" : "")}";
        }
        if (guesses.Count > GuessesShown)
            yield return $"  and {guesses.Count - GuessesShown} more that change it by 10 % or more";
    }

    private static string Rate(double tps) => $"{NumberFormat.Count(tps)}/s";
}
