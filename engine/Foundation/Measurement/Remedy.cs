namespace Aurigraph.Measurement;

/// <summary>A change that removes or weakens the cause of a bad run. Another limit may then come next.</summary>
/// <param name="Text">The change, in whole sentences.</param>
/// <param name="Overrides">The same change as values of <c>--set</c>; empty if no key of the scenario can express it.</param>
public sealed record Remedy(string Text, IReadOnlyList<string> Overrides);
