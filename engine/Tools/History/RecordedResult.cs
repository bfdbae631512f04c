namespace Aurigraph.History;

/// <summary>A result in the history, without its documents.</summary>
/// <param name="Id">Its number in this history, from 1.</param>
/// <param name="At">When it was recorded.</param>
/// <param name="Facts">What identifies it.</param>
/// <param name="Figures">Its key figures.</param>
/// <param name="Tags">Its names, sorted.</param>
public sealed record RecordedResult(long Id, DateTimeOffset At, ResultFacts Facts, KeyFigures Figures, IReadOnlyList<string> Tags);
