using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims;

/// <summary>All metrics that a claim can be about. Metrics of a run come from the run at 70 % of the knee.</summary>
public static class ClaimMetrics
{
    private static readonly (string Name, NodeRole Role)[] Roles =
        [("validator", NodeRole.Validator), ("business", NodeRole.Business), ("slim", NodeRole.Slim)];

    /// <summary>All metrics, in the order of the documentation.</summary>
    public static IReadOnlyList<ClaimMetric> All { get; } = [.. OfKnee(), .. OfRun(), .. OfDeployment(), .. OfRoles(), .. OfSettings()];

    /// <summary>Returns the metric with this name; null when there is none.</summary>
    public static ClaimMetric? Find(string name) => All.FirstOrDefault(m => m.Name == name);

    private static IEnumerable<ClaimMetric> OfKnee()
    {
        yield return Knee("throughput", "the highest sustained rate", s => 1);
        yield return Knee("throughput.perValidator", "that rate divided by the number of validators, as if they shared the work", s =>
            s.Experiment.Deployment.Nodes(NodeRole.Validator).Count());
    }

    private static IEnumerable<ClaimMetric> OfRun()
    {
        yield return Run("finality.mean", "mean finality", r => r.Finality.Mean);
        yield return Run("finality.p50", "median finality", r => r.Finality.P50);
        yield return Run("finality.p95", "finality, 95th percentile", r => r.Finality.P95);
        yield return Run("finality.p99", "finality, 99th percentile", r => r.Finality.P99);
        yield return Run("replication.p50", "time from the leader's append to its commit, median", MetricUnit.Milliseconds, r =>
            r.Intervals.ProposeToCommit.P50);
        yield return Run("commitToQuorum.p95", "time from a commit on the leader until a quorum knows it, 95th percentile",
            MetricUnit.Milliseconds, r => r.Consensus.CommitToQuorumMs.P95);
        yield return Run("cpu.mean", "CPU utilisation, mean of all containers", MetricUnit.Ratio,
            r => Mean(r.Containers.Select(c => c.CpuUtilisation)));
        yield return Run("cpu.max", "CPU utilisation, busiest container", MetricUnit.Ratio,
            r => Max(r.Containers.Select(c => c.CpuUtilisation)));
        yield return Run("memory.utilisation.max", "peak memory divided by the limit, fullest container", MetricUnit.Ratio,
            r => Max(r.Containers.Select(c => (double)c.MemoryPeak / c.MemoryLimit)));
        yield return Run("cacheHitRatio", "reads answered from the store's cache", r => r.Storage.CacheHitRatio)
            with { Comparison = ClaimComparison.AtLeast };
        yield return Run("writeAmplification", "bytes written to disk per byte of data", r => r.Storage.WriteAmplification);
        yield return Run("health.passRate", "share of health probes passed", r => r.Health.PassRate)
            with { Comparison = ClaimComparison.AtLeast };
        yield return Run("health.restarts", "restarts of nodes", r => r.Health.Restarts) with { Noun = "restarts" };
        yield return Run("elections.perHour", "leaders elected per hour, with the 95 % interval of the window", MetricUnit.Count,
            s => new ClaimFigure(s.At70!.Consensus.ElectionsPerHour.Estimate, s.At70.Consensus.ElectionsPerHour.Low,
                s.At70.Consensus.ElectionsPerHour.High)) with { Noun = "per hour" };
        yield return Run("disk.perContainer", "written to disk, mean of all containers", MetricUnit.BytesPerSecond, s =>
            new ClaimFigure(s.At70!.Storage.WrittenBytesPerSecond / s.Experiment.Deployment.Containers.Count));
        yield return Run("network.cluster", "sent to other containers, sum of all nodes", MetricUnit.BytesPerSecond,
            s => Egress(s, n => n.Sum()));
        yield return Run("network.node", "sent to other containers, mean of all nodes", MetricUnit.BytesPerSecond,
            s => Egress(s, n => n.Average()));
        yield return Run("network.busiestNode", "sent to other containers, busiest node", MetricUnit.BytesPerSecond,
            s => Egress(s, n => n.Max()));
    }

    private static IEnumerable<ClaimMetric> OfDeployment()
    {
        yield return Settings("nodes", "nodes", MetricUnit.Count, "nodes", s => DeploymentSums.Nodes(s.Experiment.Deployment));
        yield return Settings("containers", "containers with nodes", MetricUnit.Count, "containers", s =>
            DeploymentSums.Containers(s.Experiment.Deployment));
        yield return Settings("cores", "core limits of all containers", MetricUnit.Count, "cores", s =>
            DeploymentSums.Cores(s.Experiment.Deployment));
        yield return Settings("memory", "memory limits of all containers", MetricUnit.Bytes, "", s =>
            DeploymentSums.Memory(s.Experiment.Deployment));
        yield return Settings("memory.node", "memory limits divided by the number of nodes", MetricUnit.Bytes, "", s =>
            DeploymentSums.NodeShare(s.Experiment.Deployment, null));
    }

