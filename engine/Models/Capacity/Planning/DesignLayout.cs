namespace Aurigraph.Capacity.Planning;

/// <summary>An entry of the list that a search sizes: the nodes, which of them share machines, and their settings. It has no hardware
/// yet, and does not depend on the rate.</summary>
/// <param name="From">Makes it from the scenario, or from another one with the same deployment.</param>
/// <param name="Profile">For a regular layout, the indexes of its place for accounts and of its timers; otherwise null.</param>
internal sealed record DesignLayout(Change From, (int State, int Pace)? Profile = null);
