namespace Aurigraph.Scenarios.Machines;

/// <summary>A number in a cell with what belongs to it, such as <c>2 x 960 GB</c>.</summary>
/// <param name="Count">The factor before or after it; null if it has none.</param>
/// <param name="Digits">The number as it is written.</param>
/// <param name="Unit">Its unit as it is written; may be empty.</param>
/// <param name="Start">The index in the text at which all this begins.</param>
/// <param name="End">The index after it.</param>
internal readonly record struct Quantity(int? Count, string Digits, string Unit, int Start, int End);
