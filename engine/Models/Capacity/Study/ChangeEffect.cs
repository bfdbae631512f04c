namespace Aurigraph.Capacity.Study;

/// <summary>What one difference between two scenarios does if it is the only change.</summary>
/// <param name="Keys">The scenario keys; several if they are valid only together.</param>
/// <param name="From">Their values in the first scenario.</param>
/// <param name="To">Their values in the other.</param>
/// <param name="Gain">The relative change of the sustained load: -0.4 for 40 % less.</param>
public sealed record ChangeEffect(IReadOnlyList<string> Keys, string From, string To, double Gain);
