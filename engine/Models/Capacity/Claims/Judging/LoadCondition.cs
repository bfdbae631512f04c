using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims.Judging;

/// <summary>A figure that depends on the load is met only at the load for which it is claimed. A claim that is missed at a lower load stays
/// missed.</summary>
internal static class LoadCondition
{
    /// <summary>Arrivals are random, so a run offers a little less or more than its rate.</summary>
    private const double OfferedShareMin = 0.99;

    /// <summary>Judges a claim under its load.</summary>
    /// <param name="claim">The claim.</param>
    /// <param name="rate">The load at which it applies, per second; null for any.</param>
    /// <param name="scenario">The projection.</param>
    /// <param name="judge">Judges the claim by a projection, regardless of the load.</param>
    public static Judgement Apply(Claim claim, double? rate, ProjectedScenario scenario, Func<ProjectedScenario, Judgement> judge)
    {
        Judgement judgement = judge(scenario);
        if (rate is not { } load || !DependsOnLoad(claim) || judgement.Outcome is not (ClaimOutcome.Met or ClaimOutcome.NotMet))
            return judgement;
        bool isSustained = scenario.KneeMid >= load;
        if (claim.Metric!.Basis == ClaimMetricBasis.Knee ? isSustained : scenario.At70?.Throughput.OfferedTps >= OfferedShareMin * load)
            return judgement;
        string why = $"{judgement.Why}; claimed at {NumberFormat.Short(load)}{(scenario.KneeMid < load ? ", above the knee" : "")}";
        if (judgement.Outcome == ClaimOutcome.NotMet)
            return judgement with { Why = why };
        if (!isSustained)
            return judgement with { Outcome = ClaimOutcome.NotReached, Why = why };
        // The claimed load lies between the two runs, so the claim holds there if it holds in both.
        return scenario.AtKnee is { } atKnee && judge(scenario with { At70 = atKnee }).Outcome == ClaimOutcome.Met
            ? judgement with { Why = $"{why}, and it also holds at the knee" }
            : judgement with { Outcome = ClaimOutcome.NotReached, Why = $"{why}, where no run shows it" };
    }

    private static bool DependsOnLoad(Claim claim) => claim.Kind is not (ClaimKind.Throughput or ClaimKind.Little or ClaimKind.Batch)
        && (claim.Metric!.Basis != ClaimMetricBasis.Settings || MemoryJudge.IsOfNode(claim));
}
