using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>The way of one piece to the receiver.</summary>
/// <param name="Departure">When its last byte leaves the sender.</param>
/// <param name="Latency">Its one-way latency.</param>
/// <param name="Repair">The repair of its lost packets; null if it loses none.</param>
internal readonly record struct Passage(VirtualTime Departure, Duration Latency, Repair? Repair)
{
    /// <summary>When it is complete at the receiver, unless earlier pieces are later. With a repair, each piece that is booked later can
    /// bring this forward, so it must not be read during a booking.</summary>
    public VirtualTime Arrival => (Repair?.At ?? Departure) + Latency;
}
