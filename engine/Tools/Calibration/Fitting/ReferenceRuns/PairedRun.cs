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
    private const double NoiseCoresOutside = 0.04;

    /// <summary>A live run that commits less was idle or had no leader, so its commits are no measure of its work.</summary>
    private const double ScaledTpsMin = 100;

    /// <summary>From this utilisation on, the cores of the machine are the bottleneck.</summary>
    private const double FullShare = 0.9;

    /// <summary>Costs whose counts follow the time or the offered load, whatever is committed.</summary>
    private static readonly CostKey[] OfTheLoad =
        [NodeCost.IdlePerProcess, NodeCost.IdlePerNode, NodeCost.Submission, NodeCost.DriverIdle, NodeCost.DriverPerSubmission];

    /// <summary>Costs that the writers of log, archive and checkpoints pay, unless a loop does.</summary>
    public static readonly CostKey[] OfWriters = [.. NodeCostKey.Where(key => key.Payer == CostPayer.Writer)];

    /// <summary>Whether the live nodes or the simulated ones fell behind.</summary>
    public bool IsOverloaded => Live.CommittedTps > ScaledTpsMin
        && Counted.FallsBehind(Math.Min(Live.CommittedTps, Counted.CommittedTps), Live.Experiment.Workload.PeakRate);

    /// <summary>The CPU time of the load driver. With single requests, cores also idle while driver and node wait for each other.</summary>
    public Observation Driver
    {
        get
        {
            double cores = Live.DriverCores + (Live.Experiment.Workload.Protocol.Polls() ? IdleCores : 0);
            return Cpu("the load driver", AsCommitted(Counted.Driver), cores * Live.Experiment.Duration.Nanoseconds, processes: 1);
        }
    }

    /// <summary>The CPU time that went to no process of the run. A core whose threads wait for the disk looks idle, although a hypervisor
    /// may be doing their reads and writes on it.</summary>
    public Observation Host
    {
        get
        {
            double window = Live.Experiment.Duration.Nanoseconds;
            double cores = Live.OutsideCores + (Live.Experiment.Workload.Protocol.Polls() ? 0 : IdleCores);
            return new Observation(NameOf("the host"), Weighted(AsCommitted(Counted.Hosts)), cores * window, NoiseCoresOutside * window);
        }
    }

    /// <summary>The bytes that the nodes of each role allocated.</summary>
    public IEnumerable<Observation> Allocation => Roles.Select(AllocationOf);

    /// <summary>The CPU time of the nodes of each role: by thread in the window, and in the warm-up.</summary>
    public IEnumerable<Observation> Nodes => Roles.SelectMany(CpuOf);

    private IEnumerable<IGrouping<NodeRole, NodeId>> Roles => Live.Experiment.Deployment.AllNodes.GroupBy(node => node.Role);

    /// <summary>The cores that an overloaded live run left idle, although its simulation fills the machine. They are lost to any run
    /// like it. 0 if something else limits the simulation, such as a disk or a single thread.</summary>
    private double IdleCores
    {
        get
        {
            bool isLiveOverloaded = Counted.FallsBehind(Live.CommittedTps, Live.Experiment.Workload.PeakRate);
            if (!isLiveOverloaded || Counted.Result.Hosts is not [{ CpuUtilisation: >= FullShare } host])
                return 0;
            double nodes = Live.Nodes.Values.Sum(node => (double)node.InWindow.CpuNanoseconds) / Live.Experiment.Duration.Nanoseconds;
            return Math.Max(0, (host.CpuUtilisation * host.Cores) - nodes - Live.DriverCores - Live.OutsideCores);
        }
    }

    /// <summary>The live work divided by the simulated work. Overloaded nodes commit in bursts that last seconds, so what the
    /// validators have applied is the steadier measure. Other nodes may lag in one run and keep up in the other.</summary>
    private double Pace
    {
        get
        {
            NodeId[] validators = [.. Live.Experiment.Deployment.Nodes(NodeRole.Validator)];
            double live = Applied(validators), simulated = Counted.InWindow(validators)[CostKey.ApplyPerTransaction];
            return live > 0 && simulated > 0 ? live / simulated : Live.CommittedTps / Math.Max(1, Counted.CommittedTps);
        }
    }

    private double Applied(IEnumerable<NodeId> nodes) => nodes.Sum(node => Live.Nodes[node].InWindow.Store.Applied);

    private Observation AllocationOf(IGrouping<NodeRole, NodeId> role)
    {
        double bytes = role.Sum(node => (double)Live.Nodes[node].InWindow.Runtime.AllocatedBytes);
        return new Observation(NameOf($"{role.Key}"), AsCommitted(Counted.OffLoops(role)), bytes, (NoiseShare * bytes) + NoiseBytesPerRole);
    }

    private IEnumerable<Observation> CpuOf(IGrouping<NodeRole, NodeId> role)
    {
        int processes = Live.Experiment.Deployment.Containers.Where(c => c.Role == role.Key).Sum(c => c.Processes);
        foreach ((string threads, CostCounts counts, double nanoseconds) in ByThread(role))
            yield return Cpu(threads, AsDoneBy(role, counts), nanoseconds, processes);
        if (IsOverloaded)
            yield break;
        // When a process compiles what depends on how busy the machine is, so this says little about the other costs.
        double early = role.Sum(node => (double)Live.Nodes[node].InWarmup.CpuNanoseconds);
        Observation warmup = Cpu($"{role.Key} warm-up", Counted.InWarmup(role), early, processes);
        yield return warmup with { Error = 2 * warmup.Error };
    }

    /// <summary>The work of a role in the window, divided as far as the system has told the times of its threads. Otherwise a cost of one
    /// thread could stand in for that of another, and the ceilings of both would be wrong.</summary>
    private IEnumerable<(string Threads, CostCounts Counts, double Nanoseconds)> ByThread(IGrouping<NodeRole, NodeId> role)
    {
        double all = role.Sum(node => (double)Live.Nodes[node].InWindow.CpuNanoseconds);
        double loops = role.Sum(node => (double)Live.Nodes[node].InWindow.Runtime.LoopNanoseconds);
        double writers = role.Sum(node => (double)Live.Nodes[node].InWindow.Runtime.WriterNanoseconds);
        if (loops == 0)
        {
            yield return ($"{role.Key} nodes", Counted.InWindow(role), all);
            yield break;
        }
        yield return ($"{role.Key} loops", Counted.OnLoops(role), loops);
        CostCounts others = Counted.OffLoops(role);
        if (writers > 0)
        {
            yield return ($"{role.Key} writers", others.Only(OfWriters.Contains), writers);
            others = others.Only(cost => !OfWriters.Contains(cost));
        }
        yield return ($"other {role.Key} threads", others, all - loops - writers);
    }

    /// <summary>Like <see cref="AsCommitted"/>, but with the totals that the live nodes of a role have reported. A simulation counts a job
    /// when it enters a queue, which under overload can be seconds away from the commit of its transactions.</summary>
    private CostCounts AsDoneBy(IGrouping<NodeRole, NodeId> role, CostCounts counts)
    {
        double applied = Applied(role);
        if (!IsOverloaded || applied == 0)
            return AsCommitted(counts);
        // Every node applies every transaction, but only one business node checks it.
        double checks = role.Key == NodeRole.Business ? applied / role.Count() : applied;
        // Groups wait in the node until a thread is free, and count as fewer checks than they have signatures.
        bool hasGroups = Counted.Experiment.AdmitsInGroups();
        CostCounts all = Counted.InWindow(role);
        return AsCommitted(counts).Changed((cost, count) =>
            cost == CostKey.ApplyPerTransaction ? ShareOf(cost) * applied
            : cost == CostKey.VerifySignature && !hasGroups ? ShareOf(cost) * checks
            : count);

        double ShareOf(CostKey cost) => counts[cost] / Math.Max(1, all[cost]);
    }

    /// <summary>The two runs commit different amounts if one is overloaded or works off a backlog, so the counts are scaled to the live
    /// one. Otherwise costs that are too high would lower the counts, and so rise further.</summary>
    private CostCounts AsCommitted(CostCounts counts)
    {
        double ratio = Live.CommittedTps > ScaledTpsMin ? Pace : 1;
        return counts.Changed((cost, count) => OfTheLoad.Contains(cost) ? count : count * ratio);
    }

    /// <summary>The noise is a share of what the latest costs expect. As a share of the measurement, it would give runs that were fast by
    /// chance more weight, and all costs would come out too low.</summary>
    private Observation Cpu(string part, CostCounts counts, double nanoseconds, int processes)
    {
        CostCounts ofCpu = counts.Only(cost => cost.Unit == NodeCostUnit.Cpu);
        double expected = ofCpu.Price(cost => cost.In(Counted.Experiment.Costs));
        return new Observation(NameOf(part), Weighted(ofCpu), nanoseconds, (NoiseShare * expected) + (NoiseNsPerProcess * processes));
    }

    /// <summary>Work counts for more in a run whose machine was slower, so that all runs lead to the costs at one speed.</summary>
    private CostCounts Weighted(CostCounts counts) => counts.Changed((cost, count) => count / Live.Speed.FactorOf(cost));

    private string NameOf(string part) => $"{part.ToLowerInvariant()} of `{Live.Experiment.Name}`";
}
