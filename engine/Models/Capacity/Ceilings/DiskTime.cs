using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>The share of the time for which one disk is busy, if it just keeps up with a load.</summary>
/// <remarks>The disk serves durable writes, reads and background work in turns, and all durable writes that wait share one sync. So a sync
/// follows a turn of the other work whenever a write has come since the last one began. While the load is carried, no origin waits for
/// credit: each body comes at its own time, and small batches cost a sync or more each.</remarks>
internal sealed class DiskTime
{
    private readonly Layout _layout;
    private readonly DiskModel _disk;
    private readonly double _syncSeconds;
    private WriteWaves? _waves;

    public DiskTime(Layout layout, int index)
    {
        (_layout, _disk, Index) = (layout, layout.DiskOf(index), index);
        double spread = layout.Experiment.Costs.Node.Of(NodeCost.DiskSyncSpread);
        double meanOverMedian = Math.Exp(spread * spread / 2);
        _syncSeconds = layout.Experiment.Storage.Sync == SyncMode.None ? 0 : _disk.SyncLatency.Seconds * meanOverMedian;
    }

    /// <summary>See <see cref="Layout.Disks"/>.</summary>
    public int Index { get; }

    /// <summary>The share of the time for all work; 1 at the ceiling.</summary>
    public double Busy(Demand demand) => Transferring(demand) + Syncing(demand);

    /// <summary>The share of the time for all work but syncs.</summary>
    public double Transferring(Demand demand) => Writing(demand) + OtherWork(demand);

    /// <summary>The share of the time for syncs.</summary>
    public double Syncing(Demand demand)
    {
        double chunks = (demand.Background[Index] + demand.Reads[Index]) / Granularity.DiskChunkBytes;
        // Reads and background work alternate, so the kind with more turns sets the number of rounds.
        double rounds = Math.Max(demand.ReadTurns[Index], chunks);
        if (rounds <= 0 || _syncSeconds <= 0)
            return 0;
        (double other, double writing) = (OtherWork(demand), Writing(demand));
        var round = new DiskRound(other / rounds, _syncSeconds, Math.Max(0, 1 - other - writing));
        _waves ??= new WriteWaves(_layout, Index);
        double writes = demand.Checkpoints[Index] + _waves.PerSecond(demand, round);
        if (writes <= 0)
            return 0;
        double syncedRound = round.Work + round.Sync + (writing / Math.Min(writes, rounds));
        // Rounds with and without a sync form a Markov chain, if waves come at random. These are the chances of a change.
        double begins = 1 - Math.Exp(-writes * round.Work);
        double ends = Math.Exp(-writes * syncedRound);
        return begins > 0 ? rounds * begins / (begins + ends) * _syncSeconds : 0;
    }

    private double Writing(Demand demand) => demand.Durable[Index] / _disk.Writes.BytesPerSecond;

    private double OtherWork(Demand demand) => (demand.Background[Index] / _disk.Writes.BytesPerSecond)
        + (demand.Reads[Index] / _disk.Reads.BytesPerSecond) + demand.BlockSeconds[Index];
}
