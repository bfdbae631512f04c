using Aurigraph.Live.Nodes;
using Aurigraph.Worlds.Intake;

namespace Aurigraph.Live.Statuses;

/// <summary>The answer to a request for the status of a transaction.</summary>
/// <param name="Status">The status; null if none was found.</param>
/// <param name="CouldNotAsk">Whether Redis is in use but did not answer. Without a status, the transaction must then not be called
/// unknown: another node may have it.</param>
public readonly record struct StatusLookup(TransactionStatus? Status, bool CouldNotAsk = false);
