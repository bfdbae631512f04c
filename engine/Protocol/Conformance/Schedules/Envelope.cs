using Aurigraph.Consensus.Messages;

namespace Aurigraph.Conformance.Schedules;

/// <summary>A message in transit. Members may derive from it to send more than the cores see.</summary>
public record Envelope(ProtocolMessage Message);
