using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims.Judging;

/// <summary>Compares a claimed rate with the cap on transactions in flight divided by their latency (Little's law).</summary>
internal static class LittleJudge
{
    public static Judgement Judge(Claim claim)
    {
        double cap = claim.InFlight!.Value;
        double most = cap / claim.Latency!.Value.Seconds;
        string latency = NumberFormat.Milliseconds(claim.Latency.Value.Milliseconds);
        string why = $"Little's law: {NumberFormat.Short(cap)} / {latency} = {NumberFormat.Short(most)}";
        return new Judgement(most < claim.Claimed ? ClaimOutcome.NotReachable : ClaimOutcome.Met, why, most, IsExact: true);
    }
}
