using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims.Judging;

/// <summary>Compares a claimed batch size with the transactions that arrive at the claimed rate before the delay limit closes the batch, as
/// if one node received them all.</summary>
internal static class BatchJudge
{
    public static Judgement Judge(Claim claim, ProjectedScenario scenario)
    {
        double delay = scenario.Experiment.Batching.MaxDelay.Seconds;
        double rate = claim.Rate!.Value.PerSecond;
        double most = rate * delay;
        int origins = scenario.Experiment.Deployment.Nodes(scenario.Experiment.Workload.SubmitTo).Count();
        string why = $"{NumberFormat.Short(rate)} TPS x {NumberFormat.Milliseconds(delay * 1e3)} = {NumberFormat.Short(most)}";
        if (origins > 1)
            why += $", or {NumberFormat.Short(most / origins)} at each of {origins} admitting nodes";
        if (most < claim.Claimed)
            why += ": the delay limit closes every batch earlier";
        if (scenario.At70 is { Batches.MeanTransactions: { } mean } run)
            why += $"; {NumberFormat.Short(mean)} on average at {NumberFormat.Short(run.Throughput.OfferedTps)} TPS";
        return new Judgement(most < claim.Claimed ? ClaimOutcome.NotReachable : ClaimOutcome.Met, why, most, IsExact: true);
    }
}
