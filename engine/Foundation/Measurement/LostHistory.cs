using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>Committed entries that are in no archive and on no validator at the end of a run. The state has their effects, but nobody can
/// read their transactions again.</summary>
/// <param name="Entries">How many entries with transactions or operations are lost; at least 1.</param>
/// <param name="First">The index of the first.</param>
/// <param name="Last">The index of the last.</param>
/// <param name="ReachedReserve">Whether validators dropped entries because their disks were down to their reserves. If not, the disks
/// that had the entries were lost.</param>
public sealed record LostHistory(long Entries, long First, long Last, bool ReachedReserve)
{
    /// <summary>What is lost and why, as a clause.</summary>
    public string Clause => $"no archive and no validator has {NumberFormat.Plural(Entries, "committed entry", "committed entries")} "
        + $"({First} to {Last}), because "
        + (ReachedReserve ? "the validators' disks were down to their reserves before an archive had them"
            : "disks were lost, or a retention has passed a gap before it was filled");
}
