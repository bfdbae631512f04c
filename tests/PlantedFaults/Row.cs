namespace Aurigraph.PlantedFaults.Tests;

/// <summary>A row of the table of planted faults.</summary>
/// <param name="Property">The safety property that finds the fault.</param>
/// <param name="Seed">A seed of the fault's own trial that shows it; null if only <c>fuzz</c> looks for it.</param>
/// <param name="Fuzz">Whether <c>fuzz</c> finds the fault, as "yes" or "no"; empty if it was not tried.</param>
internal sealed record Row(string Property, ulong? Seed, string Fuzz);
