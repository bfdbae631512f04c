namespace Aurigraph.Capacity.Study;

/// <summary>Why one scenario of a study sustains another load than the first.</summary>
/// <param name="Reference">Name of the first scenario.</param>
/// <param name="Scenario">Name of the other.</param>
/// <param name="Changes">The differences with the largest effects, the largest first; at least one.</param>
public sealed record ScenarioContrast(string Reference, string Scenario, IReadOnlyList<ChangeEffect> Changes)
{
    /// <summary>Whether the effects were simulated. Otherwise they are those on the lowest ceiling.</summary>
    public bool IsSimulated { get; init; }
}
