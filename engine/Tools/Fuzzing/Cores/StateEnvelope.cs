using Aurigraph.Conformance.Schedules;
using Aurigraph.Consensus.Messages;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>A message in transit, with the state that a snapshot carries and the disk generation of its sender.</summary>
internal sealed record StateEnvelope(ProtocolMessage Message, MemberState? Content, long DiskGeneration) : Envelope(Message);
