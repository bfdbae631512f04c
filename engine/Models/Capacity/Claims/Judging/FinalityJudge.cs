using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims.Judging;

/// <summary>Compares a claimed percentile of finality with the run at 70 % of the knee. The reason states the rate of that run.</summary>
internal static class FinalityJudge
{
    public static Judgement Judge(Claim claim, ProjectedScenario scenario)
    {
        if (claim.Metric!.Of(scenario) is not { } figure)
            return Judgement.Not(scenario.At70 is null ? "no run at 70 % of the knee"
                : "no transaction became final in the run at 70 % of the knee");
        double offered = scenario.At70!.Throughput.OfferedTps;
        string why = $"{NumberFormat.Milliseconds(figure.Value)} at {NumberFormat.Short(offered)} TPS, 70 % of the knee";
        return Judgement.By(claim, figure, why);
    }
}
