using Aurigraph.Units;

namespace Aurigraph.Simulation.Actors;

/// <summary>One block of a <see cref="Trace"/>.</summary>
/// <param name="Hash">The running hash at the end of the block, as 16 hexadecimal digits. It also covers all earlier blocks.</param>
/// <param name="Deliveries">The number of deliveries in the block.</param>
/// <param name="LastAt">Virtual time of the last delivery.</param>
/// <param name="LastDelivery">The last delivery: actor path and message type.</param>
public sealed record TraceBlock(string Hash, int Deliveries, VirtualTime LastAt, string LastDelivery);
