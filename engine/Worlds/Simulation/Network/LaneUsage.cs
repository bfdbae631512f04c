using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The counters of a lane at one instant. Two of them give the exact utilisation between them.</summary>
/// <param name="At">The time of the reading.</param>
/// <param name="Busy">Time spent on transfers, including the part of a current transfer that has passed. Always 0 when the bandwidth is
/// unlimited.</param>
/// <param name="Bytes">Bytes whose transfer has begun.</param>
/// <param name="WaitingConnections">Connections that wait for the lane.</param>
public readonly record struct LaneUsage(VirtualTime At, Duration Busy, long Bytes, int WaitingConnections)
{
    /// <summary>The share of time since <paramref name="earlier"/> for which the lane was busy, in [0, 1]; 0 for an empty
    /// interval.</summary>
    public double UtilisationSince(LaneUsage earlier) =>
        At <= earlier.At ? 0 : (Busy - earlier.Busy).Nanoseconds / (double)(At - earlier.At).Nanoseconds;

    /// <summary>Bytes per second since <paramref name="earlier"/>; 0 for an empty interval.</summary>
    public double BytesPerSecondSince(LaneUsage earlier) =>
        At <= earlier.At ? 0 : (Bytes - earlier.Bytes) / (At - earlier.At).Seconds;
}
