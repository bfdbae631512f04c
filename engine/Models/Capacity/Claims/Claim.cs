using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims;

/// <summary>A figure that a document states, and how to check it. Claims are never inputs of an experiment.</summary>
public sealed record Claim
{
    /// <summary>Value of <see cref="About"/> for a claim about every scenario.</summary>
    public const string AnyScenario = "any";

    /// <summary>Lower-case letters, digits and hyphens; unique within its set.</summary>
    public required string Id { get; init; }

    /// <summary>The claim in one line.</summary>
    public required string Text { get; init; }

    /// <summary>The scenario or deployment that the claim is about, or <see cref="AnyScenario"/>.</summary>
    public required string About { get; init; }

    /// <summary>Names of the scenarios or deployments that the claim is checked against: <see cref="About"/> and its variants.</summary>
    public required IReadOnlyList<string> Scenarios { get; init; }

    /// <summary>How the claim can be checked.</summary>
    public required ClaimKind Kind { get; init; }

    /// <summary>The metric that the claim is about; null for <see cref="ClaimKind.Record"/>.</summary>
    public ClaimMetric? Metric { get; init; }

    /// <summary>The claimed figure in <see cref="Unit"/>: per second, milliseconds, bytes, or a fraction of 1. For a ratio it is the
    /// relative change, 0.29 for +29 %. Null for <see cref="ClaimKind.Record"/>.</summary>
    public double? Claimed { get; init; }

    /// <summary>Unit of <see cref="Claimed"/>.</summary>
    public MetricUnit Unit { get; init; }

    /// <summary>How the projection must compare with <see cref="Claimed"/> for the claim to be met.</summary>
    public ClaimComparison Comparison { get; init; }

    /// <summary>Names of the documents that state the claim.</summary>
    public required IReadOnlyList<string> Sources { get; init; }

    /// <summary>For a ratio: the scenario or deployment that the change is relative to. Otherwise null.</summary>
    public string? Over { get; init; }

    /// <summary>Premise of the claim: the largest number of transactions in flight. Null when not stated.</summary>
    public int? InFlight { get; init; }

    /// <summary>Premise of the claim: how long a transaction is in flight. Null when not stated.</summary>
    public Duration? Latency { get; init; }

    /// <summary>Premise of the claim: the rate at which the figure applies. Null when not stated.</summary>
    public Rate? Rate { get; init; }

    /// <summary>Further information for readers. For <see cref="ClaimKind.Record"/>: why the claim cannot be checked. Null when there is
    /// none.</summary>
    public string? Note { get; init; }
}
