using Aurigraph.Units;

namespace Aurigraph.NetworkModels;

/// <summary>The state of a path at the time when something is sent over it.</summary>
/// <param name="Loss">Probability that a packet is lost, in [0, 1).</param>
/// <param name="RoundTrip">Expected round-trip time; not negative.</param>
/// <param name="LossEnds">Copies that are sent at or after this time arrive.</param>
public readonly record struct LossyPath(double Loss, Duration RoundTrip, VirtualTime LossEnds);
