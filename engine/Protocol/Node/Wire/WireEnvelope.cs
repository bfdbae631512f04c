using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>A decoded message with its addresses.</summary>
/// <param name="From">The sender, as stated in the frame.</param>
/// <param name="To">The receiver, as stated in the frame.</param>
/// <param name="Message">The message.</param>
public readonly record struct WireEnvelope(NodeId From, NodeId To, NetworkMessage Message);
