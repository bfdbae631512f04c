namespace Aurigraph.History.Explorer.Results;

/// <summary>A result on disk with its key figures.</summary>
/// <param name="Id">The folder of the result, relative to the served folder, with forward slashes.</param>
/// <param name="Kind"><c>run</c>, <c>capacity</c> or <c>sweep</c>.</param>
/// <param name="Scenario">Name of the scenario or sweep, or of all of a capacity study.</param>
/// <param name="Written">When it was written.</param>
/// <param name="Version">Version of the program that wrote it.</param>
/// <param name="Report">Path of its report below <c>/files/</c>; null if there is none.</param>
internal sealed record ListedResult(string Id, string Kind, string Scenario, DateTimeOffset Written, string Version, string? Report)
{
    /// <summary><c>simulation</c> or <c>live</c>.</summary>
    public string? Mode { get; init; }

    /// <summary>The seed of a run.</summary>
    public ulong? Seed { get; init; }

    /// <summary>Whether the run or study was stopped early.</summary>
    public bool Partial { get; init; }

    /// <summary>Path of its scenario below <c>/files/</c>; null if it kept none.</summary>
    public string? ScenarioFile { get; init; }

    /// <summary>What a capacity study found; null for other results, and for a study that finished no scenario.</summary>
    public StudyFinding? Study { get; init; }

    /// <summary>Offered load in the measurement window, transactions per second.</summary>
    public double? OfferedTps { get; init; }

    /// <summary>Committed transactions per second in the measurement window.</summary>
    public double? CommittedTps { get; init; }

    /// <summary>95th percentile of finality, ms; a lower bound if <see cref="IsFinalityAtLeast"/>.</summary>
    public double? FinalityP95 { get; init; }

    /// <summary>Whether so many transactions never became final that the percentile is only a lower bound.</summary>
    public bool IsFinalityAtLeast { get; init; }

    /// <summary>The share of the submitted transactions that became final, from 0 to 1.</summary>
    public double? FinalShare { get; init; }

    /// <summary>The kind of reason why a run did not carry its load, such as <c>no quorum</c>; null if it did.</summary>
    public string? Shortfall { get; init; }

    /// <summary>That reason as a clause; null if there is none.</summary>
    public string? Cause { get; init; }

    /// <summary>Acknowledged transactions that were lost.</summary>
    public long? Lost { get; init; }

    /// <summary>Violated safety properties.</summary>
    public int Violations { get; init; }

    /// <summary>Thresholds that do not hold.</summary>
    public int FailedThresholds { get; init; }
}
