using Aurigraph.Capacity.Planning;

namespace Aurigraph.Capacity.Orders;

/// <summary>The one design to order, or the nearest if none qualifies.</summary>
/// <param name="Design">The design, with its bill.</param>
/// <param name="Assurance">Its margin.</param>
/// <param name="Shortfall">Why it does not qualify, as a clause; null if it does.</param>
public sealed record Order(Plan Design, Assurance Assurance, string? Shortfall)
{
    /// <summary>Whether it meets all rules, and a simulation confirms it if one was asked for.</summary>
    public bool Qualifies => Shortfall is null;

    /// <summary>What keeps every design from a larger margin; null if nothing does.</summary>
    public PlanObstacle? Obstacle { get; init; }

    /// <summary>The bills if the user released something that the design keeps.</summary>
    public IReadOnlyList<Alternative> Releases { get; init; } = [];

    /// <summary>The bills for other choices of the user.</summary>
    public IReadOnlyList<Alternative> Choices { get; init; } = [];

    /// <summary>Designs with the same margin for other loads, by rising load; not simulated.</summary>
    public IReadOnlyList<Plan> OtherLoads { get; init; } = [];
}

/// <summary>The calculated bill of a design with the same margin, after one change.</summary>
/// <param name="Change">The change in words.</param>
/// <param name="Option">The option of <c>plan</c> that makes it.</param>
/// <param name="Total">The bill per month; null if no such design was found.</param>
public sealed record Alternative(string Change, string Option, double? Total);
