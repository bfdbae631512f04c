using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims.Judging;

/// <summary>Compares a claimed rate with the knee, or with the lowest ceiling when no knee was found.</summary>
internal static class ThroughputJudge
{
    public static Judgement Judge(Claim claim, ProjectedScenario scenario)
    {
        double claimed = claim.Claimed!.Value;
        bool isWhole = claim.Metric!.Name == "throughput";
        (string Resource, double Tps)? lowest = isWhole && scenario.Ceilings.Count > 0 ? scenario.Ceilings.MinBy(c => c.Tps) : null;
        if (claim.Metric.Of(scenario) is not { } knee)
        {
            return lowest is { } ceiling && ceiling.Tps < claimed
                ? new Judgement(ClaimOutcome.NotMet, $"{ceiling.Resource} alone limits it to {NumberFormat.Short(ceiling.Tps)} TPS",
                    High: ceiling.Tps, IsExact: true)
                : Judgement.Not("no knee was projected");
        }
        string why = $"{ClaimText.Interval(knee.Value, knee.Low, knee.High)} is sustained";
        if (!isWhole)
            why =
                $"{NumberFormat.Short(scenario.KneeMid!.Value)} TPS divided by {NumberFormat.Number(scenario.KneeMid.Value / knee.Value)} "
                    + "validators; each handles every transaction, so their rates do not add up";
        else if (!claim.Comparison.Holds(knee.Value, claimed) && lowest is { } first)
            why += $"; the lowest ceiling is {first.Resource} at {NumberFormat.Short(first.Tps)}";
        if (knee.Low <= claimed && claimed <= knee.High)
            why += "; the claim lies within the interval";
        return Judgement.By(claim, knee, why);
    }
}
