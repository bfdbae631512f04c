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

    /// <summary>How many trains of packets carry it; at least 1. A piece can have several messages, and the first of them does not wait
    /// for the last.</summary>
    public int Trains { get; init; } = 1;

    /// <summary>The time from one of its trains to the next.</summary>
    public Duration Spacing { get; init; }

    /// <summary>When a train is at the receiver, unless a packet is lost.</summary>
    /// <param name="train">Its number, from 1 to <see cref="Trains"/>.</param>
    public VirtualTime ArrivalOf(int train) => Departure + Latency - new Duration(Spacing.Nanoseconds * (Trains - train));
}
