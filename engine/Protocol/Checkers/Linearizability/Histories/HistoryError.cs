namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>An error in the text of a history.</summary>
/// <param name="Place">The place of the error; null if it concerns the whole text.</param>
/// <param name="Message">What was found, what was expected, and what to do.</param>
public sealed record HistoryError(TextPlace? Place, string Message);
