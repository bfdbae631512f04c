using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.NetworkModels;
using Aurigraph.Reports.Summary;
using Aurigraph.Simulation;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Runs.Projection;

/// <summary>Projects a live run by simulating this machine: one host with its cores, memory and disk, loopback as the network, and the
/// costs measured here. The CPU time of the load driver and of background work is reserved.</summary>
public sealed class LiveProjection
{
    /// <summary>Largest share of the cores to reserve. A pilot on a busy machine may suggest more.</summary>
    private const double ReservedMax = 0.7;

    /// <summary>Smallest part of a container's quota that remains after background work: a share of the quota, and a number of
    /// cores.</summary>
    private static readonly (double Share, double Cores) QuotaMin = (0.05, 0.001);

    /// <summary>Name of the host, the same as in live runs.</summary>
    private const string MachineName = "this machine";

    private static readonly string[] Metrics =
    [
        "throughput.committedTps", "finality.p50", "finality.p95", "finality.p99", "node.cpuUtilisation.mean", "node.memoryPeak.mean",
        "storage.cacheHitRatio", "storage.readsPerTransaction",
    ];

    private readonly ExperimentDefinition _machine;
    private readonly ExperimentDefinition _experiment;
    private readonly double _backgroundPerNode;
    private readonly IReadOnlyList<string> _guesses;

    /// <summary>Creates the model of this machine.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="costs">Costs of operations on this machine.</param>
    /// <param name="fit">Parameters found by a pilot run.</param>
    public LiveProjection(ExperimentDefinition experiment, CostTable costs, PilotFit fit)
    {
        _machine = OnThisMachine(experiment, costs, fit);
        (_experiment, _backgroundPerNode) = (experiment, fit.BackgroundCores / experiment.Deployment.AllNodes.Count());
        _guesses = ProjectionGuesses.Of(costs, fit, _machine.Costs);
    }

    /// <summary>Places the scenario on a host that models this machine.</summary>
    public static ExperimentDefinition OnThisMachine(ExperimentDefinition experiment, CostTable costs, PilotFit fit)
    {
        var memory = new ByteCount(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);
        double background = fit.BackgroundCores / experiment.Deployment.AllNodes.Count();
        var host = new Host { Id = MachineName, Cores = Environment.ProcessorCount, Memory = memory };
        return experiment with
        {
            Costs = costs with
            {
                Node = costs.Node.With(NodeCost.WakeUp, fit.WakeUpNs),
                MessagePerByteNs = costs.MessagePerByteNs * fit.WorkFactor,
                HashPerByteNs = costs.HashPerByteNs * fit.WorkFactor,
                BatchPerTransactionNs = costs.BatchPerTransactionNs * fit.WorkFactor,
                ApplyPerTransactionNs = costs.ApplyPerTransactionNs * fit.WorkFactor,
            },
            Network = experiment.Network with
            {
                Nic = Bandwidth.Unlimited,
                Default = experiment.Network.Default with { Latency = fit.Latency, Loss = 0 },
                Local = new LocalLink(fit.Latency, fit.Bandwidth),
                Links = [],
            },
            Deployment = experiment.Deployment with
            {
                Hosts = [host],
                Containers = [.. experiment.Deployment.Containers.Select(c => c with { Host = host.Id, CpuLimit = CpuLimit.Quota,
                    CoreShare = Remaining(QuotaOf(c, experiment), background * c.Nodes.Count) / c.Cores })],
                Infrastructure = [new Reservation("driver and background of processes", host.Id,
                    Math.Min(fit.BackgroundCores + fit.DriverCores, host.Cores * ReservedMax), new ByteCount(0))],
            },
        };
    }

    /// <summary>Simulates the scenario on this model.</summary>
    public RunResult Simulate(CancellationToken cancellation) => Run(_machine, cancellation);

    /// <summary>Adds the projection to the measured result.</summary>
    /// <param name="measured">Result of the live run.</param>
    /// <param name="cancellation">Cancels the simulations.</param>
    /// <returns>The measured result with its projection.</returns>
    public RunResult AddTo(RunResult measured, CancellationToken cancellation)
    {
        ExperimentDefinition[] machines = [_machine, Scaled(-1), Scaled(1)];
        RunResult[] simulated = [.. machines.AsParallel().AsOrdered().Select(m => Run(m, cancellation))];
        JsonObject[] projected = [.. simulated.Select(Document)];
        JsonObject live = SummaryDocument.Build(measured);
        return measured with
        {
            Projection = [.. Metrics.Select(metric =>
            {
                double?[] values = [.. projected.Select(d => Value(d, metric))];
                return new ProjectedFigure(metric, values[0], values.Min(), values.Max(), Value(live, metric));
            })],
            ProjectedBottleneck = Named(simulated[0].Bottleneck),
            ProjectionGuesses = _guesses,
        };
    }

    private static double QuotaOf(Container container, ExperimentDefinition experiment) =>
        experiment.Live.CoresOf(container, Environment.ProcessorCount);

    private static double Remaining(double quota, double background) =>
        Math.Max(quota - background, Math.Max(quota * QuotaMin.Share, QuotaMin.Cores));

    /// <summary>The summary of a simulation, plus the CPU time of background work, which is not simulated.</summary>
    private JsonObject Document(RunResult simulated)
    {
        JsonObject summary = SummaryDocument.Build(simulated);
        foreach ((NodeFigures figures, JsonNode? node) in simulated.Nodes.Zip(summary["nodes"]!.AsArray()))
        {
            double quota = QuotaOf(_experiment.Deployment.ContainerOf(figures.Id), _experiment);
            node!["cpuUtilisation"] = ((figures.CpuUtilisation * _machine.Deployment.ContainerOf(figures.Id).CoreQuota)
                + _backgroundPerNode) / quota;
        }
        return summary;
    }

    private static Bottleneck Named(Bottleneck found) => found.Where == $"host {MachineName}" ? found with { Where = MachineName } : found;

    /// <summary>Raises or lowers all costs by their uncertainty.</summary>
    private ExperimentDefinition Scaled(int side)
    {
        CostTable costs = _machine.Costs;
        foreach ((string key, double uncertainty) in costs.Uncertainties)
            costs = costs.Scaled(key, 1 + (side * uncertainty));
        return _machine with { Costs = costs };
    }

    private static RunResult Run(ExperimentDefinition experiment, CancellationToken cancellation) =>
        SimulationRun.Execute(experiment with { SafetyChecks = false }, new RunIdentity(ThisMachine.Version, ThisMachine.Environment),
            cancellation: cancellation).Result;

    private static double? Value(JsonObject summary, string metric)
    {
        if (metric.StartsWith("node.", StringComparison.Ordinal))
        {
            string name = metric.Split('.')[1];
            return summary["nodes"]!.AsArray().Select(n => Number(n![name])).Average();
        }
        JsonNode? value = summary;
        foreach (string part in metric.Split('.'))
            value = value?[part];
        return Number(value);
    }

    /// <summary>Reads a JSON number, whole or not.</summary>
    private static double? Number(JsonNode? value) =>
        value is null ? null : double.Parse(value.ToJsonString(), CultureInfo.InvariantCulture);
}
