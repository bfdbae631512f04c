using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Simulation;
using Aurigraph.Simulation.Threads;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Calibration.Fitting;

/// <summary>A simulation at one steady load that counts the work of its nodes. A projection counts in the same way, so what the counts
/// get wrong ends up in the costs and not in the projection.</summary>
internal sealed class CountedRun
{
    /// <summary>In a window with fewer transactions, chance hides an overload or feigns one.</summary>
    private const double TransactionsMin = 200;

    private readonly CountedWork _atStart;
    private readonly CountedWork _atEnd;

    /// <summary>Simulates an experiment.</summary>
    /// <param name="experiment">The experiment, with the best costs so far. How often nodes wake and sync depends on them.</param>
    /// <param name="cancellation">Cancels the simulation.</param>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public CountedRun(ExperimentDefinition experiment, CancellationToken cancellation)
    {
        Experiment = experiment with { SafetyChecks = false };
        (Result, _atStart, _atEnd) =
            SimulationRun.Count(Experiment, new RunIdentity(ThisMachine.Version, ThisMachine.Environment), cancellation);
    }

    /// <summary>What was simulated.</summary>
    public ExperimentDefinition Experiment { get; }

    /// <summary>Its result.</summary>
    public RunResult Result { get; }

    /// <summary>Transactions per second that became final in the window.</summary>
    public double CommittedTps => Result.Throughput.CommittedTps;

    /// <summary>Whether the simulated nodes fell behind.</summary>
    public bool IsOverloaded => FallsBehind(CommittedTps, Result.Throughput.OfferedTps);

    /// <summary>The node that led last; null if none did.</summary>
    public NodeId? Leader => Result.Leaders.Count > 0 ? Result.Leaders[^1].Leader : null;

    /// <summary>The work of the load driver in the window. The driver must share a host with the nodes.</summary>
    public CostCounts Driver => Typed(_atEnd.Driver!.Since(_atStart.Driver!).Elsewhere);

    /// <summary>The work of hosts outside their containers in the window.</summary>
    public CostCounts Hosts => OnAllThreads(_atEnd.Hosts.Zip(_atStart.Hosts, (end, start) => end.Since(start)));

    /// <summary>Whether nodes, real or simulated, fell behind in the window of this experiment. Rates are per second.</summary>
    public bool FallsBehind(double committedTps, double offeredTps)
    {
        double seconds = Experiment.Duration.Seconds;
        // What waits in an open batch at the end of the window is not late.
        double dueShare = 1 - (Experiment.Batching.MaxDelay.Seconds / seconds);
        return offeredTps * seconds > TransactionsMin && committedTps < LoadShares.CarriedBriefly * dueShare * offeredTps;
    }

    /// <summary>The work of some nodes before the window.</summary>
    public CostCounts InWarmup(IEnumerable<NodeId> nodes) => OnAllThreads(nodes.Select(node => _atStart.Nodes[node]));

    /// <summary>The work of some nodes in the window.</summary>
    public CostCounts InWindow(IEnumerable<NodeId> nodes) => OnAllThreads(nodes.Select(WindowOf));

    /// <summary>The part of <see cref="InWindow"/> that their event loops did.</summary>
    public CostCounts OnLoops(IEnumerable<NodeId> nodes) => CostCounts.Sum(nodes.Select(node => Typed(WindowOf(node).OnLoop)));

    /// <summary>The rest of <see cref="InWindow"/>: what their other threads did, and what they allocated.</summary>
    public CostCounts OffLoops(IEnumerable<NodeId> nodes) => CostCounts.Sum(nodes.Select(node => Typed(WindowOf(node).Elsewhere)));

    private WorkCounts WindowOf(NodeId node) => _atEnd.Nodes[node].Since(_atStart.Nodes[node]);

    private static CostCounts OnAllThreads(IEnumerable<WorkCounts> nodes) =>
        Typed(nodes.SelectMany(work => work.OnLoop.Concat(work.Elsewhere)));

    private static CostCounts Typed(IEnumerable<KeyValuePair<string, double>> counts) =>
        new(counts.Select(count => (CostKey.Named(count.Key), count.Value)));
}
