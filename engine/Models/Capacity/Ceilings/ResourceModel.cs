namespace Aurigraph.Capacity.Ceilings;

/// <summary>A resource on the ladder of ceilings: the share of it that a demand uses, and the texts that describe it.</summary>
internal sealed record ResourceModel
{
    /// <summary>Name of the resource, one of <see cref="Resources.All"/>.</summary>
    public required string Resource { get; init; }

    /// <summary>Name of the law that it follows.</summary>
    public required string Law { get; init; }

    /// <summary>Scenario keys that raise the ceiling.</summary>
    public required IReadOnlyList<string> Keys { get; init; }

    /// <summary>See <see cref="Ceiling.BoundsCommits"/>.</summary>
    public bool BoundsCommits { get; init; } = true;

    /// <summary>Share of the resource that a demand uses; 1 means all of it. Rises with the rate.</summary>
    public required Func<Demand, double> Use { get; init; }

    /// <summary>The share that a plan must provide, if the resource refuses transactions before it is saturated; otherwise null.</summary>
    public Func<Demand, double>? UseWithoutRefusals { get; init; }

    /// <summary>The container, host or role where the resource is scarcest.</summary>
    public required Func<Demand, string> Where { get; init; }

    /// <summary>The calculation with its numbers, for the demand at the ceiling.</summary>
    public required Func<Demand, string> Formula { get; init; }
}
