using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Simulation;
using Aurigraph.Simulation.Threads;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>A live run beside its simulation. The simulation counts the work, and the live run says what it took. A projection counts in
/// the same way, so what the counts get wrong ends up in the costs and not in the projection.
/// <para>Nodes of a role are added up, because the two runs have different leaders.</para></summary>
internal sealed class CountedRun
{
    /// <summary>Guess: standard deviation of the CPU time of equal runs, as a share and in nanoseconds for each process.</summary>
    private static readonly (double Share, double Least) Noise = (0.1, 15e6);

    /// <summary>Counts that follow the time or the offered load, whatever is committed.</summary>
    private static readonly HashSet<string> OfTheLoad =
        [.. new[] { NodeCost.IdlePerProcess, NodeCost.IdlePerNode, NodeCost.Submission }.Select(c => NodeCostKey.NameOf(c))];

    private readonly ReferenceRun _live;
    private readonly RunResult _simulated;
    private readonly CountedWork _atStart;
    private readonly CountedWork _atEnd;

    // Overloaded, the two runs commit different amounts, so the counts are scaled by this. Otherwise costs that are too high would lower
    // the counts, and so rise further.
    private readonly double _carried;

    /// <summary>Simulates a run.</summary>
    /// <param name="live">The live run.</param>
    /// <param name="costs">The best costs so far. How often nodes wake and sync depends on them.</param>
    /// <param name="cancellation">Cancels the simulation.</param>
    public CountedRun(ReferenceRun live, CostTable costs, CancellationToken cancellation)
    {
        _live = live;
        ExperimentDefinition experiment = live.Experiment with { Costs = costs, SafetyChecks = false };
        (_simulated, _atStart, _atEnd) =
            SimulationRun.Count(experiment, new RunIdentity(ThisMachine.Version, ThisMachine.Environment), cancellation);
        IsOverloaded = live.CommittedTps > 100
            && Math.Min(live.CommittedTps, _simulated.Throughput.CommittedTps) < 0.9 * experiment.Workload.PeakRate;
        _carried = IsOverloaded ? live.CommittedTps / Math.Max(1, _simulated.Throughput.CommittedTps) : 1;
    }

    /// <summary>Whether the live nodes or the simulated ones fell behind.</summary>
    public bool IsOverloaded { get; }

    /// <summary>The logarithm of the simulated over the measured median finality.</summary>
    public double FinalityError => Math.Log(_simulated.Finality.P50.GetValueOrDefault(_live.FinalityMs) / _live.FinalityMs);

    /// <summary>The CPU time of the load driver.</summary>
    public Observation Driver
    {
        get
        {
            WorkCounts work = _atEnd.Driver!.Since(_atStart.Driver!);
            return Cpu("the load driver", work.Elsewhere, _live.DriverCores * _live.Experiment.Duration.Nanoseconds, 1);
        }
    }

    /// <summary>The bytes that the nodes of each role allocated.</summary>
    public IEnumerable<Observation> Allocation => Roles.Select(role =>
    {
        double bytes = role.Sum(n => (double)_live.Nodes[n].InWindow.Runtime.AllocatedBytes);
        return new Observation(NameOf($"{role.Key}"), Sum(role.Select(n => InWindow(n).Elsewhere)), bytes, (Noise.Share * bytes) + 4e6);
    });

    /// <summary>The CPU time of the nodes of each role: of their loops and of their other threads in the window, and in the
    /// warm-up.</summary>
    public IEnumerable<Observation> Nodes => Roles.SelectMany(Of);

    private IEnumerable<IGrouping<NodeRole, NodeId>> Roles => _live.Experiment.Deployment.AllNodes.GroupBy(n => n.Role);

    private IEnumerable<Observation> Of(IGrouping<NodeRole, NodeId> role)
    {
        int processes = _live.Experiment.Deployment.Containers.Where(c => c.Role == role.Key).Sum(c => c.Processes);
        WorkCounts[] window = [.. role.Select(InWindow)], warmup = [.. role.Select(n => _atStart.Nodes[n])];
        double all = role.Sum(n => (double)_live.Nodes[n].InWindow.CpuNanoseconds);
        double loops = role.Sum(n => (double)_live.Nodes[n].InWindow.Runtime.LoopNanoseconds);
        if (loops > 0)
        {
            yield return Cpu($"{role.Key} loops", Sum(window.Select(w => w.OnLoop)), loops, processes);
            yield return Cpu($"other {role.Key} threads", Sum(window.Select(w => w.Elsewhere)), all - loops, processes);
        }
        else
        {
            yield return Cpu($"{role.Key} nodes", Both(window), all, processes);
        }
        if (IsOverloaded)
            yield break;
        // When a process compiles what depends on how busy the machine is, so this says little about the other costs.
        Observation early =
            Cpu($"{role.Key} warm-up", Both(warmup), role.Sum(n => (double)_live.Nodes[n].InWarmup.CpuNanoseconds), processes);
        yield return early with { Error = 2 * early.Error };
    }

    private WorkCounts InWindow(NodeId node)
    {
        WorkCounts work = _atEnd.Nodes[node].Since(_atStart.Nodes[node]);
        return work with { OnLoop = Scaled(work.OnLoop), Elsewhere = Scaled(work.Elsewhere) };
    }

    private Dictionary<string, double> Scaled(IReadOnlyDictionary<string, double> counts) => counts.ToDictionary(
        c => c.Key, c => OfTheLoad.Contains(c.Key) ? c.Value : c.Value * _carried, StringComparer.Ordinal);

    private Observation Cpu(string part, IReadOnlyDictionary<string, double> counts, double nanoseconds, int processes) =>
        new(NameOf(part), counts, nanoseconds, (Noise.Share * nanoseconds) + (Noise.Least * processes));

    private string NameOf(string part) => $"{part.ToLowerInvariant()} of `{_live.Experiment.Name}`";

    private static Dictionary<string, double> Both(WorkCounts[] work) => Sum(work.SelectMany(w => new[] { w.OnLoop, w.Elsewhere }));

    private static Dictionary<string, double> Sum(IEnumerable<IReadOnlyDictionary<string, double>> counts) => counts.SelectMany(c => c)
        .GroupBy(c => c.Key, StringComparer.Ordinal).ToDictionary(g => g.Key, g => g.Sum(c => c.Value), StringComparer.Ordinal);
}
