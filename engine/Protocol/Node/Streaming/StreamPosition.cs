using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>How far a subscriber has come in the committed stream.</summary>
/// <param name="Received">The last index that it has taken.</param>
/// <param name="Reported">The last index that its publisher reported.</param>
internal readonly record struct StreamPosition(LogIndex Received, LogIndex Reported);
