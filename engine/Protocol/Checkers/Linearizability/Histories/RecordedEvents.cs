namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>The events of a history, with the text that they were read from.</summary>
internal sealed record RecordedEvents(SourceText Source, IReadOnlyList<HistoryEvent> Events);
