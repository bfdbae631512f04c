using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>When the leader held a batch and when it committed it, by the leader's clock. Phases are exact only if the clocks of the nodes
/// agree.</summary>
/// <param name="Held">The leader had reference and body.</param>
/// <param name="Committed">The leader counted the batch as committed.</param>
public readonly record struct FinalityStamp(VirtualTime Held, VirtualTime Committed);
