using Aurigraph.Capacity.Claims;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Claims.Judging;

public sealed class LoadConditionTests
{
    private static readonly Claim Million = ClaimOf.Kind(ClaimKind.Throughput, "throughput", 1e6);

    [Theory]
    [InlineData(200, 6e3, ClaimOutcome.NotReached)]
    [InlineData(50, 6e3, ClaimOutcome.NotMet)]
    [InlineData(200, 2e6, ClaimOutcome.Met)]
    public void A_finality_is_met_only_at_its_rate(double claimedMs, double knee, ClaimOutcome expected) =>
        Assert.Equal(expected, Judge(Finality(claimedMs), Study.Projected("option-b", knee)).Verdict);

    [Theory]
    [InlineData(150, ClaimOutcome.Met)]
    [InlineData(250, ClaimOutcome.NotReached)]
    public void Between_the_two_runs_it_must_also_hold_at_the_knee(double p95AtKnee, ClaimOutcome expected)
    {
        ProjectedScenario scenario = Study.Projected("option-b", 1.1e6);
        ClaimVerdict verdict =
            Judge(Finality(200), scenario with { AtKnee = scenario.At70! with { Finality = scenario.At70.Finality with { P95 = p95AtKnee } } });

        Assert.Equal((expected, 67), (verdict.Verdict, verdict.Projected));
    }

    [Theory]
    [InlineData(ClaimKind.Memory, "memory.peak.validator", 390e6, "option-b", ClaimOutcome.NotReached)]
    [InlineData(ClaimKind.Memory, "memory.node.validator", 77e6, "option-b", ClaimOutcome.NotReached)]
    [InlineData(ClaimKind.Kpi, "cpu.mean", 0.7, "option-b", ClaimOutcome.NotReached)]
    [InlineData(ClaimKind.Kpi, "cpu.mean", 0.7, Claim.AnyScenario, ClaimOutcome.Met)]
    [InlineData(ClaimKind.Count, "nodes", 51, "option-b", ClaimOutcome.Met)]
    public void A_claim_without_a_rate_applies_at_the_throughput_claimed_for_its_scenario(
        ClaimKind kind, string metric, double claimed, string about, ClaimOutcome expected) =>
        Assert.Equal(expected, Judge(ClaimOf.Kind(kind, metric, claimed, about), Study.Projected("option-b", 6e3)).Verdict);

    private static Claim Finality(double claimedMs) =>
        ClaimOf.Kind(ClaimKind.Finality, "finality.p95", claimedMs) with { Rate = new Rate(1e6) };

    private static ClaimVerdict Judge(Claim claim, ProjectedScenario scenario) =>
        ClaimJudge.Judge(new ClaimSet("set", "", [], [Million, claim], []), Study.Of(scenario))[1];
}
