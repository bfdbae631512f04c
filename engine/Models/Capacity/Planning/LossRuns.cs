using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Simulates the losses that a design must survive at its target. What is lost stays down.</summary>
/// <param name="runner">Runs the simulations.</param>
/// <param name="whole">The run without faults. A run with its seed is the same until the loss, so it shows which node leads then.</param>
/// <param name="target">The target.</param>
/// <param name="unit">The kind of unit that is lost.</param>
/// <param name="cancellation">Cancels the runs.</param>
internal sealed class LossRuns(IProbeRunner runner, SteadyRun whole, PlanTarget target, LossUnit unit, CancellationToken cancellation)
{
    private const ulong SlowRecoverySeeds = 4;

    /// <summary>A second run has this many times the recovery of the first.</summary>
    private const long Longer = 3;

    private readonly Duration _recovery =
        Duration.FromSeconds(Math.Ceiling(4 + (6 * whole.Experiment.Consensus.ElectionTimeoutMax.Seconds)));

    private readonly Duration _at = whole.Quiet + DesignTrial.Warmup;

    /// <summary>Loses one unit of each kind. A design with little headroom needs long to work off its backlog, so it gets a second, longer
    /// chance. Whether it then recovers at all can depend on the instant of the loss, so it must also do so with other seeds.</summary>
    public async Task<LossTrial[]> LoseEachAsync()
    {
        LossTrial[] first = await LoseAllAsync(Victims(), _recovery, seedOffset: 0).ConfigureAwait(false);
        string[] slow = [.. first.Where(l => l.Failure is not null).Select(l => l.Lost)];
        if (slow.Length == 0 || first.Any(l => l.CommittedTps < LoadShares.CarriedByPlan * target.Tps && l.Failure is not null))
            return first;
        List<LossTrial> longer = [.. first.Where(l => l.Failure is null)];
        for (ulong seedOffset = 0; seedOffset < SlowRecoverySeeds && longer.TrueForAll(l => l.Failure is null); seedOffset++)
            longer.AddRange(await LoseAllAsync(slow, _recovery * Longer, seedOffset).ConfigureAwait(false));
        return [.. longer];
    }

    /// <summary>The unit of the leader, and one of each kind among the others that vote or admit.</summary>
    private IEnumerable<string> Victims()
    {
        NodeId leader = whole.Result.Leaders.Last(l => l.StartMs <= _at.Milliseconds || l == whole.Result.Leaders[0]).Leader;
        IGrouping<string, NodeId> leading = Tolerance.Units(whole.Experiment, unit).First(u => u.Contains(leader));
        return Tolerance.Kinds(Tolerance.Without(whole.Experiment, leading), unit).Select(u => u.Key).Prepend(leading.Key);
    }

    private Task<LossTrial[]> LoseAllAsync(IEnumerable<string> victims, Duration recovery, ulong seedOffset) =>
        Task.WhenAll(victims.Select(victim => LoseAsync(victim, recovery, seedOffset)));

    /// <summary>Whether a unit has a gateway or a node that admits transactions. The others get its clients only once they miss
    /// it.</summary>
    private bool Admits(string victim) =>
        whole.Experiment.Deployment.SitedGatewayHosts().Any(host => Tolerance.NameOf(host, unit) == victim)
        || Tolerance.Units(whole.Experiment, unit)
            .Any(lost => lost.Key == victim && lost.Any(node => node.Role == whole.Experiment.Workload.SubmitTo));

    private async Task<LossTrial> LoseAsync(string victim, Duration recovery, ulong seedOffset)
    {
        ExperimentDefinition design = whole.Experiment;
        if (design.Workload.FailsOver && Admits(victim))
            recovery += GatewayChecks.FailoverDelay * design.Live.Slowdown;
        var crash = new Crash(whole.Quiet, new CrashFault(_at, victim, null, null, null), recovery);
        (RunResult result, string? failure) = await new Trial(runner, target.Conditions)
            .ThroughAsync(design with { Seed = design.Seed + seedOffset }, target.Tps, crash, cancellation).ConfigureAwait(false);
        IEnumerable<double> gaps = result.Standstills.Where(s => s.EndMs > _at.Milliseconds).Select(s => s.EndMs - s.StartMs);
        return new LossTrial(victim, gaps.DefaultIfEmpty().Max(), recovery, result, failure);
    }
}
