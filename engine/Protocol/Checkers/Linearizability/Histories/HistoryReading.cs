namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>The result of reading the text of a history.</summary>
/// <param name="History">The history; null if the text has errors.</param>
/// <param name="Errors">The first errors, in the order of the text; empty if there is a history.</param>
/// <param name="ErrorCount">The number of all errors.</param>
public sealed record HistoryReading(RecordedHistory? History, IReadOnlyList<HistoryError> Errors, int ErrorCount);
