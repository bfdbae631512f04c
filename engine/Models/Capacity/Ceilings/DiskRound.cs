namespace Aurigraph.Capacity.Ceilings;

/// <summary>What a saturated disk does from one chance of a sync to the next.</summary>
/// <param name="Work">Mean seconds of reads and background work in a round.</param>
/// <param name="Sync">Mean seconds of the sync that follows if a durable write waits; positive.</param>
/// <param name="SyncingShare">The share of the time that is left for syncs, from 0 to 1.</param>
internal readonly record struct DiskRound(double Work, double Sync, double SyncingShare);
