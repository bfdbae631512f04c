using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Simulation;
using Aurigraph.Simulation.Threads;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>A short simulation of a network at one steady load. It counts the work, so that what the counts get wrong ends up in the costs
/// and not in projections.</summary>
/// <param name="Offered">The load, in transactions per second.</param>
/// <param name="Tps">What became final per second.</param>
/// <param name="Batches">Batches per second.</param>
/// <param name="FinalityMs">Mean finality at the admitting nodes; null without transactions.</param>
/// <param name="Work">For each kind of container, how often one of them pays each cost per second.</param>
internal sealed record LevelRun(
    double Offered, double Tps, double Batches, double? FinalityMs, IReadOnlyDictionary<string, Dictionary<string, double>> Work)
{
    /// <summary>About this many messages are measured, so that large networks take no longer than small ones.</summary>
    private const double Messages = 120_000;

    /// <summary>The part of <see cref="FinalityMs"/> until a transaction is admitted.</summary>
    public double AdmissionMs { get; private init; }

    /// <summary>Messages per second that the nodes sent to each other.</summary>
    public double SentMessages { get; private init; }

    /// <summary>Bytes per second that the nodes sent to each other.</summary>
    public double SentBytes { get; private init; }

    /// <summary>Groups of batches per second that the leader made durable together; null if batches close by age.</summary>
    public double? Rounds { get; private init; }

    /// <summary>Whether the nodes fell behind.</summary>
    public bool IsOverloaded { get; private init; }

    /// <summary>Simulates a load.</summary>
    /// <param name="network">The network with its costs.</param>
    /// <param name="kinds">The kinds of its containers.</param>
    /// <param name="rate">Transactions per second; not negative.</param>
    /// <param name="size">Size of a transaction.</param>
    /// <param name="cancellation">Cancels the simulation.</param>
    public static LevelRun Of(ExperimentDefinition network, ContainerKinds kinds, double rate, ByteCount size,
        CancellationToken cancellation)
    {
        ExperimentDefinition experiment = Steady(network, rate, size);
        (RunResult result, CountedWork start, CountedWork end) =
            SimulationRun.Count(experiment, new RunIdentity(ThisMachine.Version, ThisMachine.Environment), cancellation);
        double seconds = experiment.Duration.Seconds;
        NodeId? leader = result.Leaders.Count > 0 ? result.Leaders[^1].Leader : null;
        var work = experiment.Deployment.Containers.Index()
            .GroupBy(c =>
                kinds.Of(c.Index, leader is { } id ? c.Item.Nodes.Contains(id) : c.Item.Nodes.Contains(network.FirstMembers.First())))
            .ToDictionary(kind => kind.Key, kind => kind.SelectMany(c => c.Item.Nodes).Select(n => end.Nodes[n].Since(start.Nodes[n]))
                .SelectMany(counts => counts.OnLoop.Concat(counts.Elsewhere)).GroupBy(count => count.Key)
                .ToDictionary(cost => cost.Key, cost => cost.Sum(count => count.Value) / seconds / kind.Count()));
        double Paid(NodeId node, string cost) => end.Nodes[node].Since(start.Nodes[node]) is var counts
            ? counts.OnLoop.GetValueOrDefault(cost) + counts.Elsewhere.GetValueOrDefault(cost) : 0;
        Throughput carried = result.Throughput;
        return new LevelRun(rate, carried.CommittedTps, result.Batches.Count / seconds, result.Finality.Mean, work)
        {
            AdmissionMs = result.Phases.Admission.Mean ?? 0,
            // Both ends count a message and its bytes, and the admitting node the bytes of a transaction.
            SentMessages = end.Nodes.Keys.Sum(node => Paid(node, "messageConstant")) / seconds / 2,
            SentBytes = ((end.Nodes.Keys.Sum(node => Paid(node, "messagePerByte")) / seconds) - (carried.OfferedTps * size.Bytes)) / 2,
            Rounds = network.Batching.Policy == BatchingPolicy.Waiting && leader is { } leading
                ? Math.Min(result.Batches.Count, Paid(leading, "syncCpu")) / seconds : null,
            IsOverloaded = carried.OfferedTps * seconds > 200 && carried.CommittedTps < 0.85 * carried.OfferedTps,
        };
    }

    /// <summary>The network in service: warm, without faults, and with a load that begins after the first election.</summary>
    private static ExperimentDefinition Steady(ExperimentDefinition network, double rate, ByteCount size)
    {
        Deployment deployment = network.Deployment;
        (double slowdown, double delay) = (network.Live.Slowdown, network.Batching.MaxDelay.Seconds);
        double batches = network.Batching.Policy == BatchingPolicy.Waiting ? Math.Min(rate, 5_000)
            : Math.Min(rate, deployment.Nodes(network.Workload.SubmitTo).Count() / delay);
        double messages = 2 * ((batches * deployment.AllNodes.Count())
            + (deployment.Nodes(NodeRole.Validator).Count() / network.Consensus.Heartbeat.Seconds));
        double least = Math.Max(0.4 * slowdown, 10 * delay);
        Duration idle = Slices(3 * network.Consensus.ElectionTimeoutMax.Seconds), warmup = idle + Slices(least / 2);
        Duration window = Slices(Math.Max(least, Math.Min(Math.Min(Messages / messages, 500_000 / Math.Max(1, rate)), 30 * slowdown)));
        return network with
        {
            Warmup = warmup,
            Duration = window,
            Drain = Slices(least),
            Faults = [],
            Thresholds = [],
            SafetyChecks = false,
            MustRecover = false,
            StartsCold = false,
            Workload = network.Workload with
            {
                TransactionSize = size,
                ClientLatency = Duration.Zero,
                Burst = null,
                Trace = null,
                Closed = null,
                Retry = null,
                Operations = null,
                Stages = [new(Duration.Zero, idle, new Rate(0), new Rate(0)), new(idle, warmup + window, new Rate(rate), new Rate(rate))],
            },
        };
    }

    /// <summary>Work is read every tenth of a second.</summary>
    private static Duration Slices(double seconds) => new((long)Math.Ceiling(seconds * 10) * 100_000_000);
}
