namespace Aurigraph.Simulation.Storage;

/// <summary>Where a body lies in a log.</summary>
/// <param name="Offset">The bytes of all bodies that were written before it.</param>
/// <param name="Bytes">Its size.</param>
internal readonly record struct LogExtent(long Offset, long Bytes)
{
    /// <summary>The offset of the next body.</summary>
    public long End => Offset + Bytes;
}
