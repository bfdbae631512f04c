using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>A reference run beside its simulation. The simulation counts the work, and the live run says what it took. Nodes of a role are
/// added up, because the two runs have different leaders.</summary>
/// <param name="Live">The live run.</param>
/// <param name="Counted">Its simulation.</param>
internal sealed record PairedRun(ReferenceRun Live, CountedRun Counted)
{
    // Guesses: the standard deviation between equal runs is a share of the figure, plus an amount for each process or role.
    private const double NoiseShare = 0.1;
    private const double NoiseNsPerProcess = 15e6;
    private const double NoiseBytesPerRole = 4e6;

    /// <summary>A live run that commits less was idle or had no leader, so its commits are no measure of its work.</summary>
    private const double ScaledTpsMin = 100;

    /// <summary>Costs whose counts follow the time or the offered load, whatever is committed.</summary>
    private static readonly CostKey[] OfTheLoad =
        [NodeCost.IdlePerProcess, NodeCost.IdlePerNode, NodeCost.Submission, NodeCost.DriverIdle, NodeCost.DriverPerSubmission];

    /// <summary>Whether the live nodes or the simulated ones fell behind.</summary>
    public bool IsOverloaded => Live.CommittedTps > ScaledTpsMin
        && Counted.FallsBehind(Math.Min(Live.CommittedTps, Counted.CommittedTps), Live.Experiment.Workload.PeakRate);

    /// <summary>The CPU time of the load driver.</summary>
    public Observation Driver =>
        Cpu("the load driver", AsCommitted(Counted.Driver), Live.DriverCores * Live.Experiment.Duration.Nanoseconds, processes: 1);

    /// <summary>The bytes that the nodes of each role allocated.</summary>
    public IEnumerable<Observation> Allocation => Roles.Select(AllocationOf);

    /// <summary>The CPU time of the nodes of each role: of their loops and of their other threads in the window, and in the
    /// warm-up.</summary>
    public IEnumerable<Observation> Nodes => Roles.SelectMany(CpuOf);

    private IEnumerable<IGrouping<NodeRole, NodeId>> Roles => Live.Experiment.Deployment.AllNodes.GroupBy(node => node.Role);

    private Observation AllocationOf(IGrouping<NodeRole, NodeId> role)
    {
        double bytes = role.Sum(node => (double)Live.Nodes[node].InWindow.Runtime.AllocatedBytes);
        return new Observation(NameOf($"{role.Key}"), AsCommitted(Counted.OffLoops(role)), bytes, (NoiseShare * bytes) + NoiseBytesPerRole);
    }

    private IEnumerable<Observation> CpuOf(IGrouping<NodeRole, NodeId> role)
    {
        int processes = Live.Experiment.Deployment.Containers.Where(c => c.Role == role.Key).Sum(c => c.Processes);
        double all = role.Sum(node => (double)Live.Nodes[node].InWindow.CpuNanoseconds);
        double loops = role.Sum(node => (double)Live.Nodes[node].InWindow.Runtime.LoopNanoseconds);
        if (loops > 0)
        {
            yield return Cpu($"{role.Key} loops", AsCommitted(Counted.OnLoops(role)), loops, processes);
            yield return Cpu($"other {role.Key} threads", AsCommitted(Counted.OffLoops(role)), all - loops, processes);
        }
        else
        {
            yield return Cpu($"{role.Key} nodes", AsCommitted(Counted.InWindow(role)), all, processes);
        }
        if (IsOverloaded)
            yield break;
        // When a process compiles what depends on how busy the machine is, so this says little about the other costs.
        double early = role.Sum(node => (double)Live.Nodes[node].InWarmup.CpuNanoseconds);
        Observation warmup = Cpu($"{role.Key} warm-up", Counted.InWarmup(role), early, processes);
        yield return warmup with { Error = 2 * warmup.Error };
    }

    /// <summary>Overloaded, the two runs commit different amounts, so the counts are scaled to the live one. Otherwise costs that are too
    /// high would lower the counts, and so rise further.</summary>
    private CostCounts AsCommitted(CostCounts counts)
    {
        double ratio = IsOverloaded ? Live.CommittedTps / Math.Max(1, Counted.CommittedTps) : 1;
        return counts.Changed((cost, count) => OfTheLoad.Contains(cost) ? count : count * ratio);
    }

    private Observation Cpu(string part, CostCounts counts, double nanoseconds, int processes) => new(NameOf(part),
        counts.Only(cost => cost.Unit == NodeCostUnit.Cpu), nanoseconds, (NoiseShare * nanoseconds) + (NoiseNsPerProcess * processes));

    private string NameOf(string part) => $"{part.ToLowerInvariant()} of `{Live.Experiment.Name}`";
}
