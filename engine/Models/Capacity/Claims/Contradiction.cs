namespace Aurigraph.Capacity.Claims;

/// <summary>Two figures of the sources that contradict each other.</summary>
/// <param name="Number">Number in the register, from 1.</param>
/// <param name="First">One figure.</param>
/// <param name="Second">The other figure.</param>
/// <param name="Sources">Names of the documents that state them.</param>
/// <param name="Treatment">How the scenarios deal with it.</param>
/// <param name="Detail">Details in a few words; empty when there are none.</param>
public sealed record Contradiction(
    int Number, string First, string Second, IReadOnlyList<string> Sources, ContradictionTreatment Treatment, string Detail);
