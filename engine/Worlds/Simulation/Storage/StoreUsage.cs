namespace Aurigraph.Simulation.Storage;

/// <summary>The activity of a state store since the start of the run.</summary>
/// <param name="Reads">Accounts read.</param>
/// <param name="Hits">Accounts read without reading an account block from disk.</param>
/// <param name="Blocks">Blocks read from disk, including those of indices and filters.</param>
/// <param name="Asked">Bytes of state that were flushed, before compression.</param>
/// <param name="Written">Bytes written to disk for them so far, by flushing and merging.</param>
internal readonly record struct StoreUsage(double Reads, double Hits, double Blocks, double Asked, double Written)
{
    /// <summary>The part of <see cref="Written"/> that merging wrote.</summary>
    public double Merged { get; init; }

    /// <summary>The part of <see cref="Reads"/> that the store was asked for.</summary>
    public double Lookups { get; init; }

    /// <summary>The activity between two readings.</summary>
    public static StoreUsage operator -(StoreUsage later, StoreUsage earlier) =>
        new(later.Reads - earlier.Reads, later.Hits - earlier.Hits, later.Blocks - earlier.Blocks,
            later.Asked - earlier.Asked, later.Written - earlier.Written)
        {
            Merged = later.Merged - earlier.Merged,
            Lookups = later.Lookups - earlier.Lookups,
        };

    /// <summary>The activity of two stores together.</summary>
    public static StoreUsage operator +(StoreUsage a, StoreUsage b) =>
        new(a.Reads + b.Reads, a.Hits + b.Hits, a.Blocks + b.Blocks, a.Asked + b.Asked, a.Written + b.Written)
        {
            Merged = a.Merged + b.Merged,
            Lookups = a.Lookups + b.Lookups,
        };
}
