using Aurigraph.Simulation.Actors;

namespace Aurigraph.History.Regression;

/// <summary>A block of a recorded trace.</summary>
/// <param name="Hash">The running hash at its end.</param>
/// <param name="Deliveries">Number of deliveries in it.</param>
/// <param name="At">Virtual time of its last delivery, in nanoseconds.</param>
/// <param name="Last">Its last delivery as text.</param>
public sealed record GoldenBlock(string Hash, int Deliveries, long At, string Last)
{
    /// <summary>Converts a block of a trace.</summary>
    public static GoldenBlock Of(TraceBlock block) => new(block.Hash, block.Deliveries, block.LastAt.Nanoseconds, block.LastDelivery);

    /// <summary>Whether both blocks have the same deliveries. Ignores <see cref="Last"/>: it names a type, and names of types are not part
    /// of a trace.</summary>
    public bool Matches(GoldenBlock other) => (Hash, Deliveries, At) == (other.Hash, other.Deliveries, other.At);
}
