namespace Aurigraph.Capacity.Ceilings;

/// <summary>The nodes of one container that do some work.</summary>
/// <param name="Container">Index of the container.</param>
/// <param name="Loop">Index in <see cref="Demand.Loops"/> of the work of their event loops.</param>
internal readonly record struct Party(int Container, int Loop);
