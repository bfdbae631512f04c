using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Wording;

namespace Aurigraph.Reports.Capacity;

/// <summary>Finality against load of one scenario, from the probes of its search.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Points">Offered rate and finality, by rising rate. Each rate has one point, from the first seed that was tried at
/// it. An overload has infinite finality: what its probe measured tells only how soon that probe ended.</param>
/// <param name="Knee">The knee and its finality; null without a knee.</param>
internal sealed record LoadCurve(
    ScenarioView Scenario, IReadOnlyList<(double Rate, double Milliseconds)> Points, (double Rate, double Milliseconds)? Knee)
{
    /// <summary>What its label begins with.</summary>
    public string Name { get; init; } = Scenario.Short;

    /// <summary>Its class in the style sheet.</summary>
    public string Css { get; init; } = Scenario.Series.Css;

    /// <summary>The curves of the featured scenario as planned and of its recommended design; of all scenarios if there is no such
    /// design.</summary>
    public static IReadOnlyList<LoadCurve> OfAdvice(StudyView view)
    {
        if (view.Advice is not { Judged: { } advised, Scenario: var planned })
            return Of(view);
        LoadCurve[] both =
        [
            Of(planned, view) with { Name = "as planned", Css = "base" },
            Of(advised, view) with { Name = "recommended design", Css = "advised" },
        ];
        return [.. both.Where(curve => curve.Points.Count > 0)];
    }

    /// <summary>The curves of all scenarios that have at least one point.</summary>
    public static IReadOnlyList<LoadCurve> Of(StudyView view) =>
        [.. view.Scenarios.Select(s => Of(s, view)).Where(c => c.Points.Count > 0)];

    /// <summary>The highest finality in the chart: five times the limit, or the highest value without a limit.</summary>
    public static double Ceiling(StudyView view, IReadOnlyList<LoadCurve> curves)
    {
        double most = curves.SelectMany(c => c.Points).Select(p => p.Milliseconds).Where(double.IsFinite).DefaultIfEmpty(1).Max();
        return view.Level.LimitMs is { } limit ? 5 * limit : most;
    }

    private static LoadCurve Of(ScenarioView scenario, StudyView view)
    {
        IReadOnlyList<ulong> seeds = view.Study.Seeds;
        int Rank(ulong seed)
        {
            for (int i = 0; i < seeds.Count; i++)
            {
                if (seeds[i] == seed)
                    return i;
            }
            return seeds.Count;
        }
        ServiceLevel level = view.Level;
        double knee = scenario.Capacity.Knee?.Mid ?? 0;
        double Finality(Probe probe) =>
            probe.Outcome == SteadyOutcome.Overloaded ? double.PositiveInfinity : level.Value(probe.Finality)!.Value;
        List<(double Rate, double Milliseconds)> points = [.. scenario.Capacity.Probes
            .Where(p => p.Rate > 0 && double.IsFinite(p.Rate) && level.Value(p.Finality) is > 0)
            // A short probe may disagree with the longer ones that decided the knee.
            .Where(p => scenario.Capacity.Knee is null || p.IsSustained == (p.Rate <= knee))
            .GroupBy(p => p.Rate).OrderBy(g => g.Key)
            .Select(g => (g.Key, Finality(g.MinBy(p => Rank(p.Seed))!)))];
        LoadPoint? atKnee = scenario.Capacity.AtKnee;
        bool marked = scenario.Capacity.Knee is not null && atKnee is not null && level.Value(atKnee.Result.Finality) is > 0;
        return new LoadCurve(scenario, points, marked ? (scenario.Capacity.Knee!.Mid, level.Value(atKnee!.Result.Finality)!.Value) : null);
    }
}
