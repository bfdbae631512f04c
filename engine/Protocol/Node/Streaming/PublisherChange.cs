using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>A subscriber leaves a publisher that still sends.</summary>
/// <param name="To">The validator to follow instead.</param>
/// <param name="IsWorthSnapshot">Whether the node stays with that validator even if its log lacks the next entry.</param>
internal readonly record struct PublisherChange(NodeId To, bool IsWorthSnapshot);
