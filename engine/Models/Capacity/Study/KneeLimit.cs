using Aurigraph.Capacity.Ceilings;

namespace Aurigraph.Capacity.Study;

/// <summary>What limits a scenario at its knee.</summary>
/// <param name="Kind">The kind of limit.</param>
/// <param name="Resources">The bottleneck, largest gain first. Several resources limit the knee together. Empty unless the kind is
/// <see cref="LimitKind.Resource"/>.</param>
/// <param name="EndedBy">What failed at the lowest rate that is not sustained, with its numbers.</param>
public sealed record KneeLimit(LimitKind Kind, IReadOnlyList<LimitingResource> Resources, string EndedBy);

/// <summary>The kind of limit at a knee.</summary>
public enum LimitKind
{
    /// <summary>More of one resource, or of several together, moves the knee.</summary>
    Resource,

    /// <summary>A condition of the service level. No additional resource helps enough.</summary>
    ServiceLevel,

    /// <summary>No resource with a ceiling near the knee moves it. The bottleneck has no closed form.</summary>
    Unproven,
}

/// <summary>A resource that limits the knee.</summary>
/// <param name="Resource">Name as in the ceilings.</param>
/// <param name="Where">The container, host or role where it is scarcest.</param>
/// <param name="CeilingTps">The closed-form ceiling of this resource, as a cross-check of the simulated knee.</param>
/// <param name="Share">Share of the resource in use at the knee, according to its ceiling; 0 to 1.</param>
public sealed record LimitingResource(string Resource, string Where, double CeilingTps, double Share)
{
    /// <summary>Relates a ceiling to a knee.</summary>
    public static LimitingResource Of(Ceiling ceiling, double knee) =>
        new(ceiling.Resource, ceiling.Where, ceiling.Tps, Math.Min(1, knee / ceiling.Tps));
}
