using Aurigraph.Consensus.Messages;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>A message in transit, with the state that a snapshot carries.</summary>
internal sealed record Envelope(ProtocolMessage Message, MemberState? Content, long DiskGeneration);
