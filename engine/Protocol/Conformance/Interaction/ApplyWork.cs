using Aurigraph.Consensus.Log;

namespace Aurigraph.Conformance.Interaction;

/// <summary>A request to a node's state machine to apply entries.</summary>
/// <param name="Head">The request as text, without its response.</param>
/// <param name="Response">The message from the node to itself afterwards, as text.</param>
/// <param name="Entries">The entries, in order.</param>
internal sealed record ApplyWork(string Head, string Response, IReadOnlyList<LogEntry> Entries);
