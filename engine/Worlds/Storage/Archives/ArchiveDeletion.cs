namespace Aurigraph.Storage.Archives;

/// <summary>What the retention deletes at one time.</summary>
/// <param name="First">The first index that the archive gives up.</param>
/// <param name="Last">The last one. It is below the first if the segments hold no entry, or only some that were given up before.</param>
/// <param name="FirstSegment">Number of the first segment.</param>
/// <param name="LastSegment">Number of the last segment.</param>
public sealed record ArchiveDeletion(long First, long Last, long FirstSegment, long LastSegment)
{
    /// <inheritdoc/>
    public override string ToString() =>
        (FirstSegment == LastSegment ? $"segment {FirstSegment}" : $"segments {FirstSegment} to {LastSegment}") + " of the archive, with "
        + (Last < First ? "no further entries" : $"entries {First} to {Last}");
}
