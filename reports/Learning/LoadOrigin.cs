namespace Aurigraph.Reports.Learning;

/// <summary>How the load of a running network was read from its metrics.</summary>
/// <param name="Counter">The query and how its nodes were combined, to follow "It is".</param>
/// <param name="Doubt">Sentences on another way to read it, with the key that settles it; null if there is none.</param>
public sealed record LoadOrigin(string Counter, string? Doubt);
