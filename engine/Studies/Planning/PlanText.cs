using System.Globalization;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Measurement;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Studies.Planning;

/// <summary>Formats a plan for a terminal.</summary>
public static class PlanText
{
    private const int Shown = 8;
    private const int Indent = 2;
    private const int GuessesShown = 5;

    /// <summary>Relative precision of ceilings.</summary>
    private const double Blur = 1e-3;

    /// <summary>Returns all lines.</summary>
    /// <param name="scenario">Name of the scenario.</param>
    /// <param name="target">Target as the user wrote it.</param>
    /// <param name="plan">The calculated plan.</param>
    /// <param name="tried">The simulated plans; null if no simulation was requested.</param>
    public static IEnumerable<string> Lines(string scenario, string target, Plan plan, IReadOnlyList<VerifiedPlan>? tried) =>
    [
        $"{scenario}: {target}",
        .. plan.OutsideValidated is { } outside ? [LedgerWords.Outside(outside)] : Array.Empty<string>(),
        "",
        "calculated ceilings now (* does not limit commits, but followers fall behind above it)",
        .. Ladder(plan.Now),
        "",
        .. Answer(plan),
        .. tried is null ? [] : Simulation(plan, tried),
    ];

    private static IEnumerable<string> Ladder(IReadOnlyList<Ceiling> ceilings)
    {
        IEnumerable<string[]> rows = ceilings.Take(Shown)
            .Select(c => new[] { c.Resource + (c.BoundsCommits ? "" : "*"), Rate(c.Tps), $"{c.Formula}, {c.Where}" });
        return [.. TextTable.Lines("lrl", rows, Indent),
            .. ceilings.Count > Shown ? [$"  and {ceilings.Count - Shown} higher ones"] : Array.Empty<string>()];
    }

    private static IEnumerable<string> Answer(Plan plan)
    {
        switch (plan.Outcome)
        {
            case PlanOutcome.AlreadyMet:
                yield return "already met with the inputs as stated; nothing has to change";
                if (plan.Chances is { } met)
                    yield return $"also met in {Share(met)} of the uncertain inputs{Decides(met)}";
                break;
            case PlanOutcome.Reached:
                foreach (string line in Changes(plan))
                    yield return line;
                break;
            default:
                PlanObstacle obstacle = plan.Obstacle!;
                yield return plan.Chances switch
                {
                    null => $"forbidden by the law `{obstacle.Law}` ({obstacle.Resource}): {obstacle.Formula}",
                    { IsForbidden: true } never => $"forbidden for all tried inputs ({Share(never)} reach it); " +
                    $"with the inputs as stated, by the law `{obstacle.Law}` ({obstacle.Resource}): {obstacle.Formula}",
                    { } some => $"not with the inputs as stated, but in {Share(some)} of the uncertain ones{Decides(some)}; " +
                    $"with the inputs as stated, the law `{obstacle.Law}` ({obstacle.Resource}) forbids it: {obstacle.Formula}",
                };
                if (obstacle.Condition is { } condition)
                    yield return $"only with {condition}";
                yield break;
        }
        yield return $"lowest possible finality at the target: {Milliseconds(plan.Floor.Finality(0.5))} p50, " +
            $"{Milliseconds(plan.Floor.Finality(0.95))} p95, without any queue";
        if (plan.Planned is [var lowest, ..])
            yield return $"the next limit is {lowest.Resource} at {Rate(lowest.Tps)}: {lowest.Formula}";
        if (plan.HighestTps is { } highest)
            yield return WithError(highest.Low, highest.High, plan.Target.Tps);
    }

    private static string WithError(double low, double high, double target) =>
        $"with the error of the model, the highest throughput is {Rate(low)} to {Rate(high)} (90 %): "
            + (low >= target ? "the target holds at the low end"
                : $"the low end misses the target by {NumberFormat.Percent(1 - (low / target))}");

    private static IEnumerable<string> Changes(Plan plan)
    {
        yield return "the cheapest change";
        foreach (PlanChange change in plan.Changes)
            yield return $"  {change}";
        yield return "  " + string.Join(" ", plan.Changes.Select(c => $"--set {c.Setting}"));
        foreach (string line in RestsOn(plan.RestsOn, plan.Target.Tps))
            yield return line;
        yield return $"price: {Euros(plan.PriceNow)} -> {Euros(plan.PricePlanned)} EUR a month "
            + "(guessed prices, see docs/guide/capacity.md)";
    }

    /// <summary>Guesses that change the gain by 10 % or more, with the gain at both ends of their range.</summary>
    private static IEnumerable<string> RestsOn(IReadOnlyList<PlanGuess> guesses, double target)
    {
        if (guesses.Count == 0)
            yield break;
        yield return "the gain depends on uncertain inputs (lowest ceiling now -> as planned)";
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

    private static string Share(PlanChances chances) => $"{chances.Reached} of {chances.Draws} draws";

    private static string Decides(PlanChances chances) =>
        chances.Decides is { } input ? $"; measure {input.Path} first, which matters most" : "";

    private static IEnumerable<string> Simulation(Plan closedForm, IReadOnlyList<VerifiedPlan> tried)
    {
        foreach (VerifiedPlan one in tried)
        {
            if (!ReferenceEquals(one.Plan, closedForm))
            {
                yield return $"with ceilings {one.Headroom:0%} above the target";
                foreach (string line in Changes(one.Plan))
                    yield return line;
                if (one.Plan.HighestTps is { } highest)
                    yield return WithError(highest.Low, highest.High, one.Plan.Target.Tps);
            }
            RunResult result = one.Result;
            string measured = $"{Rate(result.Throughput.CommittedTps)} committed, finality p95 " +
                $"{(result.Finality.P95 is { } p95 ? Milliseconds(p95 / 1000) : "none")}, " +
                $"busiest {result.Bottleneck.Resource} {result.Bottleneck.Where} at {result.Bottleneck.Utilisation:0%}";
            yield return one.IsConfirmed
                ? $"simulation: confirmed: {measured}"
                : $"simulation: not confirmed: {measured}; missed {string.Join(", ", Missed(result))}";
        }
    }

    private static IEnumerable<string> Missed(RunResult result) =>
        result.Safety.Violations.Count > 0 ? ["safety"] : result.Thresholds.Where(t => !t.Passed).Select(t => t.Expression);

    private static string Rate(double tps) => $"{NumberFormat.Count(tps)}/s";

    private static string Milliseconds(double seconds) => $"{(seconds * 1000).ToString("0.#", CultureInfo.InvariantCulture)} ms";

    private static string Euros(double value) => value.ToString("#,0", CultureInfo.InvariantCulture);
}
