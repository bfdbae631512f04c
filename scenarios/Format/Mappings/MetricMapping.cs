using Aurigraph.Units;

namespace Aurigraph.Scenarios.Mappings;

/// <summary>Which queries of Prometheus give the figures of a running network.</summary>
public sealed record MetricMapping
{
    /// <summary>Its name in the catalog, or the name of its file without extension.</summary>
    public required string Name { get; init; }

    /// <summary>Name of the software; null if it is this project's node.</summary>
    public required string? Software { get; init; }

    /// <summary>Overrides <c>path=value</c> with which a scenario describes how that software works.</summary>
    public required IReadOnlyList<string> DescribedBy { get; init; }

    /// <summary>How long after its start a process works as it will go on working.</summary>
    public required Duration Settle { get; init; }

    /// <summary>A plain selector of series that every node has, and nothing else.</summary>
    public required string Nodes { get; init; }

    /// <summary>The label whose value names a node wherever it runs; null to find that out from the series.</summary>
    public string? NodeLabel { get; init; }

    /// <summary>The queries. Those of transactions and CPU time are always there.</summary>
    public required IReadOnlyDictionary<MappedFigure, MappedQuery> Queries { get; init; }
}

/// <summary>The query for one figure.</summary>
/// <param name="Key">Its key in the mapping.</param>
/// <param name="Place">File, line and column, for messages.</param>
/// <param name="Query">PromQL that gives series for each node. <c>$step</c> stands for the length of a step.</param>
/// <param name="Unit">The unit as the mapping states it.</param>
/// <param name="Factor">Turns a value into seconds, bytes, cores or a count.</param>
public sealed record MappedQuery(string Key, string Place, string Query, string Unit, double Factor)
{
    /// <summary>The unit of a gauge that gives CPU time per second.</summary>
    public const string Cores = "cores";

    /// <summary>For a mean time: the counter of the events whose times <see cref="Query"/> adds up. Otherwise null.</summary>
    public string? Count { get; init; }

    /// <summary>How the counters of the nodes give that of the network.</summary>
    public NodeCombination Combine { get; init; }

    /// <summary>Whether the mapping states <see cref="Combine"/>. If not, equal counters can be read in two ways.</summary>
    public bool IsCombineStated { get; init; }

    /// <summary>Whether each node reports the value of its whole container, and not that of its process.</summary>
    public bool IsPerContainer { get; init; }

    /// <summary>For finality: whether the timer starts only when the node has read and admitted the transaction.</summary>
    public bool IsFromAdmission { get; init; }
}

/// <summary>How the counters of the nodes give that of the network.</summary>
public enum NodeCombination
{
    /// <summary>Each event is counted by one node.</summary>
    Sum,

    /// <summary>Each event is counted by every node that has the counter. The median ignores a node that lags or catches up.</summary>
    Median,

    /// <summary>Only the counter of the leader counts.</summary>
    Leader,
}

/// <summary>What a mapping can give a query for.</summary>
public enum MappedFigure
{
    /// <summary>Counter of final transactions.</summary>
    Transactions,

    /// <summary>Counter of final batches.</summary>
    Batches,

    /// <summary>Counter of the bytes of transactions that clients sent.</summary>
    TransactionBytes,

    /// <summary>Counter of bytes sent to other nodes.</summary>
    SentBytes,

    /// <summary>Counter of messages sent to other nodes.</summary>
    Messages,

    /// <summary>Counter of CPU time, or gauge of cores.</summary>
    Cpu,

    /// <summary>Gauge of memory.</summary>
    Memory,

    /// <summary>Counter of the times until transactions were final.</summary>
    Finality,

    /// <summary>Counter of the times of durable writes.</summary>
    Sync,

    /// <summary>Counter of the times of round trips between nodes.</summary>
    RoundTrip,

    /// <summary>Gauge that is 1 on the leader, else 0.</summary>
    Leader,

    /// <summary>Counter that grows with every new leader.</summary>
    Elections,

    /// <summary>Gauge of when the process started, since 1970.</summary>
    Started,
}
