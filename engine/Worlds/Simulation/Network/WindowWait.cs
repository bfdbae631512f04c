using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>How long one sender has waited for credits while it had data for a peer.</summary>
/// <param name="From">The sender.</param>
/// <param name="To">The peer.</param>
/// <param name="Class">The traffic class.</param>
/// <param name="Waited">Waiting time since the start of the run, including a current wait; above zero.</param>
public readonly record struct WindowWait(NodeId From, NodeId To, TrafficClass Class, Duration Waited);
