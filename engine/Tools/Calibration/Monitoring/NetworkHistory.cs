namespace Aurigraph.Calibration.Monitoring;

/// <summary>What a running network did, step by step, in the terms of its scenario.</summary>
public sealed record NetworkHistory
{
    /// <summary>Name of the mapping that it was read with.</summary>
    public required string Mapping { get; init; }

    /// <summary>Name of the software; null if it is this project's node.</summary>
    public string? Software { get; init; }

    /// <summary>Overrides <c>path=value</c> with which a scenario describes how that software works.</summary>
    public IReadOnlyList<string> DescribedBy { get; init; } = [];

    /// <summary>Whether <see cref="HistoryStep.FinalityMs"/> leaves out the time until a transaction is admitted.</summary>
    public bool IsTimedFromAdmission { get; init; }

    /// <summary>Length of each step; above 0.</summary>
    public required TimeSpan Step { get; init; }

    /// <summary>All steps of the range, oldest first, at equal distances.</summary>
    public required IReadOnlyList<HistoryStep> Steps { get; init; }

    /// <summary>The query that gave <see cref="HistoryStep.Tps"/>, and how its nodes were combined; null if that is unknown.</summary>
    public string? LoadCounter { get; init; }

    /// <summary>Sentences on another way to read the load, with the key that settles it; null if there is none.</summary>
    public string? LoadDoubt { get; init; }

    /// <summary>Sentences on gaps, restarts, warnings of the server, and optional queries without series.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];
}

/// <summary>One step of a <see cref="NetworkHistory"/>. A figure that was not measured is null.</summary>
public sealed record HistoryStep
{
    /// <summary>When it ended.</summary>
    public required DateTimeOffset End { get; init; }

    /// <summary>Whether all nodes were scraped, ran and had settled, under one leader. Then <see cref="Tps"/> and the cores of every
    /// container are known. Only such steps are fitted.</summary>
    public required bool IsSteady { get; init; }

    /// <summary>Transactions per second that became final, each counted once.</summary>
    public double? Tps { get; init; }

    /// <summary>Batches per second that became final.</summary>
    public double? Batches { get; init; }

    /// <summary>Mean bytes of a transaction as clients sent it.</summary>
    public double? TransactionBytes { get; init; }

    /// <summary>Bytes per second that nodes sent to each other.</summary>
    public double? SentBytes { get; init; }

    /// <summary>Messages per second that nodes sent to each other.</summary>
    public double? Messages { get; init; }

    /// <summary>Mean finality at the admitting nodes, in milliseconds.</summary>
    public double? FinalityMs { get; init; }

    /// <summary>Mean time of a durable write on the median node, in milliseconds.</summary>
    public double? SyncMs { get; init; }

    /// <summary>Mean round trip between nodes, in milliseconds.</summary>
    public double? RoundTripMs { get; init; }

    /// <summary>The containers, in the order of the deployment.</summary>
    public required IReadOnlyList<ContainerStep> Containers { get; init; }
}

/// <summary>What all processes of a container used in one step.</summary>
/// <param name="Cores">CPU seconds per second; null if unknown.</param>
/// <param name="MemoryBytes">The most memory; null if unknown.</param>
/// <param name="HasLeader">Whether one of its nodes led.</param>
/// <param name="Uptime">Time since its processes started, at the end of the step; null if unknown.</param>
public readonly record struct ContainerStep(double? Cores, double? MemoryBytes, bool HasLeader, TimeSpan? Uptime);
