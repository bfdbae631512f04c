using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>What a metric describes.</summary>
public enum MetricScope
{
    /// <summary>The whole run.</summary>
    Run,

    /// <summary>Each node. Thresholds need an aggregate.</summary>
    Node,

    /// <summary>Each container. Thresholds need an aggregate.</summary>
    Container,

    /// <summary>Each host. Thresholds need an aggregate and cannot select a role.</summary>
    Host,

    /// <summary>Each scenario of a capacity study.</summary>
    Study,
}

/// <summary>How the figures of nodes, containers or hosts are combined.</summary>
public enum MetricAggregate
{
    /// <summary>The smallest.</summary>
    Min,

    /// <summary>The arithmetic mean.</summary>
    Mean,

    /// <summary>The largest.</summary>
    Max,

    /// <summary>The sum.</summary>
    Sum,
}

/// <summary>A figure of the summary that thresholds can refer to.</summary>
/// <param name="Path">The path in summary.json, for example <c>finality.p95</c>. For nodes, containers and hosts, the path within one of
/// them.</param>
/// <param name="Unit">Its unit.</param>
/// <param name="Scope">What it describes.</param>
public sealed record Metric(string Path, MetricUnit Unit, MetricScope Scope)
{
    /// <summary>The last part of the path.</summary>
    public string Name => Path[(Path.LastIndexOf('.') + 1)..];
}

/// <summary>A metric as a threshold refers to it.</summary>
/// <param name="Metric">The metric.</param>
/// <param name="Aggregate">The aggregate over nodes, containers or hosts; null for the run.</param>
/// <param name="Role">The role of the nodes or containers to include; null for all.</param>
public sealed record MetricReference(Metric Metric, MetricAggregate? Aggregate, NodeRole? Role);
