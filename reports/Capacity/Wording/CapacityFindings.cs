using Aurigraph.Capacity.Claims;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>The titles of charts and tables of a capacity report. Each one states the finding in one sentence.</summary>
internal static class CapacityFindings
{
    // Searches do not resolve relative differences below these, so such knees have no order.
    private const double BisectedResolution = 0.02;
    private const double MeasuredResolution = 0.03;

    /// <summary>How many scenarios can be rolled out.</summary>
    public static string Scenarios(StudyView view)
    {
        int Count(GoVerdict verdict) => view.Scenarios.Count(s => s.Decision.Verdict == verdict);
        return $"Of {NumberFormat.Plural(view.Scenarios.Count, "scenario")}, {Count(GoVerdict.Go)} can be rolled out, "
            + $"{Count(GoVerdict.GoIf)} under a condition, {Count(GoVerdict.No)} not";
    }

    /// <summary>How steeply finality rises towards the knees.</summary>
    public static string LoadFinality(StudyView view)
    {
        List<double> ratios = [.. view.WithKnee
            .Where(s => view.Level.Value(s.Capacity.AtSeventyPercent?.Result.Finality ?? Measurement.Distribution.Empty) is > 0
                && view.Level.Value(s.Capacity.AtKnee?.Result.Finality ?? Measurement.Distribution.Empty) is > 0)
            .Select(s => view.Level.Value(s.Capacity.AtKnee!.Result.Finality)!.Value
                / view.Level.Value(s.Capacity.AtSeventyPercent!.Result.Finality)!.Value)];
        if (ratios.Count == 0)
            return view.WithKnee.Count == 0 ? "No load was sustained" : "Finality against load";
        double worst = ratios.Max();
        return worst >= 1.5
            ? $"Over the last 30 % of load, finality rises up to {FormattableString.Invariant($"{worst:0.#}")} times"
            : view.WithKnee.Any(s => s.Capacity.UndecidedUpTo is not null) ? "Finality against load"
            : "Finality stays flat up to the knee; another condition fails first";
    }

    /// <summary>The ceilings of a scenario compared with its claim.</summary>
    public static string Ladder(ScenarioView scenario)
    {
        int all = scenario.Ceilings.Count;
        if (all == 0)
            return $"{scenario.Label}: no resource has a ceiling";
        string ceilings = $"{scenario.Label}: {NumberFormat.WordInside(all)} {(all == 1 ? "ceiling" : "ceilings")}";
        if (scenario.ThroughputClaim is not { Rate: { } claimed })
        {
            return scenario.LowestCeiling is not { } lowest ? ceilings
                : $"{ceilings}, the lowest {CapacityWords.Resource(lowest.Resource)} at {NumberFormat.Short(lowest.Tps)}";
        }
        int below = scenario.Ceilings.Count(c => c.Tps < claimed);
        return below == all && all > 1 ? $"{ceilings}, all below the claim" : below == 0 ? $"{ceilings}, none below the claim"
            : $"{ceilings}, {(below == all ? "" : NumberFormat.WordInside(below) + " ")}below the claim";
    }

    /// <summary>The input that moves the knee most on its own.</summary>
    public static string Tornado(ScenarioView scenario) => scenario.Capacity.Inputs.Count == 0
        ? $"No input moves the knee of {scenario.Label}"
        : $"{CapacityWords.Capital(CapacityWords.Input(scenario.Capacity.Inputs[0].Input, scenario.Capacity.Inputs[0].Owner))} moves the "
            + "knee most";

    /// <summary>Which scenarios fit their memory, and the smallest headroom.</summary>
    public static string Memory(StudyView view)
    {
        List<ScenarioView> misfits = [.. view.Scenarios.Where(s => s.Capacity.Outcome == CapacityOutcome.DoesNotFit)];
        ScenarioView? tightest = view.Scenarios.Where(s => s.Headroom is not null).MinBy(s => s.Headroom);
        string least = tightest is null ? ""
            : $"{tightest.Label} has {(tightest.Headroom < 0 ? "nothing" : NumberFormat.Percent(tightest.Headroom!.Value))} to spare";
        return misfits.Count switch
        {
            0 when view is { Documented: { } documented, Subject: { } subject } && MemoryBars.BeforeLoad(subject, documented) is
            { IsOver: true } written => $"The caches were cut to fit; as written, {subject.Label} needs "
                + NumberFormat.BytesOf(written.Total, written.Limit),
            0 => tightest is null ? "No memory was measured" : $"Everything fits; {least}",
            1 => $"{misfits[0].Label} does not fit{(tightest is null ? "" : "; " + least)}",
            var n => $"{NumberFormat.Word(n)} scenarios do not fit{(tightest is null ? "" : "; " + least)}",
        };
    }

    /// <summary>How many claims are met.</summary>
    public static string Claims(StudyView view)
    {
        int met = view.OwnClaims.Count(c => c.Outcome == ClaimOutcome.Met),
            judged = view.OwnClaims.Count(c => c.Outcome != ClaimOutcome.NotJudged);
        if (judged == 0)
            return "No claim was judged";
        return judged == 1
            ? $"The one claim is {ClaimRow.Word(view.OwnClaims.First(c => c.Outcome != ClaimOutcome.NotJudged).Outcome)}"
            : $"{(met == 0 ? "None" : NumberFormat.Word(met))} of {NumberFormat.WordInside(judged)} claims {(met <= 1 ? "is" : "are")} met";
    }

    /// <summary>Whether closed forms and simulation rank the scenarios alike.</summary>
    public static string Order(StudyView view)
    {
        List<(double Form, double Knee)> ranked = [.. view.Scenarios
            .Where(s => s.Capacity.Knee is not null && s.LowestCeiling is not null)
            .Select(s => (s.LowestCeiling!.Tps, s.Capacity.Knee!.Mid))];
        if (ranked.Count < 2)
            return $"Nothing to rank: {(ranked.Count == 0 ? "no scenario has both a ceiling and a knee" : "only one scenario has a knee")}";
        return Agrees(ranked, view.Study.IsThorough ? BisectedResolution : MeasuredResolution)
            ? "Arithmetic and simulation agree on the order" : "Arithmetic and simulation do not agree on the order";
    }

    /// <summary>How many contradictions the sources contain.</summary>
    public static string Contradictions(StudyView view) => view.Study.Contradictions.Count == 1
        ? "The sources contradict themselves once"
        : $"The sources contradict themselves in {NumberFormat.Count(view.Study.Contradictions.Count)} places";

    /// <summary>The first and last point of a curve.</summary>
    public static string Curve(StudyView view, string name)
    {
        foreach (ScenarioView scenario in view.Scenarios)
        {
            if (scenario.Capacity.Curves.FirstOrDefault(c => c.Name == name) is not { } curve)
                continue;
            if (name == Ageing.CurveName)
                return ByAge(scenario, curve);
            List<CurvePoint> points = [.. curve.Points.Where(p => p.Y is not null)];
            if (points.Count < 2)
                return $"{CapacityWords.Key(name)}: too few points for a curve";
            return $"{scenario.Label}: {NumberFormat.Short(points[0].Y!.Value)} at {NumberFormat.Short(points[0].X)}, "
                + $"{NumberFormat.Short(points[^1].Y!.Value)} at {NumberFormat.Short(points[^1].X)} ({curve.InputLabel})";
        }
        return CapacityWords.Key(name);
    }

    /// <summary>The bottleneck, verified by experiment.</summary>
    public static string FirstLimit(ScenarioView scenario) => scenario.Capacity.Limit is { } limit ? CapacityWords.Limit(limit)
        : NumberFormat.Nothing;

    private static string ByAge(ScenarioView scenario, CapacityCurve curve)
    {
        HorizonVerdict horizon = scenario.Capacity.Horizon!;
        string load = $"{NumberFormat.Short(curve.Level ?? horizon.Tps)} TPS";
        return horizon.Ends.FirstOrDefault(end => end.Limit == HorizonLimit.State) is { } outgrown
            ? $"{scenario.Label} no longer sustains {load} after {NumberFormat.Span(outgrown.Seconds)}"
            : $"{scenario.Label} still sustains {load} with the state that it has after {NumberFormat.Span(horizon.Horizon.Seconds)}";
    }

    private static bool Agrees(List<(double Form, double Knee)> ranked, double resolution) =>
        ranked.TrueForAll(a => ranked.TrueForAll(b => a.Form >= b.Form * (1 - resolution) || a.Knee <= b.Knee * (1 + resolution)));
}
