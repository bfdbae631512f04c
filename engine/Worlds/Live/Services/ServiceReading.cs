namespace Aurigraph.Live.Services;

/// <summary>How a node's use of a service is going.</summary>
/// <param name="Name">The service: postgres or redis.</param>
/// <param name="IsUp">Whether the last attempt to use it succeeded.</param>
/// <param name="Errors">Attempts that failed since the node started.</param>
/// <param name="Backlog">For PostgreSQL, applied log entries that are not exported; null until the database has answered once. For Redis,
/// statuses that wait to be written.</param>
public sealed record ServiceReading(string Name, bool IsUp, long Errors, long? Backlog);
