using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Horizons;

/// <summary>The most that logs, states and archives have held after some seconds of a steady load. No figure ever falls.</summary>
/// <param name="experiment">The experiment.</param>
/// <param name="pace">The pace of its load.</param>
/// <param name="lags">The nodes that fall behind.</param>
/// <param name="addedAtStart">See <see cref="Ageing.AddedAtStart"/>.</param>
internal sealed class StoredGrowth(
    ExperimentDefinition experiment, SteadyPace pace, IReadOnlyList<LagTrend> lags, long? addedAtStart = null)
{
    /// <summary>How the state grows.</summary>
    public Ageing Ageing { get; } = new(experiment, pace.Tps) { AddedAtStart = addedAtStart };

    /// <summary>Entries in the log of a validator. It keeps those since the last durable checkpoint, the retained ones and a step of
    /// compaction. Any validator may be the one that serves a lagging node, and keeps more for it.</summary>
    /// <param name="seconds">The time under load.</param>
    /// <param name="forLaggards">Whether it keeps more for a lagging node.</param>
    public double LogEntries(double seconds, bool forLaggards = true)
    {
        double all = pace.EntriesPerSecond * seconds;
        if (experiment.Storage.Engine == StateEngine.Memory)
            return all;
        double retained = experiment.Consensus.RetainedEntries;
        double lag = lags.Where(l => forLaggards && l.Node.Role != NodeRole.Validator)
            .Select(l => l.Entries + (l.EntriesPerSecond * (seconds - pace.LoadedSeconds))).DefaultIfEmpty(0).Max();
        double kept =
            Math.Max(retained + (pace.EntriesPerSecond * CheckpointSeconds), Math.Min(lag, LagTrend.KeptForSubscribers * retained));
        return Math.Min(all, kept + (LagTrend.CompactionStep * retained));
    }

    /// <summary>Bytes of the state of one node on disk. A node with balances in memory stores only those, but the user's accounts keep
    /// their stated size. So the rest of each account needs room too, although no transaction reads it.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="container">The container of the node.</param>
    /// <param name="existing">The part of the accounts that exists, from 0 to 1.</param>
    public static double State(ExperimentDefinition experiment, Container container, double existing)
    {
        StorageSettings storage = experiment.Storage;
        bool keepsRest = storage is { IsOnDisk: false, Engine: not StateEngine.Memory } && container.Role != NodeRole.Slim;
        double rest = !keepsRest ? 0
            : Math.Max(0, storage.AccountSize - storage.UsedAccountBytes) * experiment.Workload.Accounts.Count * existing;
        return DiskFootprint.State(experiment, container, existing) + rest;
    }

    /// <summary>What a disk holds.</summary>
    public DiskOutlook On(DiskRoom disk, double seconds)
    {
        // What a validator keeps for lagging nodes yields to everything else, so it never fills a disk of a given size.
        (ExperimentDefinition aged, double log) = (Ageing.At(seconds), Log(seconds, forLaggards: disk.Size is null));
        double archive = Archive(seconds);
        return new DiskOutlook(disk.Owner, disk.Size?.Bytes,
            disk.Containers.Sum(c => c.Nodes.Count * (c.Role == NodeRole.Validator ? log : DiskFootprint.SegmentBytes)),
            disk.Containers.Sum(c => c.Nodes.Count * State(aged, c, aged.Workload.Accounts.Existing)),
            disk.Containers.Where(DiskFootprint.Archives).Sum(c => c.Nodes.Count * archive))
        {
            SizeKey = disk.SizeKey,
            SnapshotBytes = disk.Containers.Sum(c => c.Nodes.Count * SnapshotModel.RoomOf(aged, c)),
        };
    }

    /// <summary>The slowest snapshot; null if no node can receive a state.</summary>
    public SnapshotModel? Snapshot(double seconds) => SnapshotModel.Slowest(Ageing.At(seconds), pace.EntriesPerSecond);

    private double CheckpointSeconds => experiment.Deployment.Containers.Where(c => c.Role == NodeRole.Validator).Max(c =>
        WholeCheckpoint.Of(experiment, c) is { } whole ? Math.Min(whole.Interval.Seconds, whole.Entries / pace.EntriesPerSecond)
            : StoreModel.CheckpointInterval.Seconds * experiment.Live.Slowdown);

    /// <summary>Bytes of the files of an archive. What it retains begins anywhere in a segment.</summary>
    private double Archive(double seconds)
    {
        double perSecond = pace.BytesPerSecond + (pace.EntriesPerSecond * DiskFootprint.ArchiveBytesPerEntry);
        double Within(double span) => perSecond * MeanLoad.SecondsAtPeak(experiment.Workload, span);
        double retained = experiment.Storage.Retention is { } kept ? Within(kept.Seconds) + DiskFootprint.SegmentBytes : double.MaxValue;
        return DiskFootprint.Segments(0, Math.Min(Within(seconds), retained));
    }

    /// <summary>Bytes of the files of a validator's log. After a compaction it begins anywhere in a segment, and may then span one file
    /// more. That file counts once half of such a case is expected.</summary>
    private double Log(double seconds, bool forLaggards)
    {
        (double all, double held) = (pace.EntriesPerSecond * seconds, LogEntries(seconds, forLaggards));
        double entry = pace.BytesPerEntry + DiskFootprint.LogBytesPerEntry;
        double compactions = (all - held) / Math.Max(1, LagTrend.CompactionStep * experiment.Consensus.RetainedEntries);
        double chance = held * entry / DiskFootprint.SegmentBytes % 1;
        return Math.Min(DiskFootprint.Segments(0, all * entry),
            DiskFootprint.Segments(0, held * entry) + (compactions * chance >= 0.5 ? DiskFootprint.SegmentBytes : 0));
    }
}
