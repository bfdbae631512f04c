using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Reports.Capacity.Judgement;

/// <summary>Decides whether a scenario can be rolled out for its planned load.</summary>
/// <param name="Verdict">Go, go if, or no.</param>
/// <param name="Grounds">The conditions, or the reason against it; none for a go.</param>
internal sealed record GoDecision(GoVerdict Verdict, IReadOnlyList<Ground> Grounds)
{
    /// <summary>The smallest share of its memory that a container must have left at 70 % of the knee.</summary>
    public const double HeadroomMin = 0.10;

    public static GoDecision Of(ScenarioCapacity scenario, RoleMemory? fullest)
    {
        double need = scenario.Experiment.Workload.PeakRate;
        return scenario.Outcome switch
        {
            CapacityOutcome.Sustained when scenario.Knee is { } knee =>
                knee.Mid < need ? new(GoVerdict.No, [new Ground.KneeBelow(knee.Mid)])
                : Conditions(scenario, need, fullest).ToList() is [_, ..] conditions ? new(GoVerdict.GoIf, conditions)
                : new GoDecision(GoVerdict.Go, []),
            CapacityOutcome.Unbounded => new(GoVerdict.GoIf, [SearchEnded(StudyView.HighestSustained(scenario), need)]),
            _ => new(GoVerdict.No, [new Ground.NoKnee(scenario.Outcome)]),
        };
    }

    private static Ground.SearchEnded SearchEnded(double highest, double need) => new(highest, ReachesPlan: highest >= need && need > 0);

    private static IEnumerable<Ground> Conditions(ScenarioCapacity scenario, double need, RoleMemory? fullest)
    {
        if (scenario.Likely is { } likely && likely.Low < need)
            yield return new Ground.LowEndBelow(likely.Low);
        else if (AgedLimit.Of(scenario) is { Likely.Low: var low } aged && low < need && need <= aged.Tps)
            yield return new Ground.AgedLowEndBelow(low, aged.When);
        if (fullest is not null && Headroom(fullest) < HeadroomMin)
            yield return new Ground.LittleMemory(fullest, Math.Max(0, Headroom(fullest)));
        if (scenario.Ceilings.FirstOrDefault(c => !c.BoundsCommits && c.Tps < need) is { } slowest)
            yield return new Ground.FallsBehind(slowest.Where, slowest.Tps);
        if (SinglePoint(scenario.Experiment) is { } point)
            yield return point;
        else if (scenario.ContainerLossGapMs is null or double.PositiveInfinity)
            yield return new Ground.ContainerLoss(WasTested: scenario.ContainerLossGapMs is not null);
        if (scenario.RecoveringTps is { } recovering && recovering < need)
            yield return new Ground.SlowRecovery(recovering);
        if (scenario.Horizon is { Ends: [var end, ..] })
            yield return new Ground.EndsEarly(end.Seconds, end.Cause);
        if (scenario.RetryOverload is { Fatal: { } fatal })
            yield return new Ground.RetriesOverload(fatal.Seconds);
        if (need <= 0)
            yield return new Ground.NoPlannedRate();
    }

    private static Ground.SinglePoint? SinglePoint(ExperimentDefinition experiment) => new[] { LossUnit.Container, LossUnit.Host }
        .Select(unit => Tolerance.SinglePoint(experiment, unit) is { } cause ? new Ground.SinglePoint(Tolerance.Word(unit), cause) : null)
        .FirstOrDefault(point => point is not null);

    private static double Headroom(RoleMemory memory) => 1 - (double)memory.Peak / Math.Max(1, memory.Limit);
}