    private static IEnumerable<ClaimMetric> OfRoles()
    {
        foreach ((string name, NodeRole role) in Roles)
        {
            yield return Settings($"nodes.{name}", $"{name} nodes", MetricUnit.Count, "nodes", s =>
                DeploymentSums.Nodes(s.Experiment.Deployment, role));
            yield return Settings($"cores.container.{name}", $"largest core limit of a {name} container", MetricUnit.Count, "cores",
                s => DeploymentSums.Largest(s.Experiment.Deployment, role, c => c.Cores));
            yield return Settings($"memory.container.{name}", $"largest memory limit of a {name} container", MetricUnit.Bytes, "",
                s => DeploymentSums.Largest(s.Experiment.Deployment, role, c => c.Memory.Bytes));
            yield return Settings($"memory.node.{name}", $"memory limit of a {name} container divided by its nodes", MetricUnit.Bytes, "",
                s => DeploymentSums.NodeShare(s.Experiment.Deployment, role));
            yield return Settings($"memory.fixed.{name}", $"largest memory of a {name} container before the first transaction",
                MetricUnit.Bytes, "", s => DeploymentSums.FixedMemory(s.Experiment.Deployment, role))
                with { Comparison = ClaimComparison.AtMost };
            yield return Run($"memory.peak.{name}", $"largest peak memory of a {name} container", MetricUnit.Bytes, s => Peak(s, role));
        }
    }

    private static IEnumerable<ClaimMetric> OfSettings()
    {
        yield return Settings("failover.longest", "the longest election timeout plus a round trip: a first election can take this long",
            MetricUnit.Milliseconds, "", s => Failover(s.Experiment)) with { Comparison = ClaimComparison.AtMost };
        yield return Settings("detection.shortest", "the shortest election timeout: the loss of a leader is never noticed earlier",
            MetricUnit.Milliseconds, "", s => new ClaimFigure(s.Experiment.Consensus.ElectionTimeoutMin.Milliseconds))
            with { Comparison = ClaimComparison.AtMost };
    }

    private static ClaimFigure Failover(ExperimentDefinition experiment)
    {
        double timeout = experiment.Consensus.ElectionTimeoutMax.Milliseconds;
        double roundTrip = 2 * experiment.Network.Default.Latency.Mean.Milliseconds;
        return new ClaimFigure(timeout + roundTrip,
            Sum: $"{NumberFormat.Milliseconds(timeout)} + {NumberFormat.Milliseconds(roundTrip)} = "
                + $"{NumberFormat.Milliseconds(timeout + roundTrip)}");
    }

    private static ClaimFigure? Egress(ProjectedScenario scenario, Func<IEnumerable<double>, double> of) =>
        scenario.At70!.Nodes.Count == 0 ? null
            : new ClaimFigure(of(scenario.At70.Nodes.Select(n => n.EgressBytes / scenario.Experiment.Duration.Seconds)));

    private static ClaimFigure? Peak(ProjectedScenario scenario, NodeRole role)
    {
        string[] ids = [.. scenario.Experiment.Deployment.Containers.Where(c => c.Role == role).Select(c => c.Id)];
        double? peak = Max(scenario.At70!.Containers.Where(c => ids.Contains(c.Id)).Select(c => (double)c.MemoryPeak));
        return peak is { } bytes ? new ClaimFigure(bytes) : null;
    }

    private static double? Mean(IEnumerable<double> values) => values.Any() ? values.Average() : null;

    private static double? Max(IEnumerable<double> values) => values.Any() ? values.Max() : null;

    private static ClaimMetric Knee(string name, string meaning, Func<ProjectedScenario, double> parts) => new()
    {
        Name = name,
        Meaning = meaning,
        Unit = MetricUnit.Rate,
        Noun = "TPS",
        Basis = ClaimMetricBasis.Knee,
        Comparison = ClaimComparison.AtLeast,
        Of = s => s.KneeMid is { } knee ? new ClaimFigure(knee / parts(s), s.KneeLow / parts(s), s.KneeHigh / parts(s)) : null,
    };

    /// <summary>A metric of thresholds, under the same name.</summary>
    private static ClaimMetric Run(string name, string meaning, Func<RunResult, double?> of) =>
        Run(name, meaning, MetricTable.Find(name)!.Metric.Unit, of);

    private static ClaimMetric Run(string name, string meaning, MetricUnit unit, Func<RunResult, double?> of) =>
        Run(name, meaning, unit, s => of(s.At70!) is { } value ? new ClaimFigure(value) : null);

    private static ClaimMetric Run(string name, string meaning, MetricUnit unit, Func<ProjectedScenario, ClaimFigure?> of) => new()
    {
        Name = name,
        Meaning = meaning,
        Unit = unit,
        Noun = "",
        Basis = ClaimMetricBasis.Run,
        Comparison = ClaimComparison.AtMost,
        Of = s => s.At70 is null ? null : of(s),
    };

    private static ClaimMetric Settings(
        string name, string meaning, MetricUnit unit, string noun, Func<ProjectedScenario, ClaimFigure?> of) => new()
    {
        Name = name,
        Meaning = meaning,
        Unit = unit,
        Noun = noun,
        Basis = ClaimMetricBasis.Settings,
        Comparison = ClaimComparison.Equal,
        Of = of,
    };
}
