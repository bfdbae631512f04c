namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>An operation of a history, as its events tell it.</summary>
/// <param name="Invocation">The event that invoked it.</param>
/// <param name="Completion">The event that ended it; null if there is none.</param>
internal sealed record RecordedCall(HistoryEvent Invocation, HistoryEvent? Completion);
