using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Causes that lie in a disk: its reads, its writes, its size, and checkpoints that get in the way of the log.</summary>
internal sealed class StorageCauses(Evidence run)
{
    private const int SecondsPerDay = 86_400;
    private const int SlowerCheckpoints = 12;
    private const int FasterDisk = 4;

    /// <summary>A container keeps at least this share of its memory for the load.</summary>
    private const double LoadShare = 0.2;

    private static readonly Duration CheckpointInterval = Duration.FromSeconds(5);

    /// <summary>Why the disk at a place is busy.</summary>
    /// <param name="place">The owner of the disk.</param>
    /// <param name="finding">Sentences that name the disk.</param>
    /// <param name="work">What it mostly did; null in a live run, where the model of the store stands in for that.</param>
    public Diagnosis Busy(ResourcePlace place, string finding, WorkKind? work)
    {
        Container[] users = DiskCause.UsersOf(run.Experiment, place.Id);
        bool reads = work is null ? DiskCause.Reader(run.Experiment, place.Id) is not null : work == WorkKind.StateReads;
        if (reads)
            return SlowReads(finding, DiskCause.Of(run.Experiment, place.Id, reads));
        string cause = work is null or WorkKind.LogWrites
            ? $"{finding} {DiskCause.Of(run.Experiment, place.Id, reads)}".TrimEnd() : finding;
        if (work == WorkKind.Checkpoints && Array.Find(users, c => c.Role != NodeRole.Slim) is { } writer)
            return Checkpoints(finding, writer);
        IEnumerable<string> faster = run.Overrides(FasterDisks(run.Peers(users), run.Factor));
        string remedy = $"Use disks with {Evidence.Times(run.Factor)} the bandwidth and faster syncs";
        return work != WorkKind.LogReads
            ? Evidence.Found(CauseKinds.DiskWrites, cause, $"{remedy}, or put fewer nodes on each disk.", faster)
            : Evidence.Found(CauseKinds.DiskReads, cause, $"{remedy}, and give the validators more memory for the page cache.",
                [.. faster, .. run.Memory([.. run.Peers(users).Where(c => c.Role == NodeRole.Validator)], c => c.Memory * 2)]);
    }

    /// <summary>For nodes that wait for their state store. Records stay on disk, so only a cache spares their reads.</summary>
    /// <param name="finding">Sentences that say what is busy.</param>
    /// <param name="ofFullCache">What a full cache serves, as a sentence; it is left out if the caches were still filling.</param>
    public Diagnosis SlowReads(string finding, string ofFullCache = "")
    {
        bool hasRecords = run.Experiment.RecordLimits().HasRecords;
        if (EmptyCache() is { } empty)
            return hasRecords ? FasterReads($"{finding} {empty}") : BalancesInMemory($"{finding} {empty}");
        string cause = $"{finding} {ofFullCache}".TrimEnd();
        return hasRecords ? LargerCache(cause) : BalancesInMemory(cause);
    }

    /// <summary>A sentence if most misses came from caches that were still filling; otherwise null.</summary>
    private string? EmptyCache()
    {
        bool hasRestarts = run.Result.Health.Restarts > 0 || run.Result.Snapshots.Count > 0;
        if (!(run.Experiment.StartsCold || hasRestarts) || run.Result.Storage.CacheHitRatio is not { } measured)
            return null;
        double full = run.Deployment.Containers.Select(c => StoreModel.Of(run.Experiment, c))
            .Where(store => store.ReadsPerTransaction > 0).Select(store => store.HitRatio).DefaultIfEmpty().Min();
        string since = run.Experiment.StartsCold ? "The nodes start with empty caches" : "A restart or a snapshot empties a node's cache";
        return 1 - measured <= 2 * (1 - full) ? null
            : $"{since}, so each block must first be read from disk. A full cache serves {NumberFormat.Percent(full)} of the reads.";
    }

    private Diagnosis FasterReads(string cause)
    {
        Container[] executing = [.. run.Deployment.Containers.Where(c => c.Role != NodeRole.Slim)];
        Change reads = Upgrade.Disks(
            disk => disk with { ReadIops = disk.ReadIops * run.Factor, ReadLatency = disk.ReadLatency / run.Factor }, executing);
        return Evidence.Found(CauseKinds.DiskReads, cause,
            "Keep the load lower until the cache has filled, or use disks with faster reads. A larger cache would not help.",
            run.Overrides(FasterDisks(executing, run.Factor), reads));
    }

    private Diagnosis LargerCache(string cause)
    {
        Container[] executing = [.. run.Deployment.Containers.Where(c => c.Role != NodeRole.Slim)];
        ByteCount cache = executing.Max(c => Estimates.Size(c.CacheIn(run.Experiment.Storage).Bytes * (double)run.Factor));
        // A container's own cache, which every order states, would replace a change of the key for all nodes.
        Change caches = design => design.WithEntries(executing, c => c.WithCache(run.Experiment.Storage, cache));
        return Evidence.Found(CauseKinds.DiskReads, cause,
            "Give the state stores a larger cache. If the records are much larger than any cache, use disks with faster reads.",
            run.Overrides(caches, Upgrade.Memory(c => c.Memory + (cache * c.Processes), executing)));
    }

    private Diagnosis BalancesInMemory(string cause)
    {
        ByteCount perNode = WholeCheckpoint.MemoryOf(run.Experiment.Workload.Accounts.Count, run.Experiment.Storage.Nonces);
        long FixedOf(Container c) => (c.FixedMemory - (c.StateCache * c.Processes) + (perNode * c.Nodes.Count)).Bytes;
        Container[] tight = [.. run.Deployment.Containers
            .Where(c => c.Role != NodeRole.Slim && FixedOf(c) > Math.Max(c.FixedMemory.Bytes, (1 - LoadShare) * c.Memory.Bytes))];
        string room = tight.Length == 0 ? "which the containers have" : $"so {Evidence.Roles(tight)} also need more memory";
        return Evidence.Found(CauseKinds.DiskReads, cause,
            $"Keep the balances in memory. That takes {NumberFormat.Bytes(perNode.Bytes)} per node, {room}.",
            [
                "storage.state=memory", $"storage.checkpointInterval={CheckpointInterval}",
                .. run.Memory(tight, c => Estimates.Size(FixedOf(c) + Math.Max(FixedOf(c) / 2, (c.Memory - c.FixedMemory).Bytes))),
            ]);
    }

    /// <summary>For a log that waits while the disk of its container writes whole checkpoints.</summary>
    private Diagnosis Checkpoints(string finding, Container container)
    {
        Duration interval = run.Experiment.Storage.CheckpointInterval ?? CheckpointInterval;
        int writers = Writers(container);
        string who = writers == 1 ? "a node writes a checkpoint" : $"{NumberFormat.WordInside(writers)} nodes each write a checkpoint";
        string size = NumberFormat.Bytes(WholeCheckpoint.Of(run.Experiment, container)?.Bytes ?? 0);
        Duration longer = interval * SlowerCheckpoints;
        // A run without any checkpoint would make the remedy look better than it is. A trace may not cover a longer one.
        bool lengthens = run.Experiment is { Workload.Trace: null, Faults: [] } && run.Experiment.Duration < longer;
        return Evidence.Found(CauseKinds.Checkpoints,
            $"{finding} Every {NumberFormat.Span(interval.Seconds)}, {who} of {size} to that disk.",
            "Write checkpoints less often. That makes the pauses rarer, and a restart slower. Only a faster disk makes them shorter. "
                + "A run that is shorter than the new interval shows none of them.",
            [$"storage.checkpointInterval={longer}", .. lengthens ? [$"duration={longer}"] : Array.Empty<string>()]);
    }

    /// <summary>For nodes that could not apply entries, because their state store had no room in its write buffers.</summary>
    public Diagnosis Stalled() => SlowMerging(
        $"The state store wrote and merged changed {Rows} more slowly than they arrived, so the nodes had to wait.");

    /// <summary>For a run that ended before its write buffers were full.</summary>
    public Diagnosis AboutToStall() => SlowMerging(
        $"The state store merges changed {Rows} more slowly than they arrive. This run ended before its buffers were full.");

    private string Rows => run.Experiment.RecordLimits().HasRecords ? "records" : "balances";

    private Diagnosis SlowMerging(string cause) => run.Experiment.Storage.IsOnDisk && !run.Experiment.RecordLimits().HasRecords
        ? BalancesInMemory(cause) with { Kind = CauseKinds.DiskWrites }
        : MoreMergeThreads(cause)
            ?? Evidence.Found(CauseKinds.DiskWrites, cause, "Use faster disks.",
                run.Overrides(FasterDisks(run.Deployment.Containers, FasterDisk)));

    /// <summary>Null unless merging the offered load needs more CPU time than its threads have.</summary>
    private Diagnosis? MoreMergeThreads(string cause)
    {
        Container[] executing = [.. run.Deployment.Containers.Where(c => c.Role != NodeRole.Slim)];
        StoreModel store = executing.Select(c => StoreModel.Of(run.Experiment, c))
            .MaxBy(model => model.Sharing * model.MergeCpuSecondsPerTransaction / model.MergeThreads)!;
        double busy = run.Result.Throughput.OfferedTps * store.Sharing * store.MergeCpuSecondsPerTransaction;
        int threads = (int)Math.Min(StoreScale.MergeThreadsMax, Math.Ceiling(busy / LoadShares.Saturated));
        if (run.Experiment.Storage.Engine != StateEngine.RocksDb || threads <= store.MergeThreads)
            return null;
        Container[] small = [.. executing.Where(c => c.Cores < 2 * threads * c.Processes)];
        int factor = (int)Math.Ceiling(small.Select(c => 2.0 * threads * c.Processes / c.Cores).DefaultIfEmpty().Max());
        return Evidence.Found(CauseKinds.DiskWrites, $"{cause} A process merges on {Counted.Of(store.MergeThreads, "thread")}.",
            $"Merge on {threads} threads{(small.Length > 0 ? ", and add cores for them" : "")}.",
            [$"storage.mergeThreads={threads}", .. run.Overrides(Upgrade.Cores(factor, small))]);
    }

    /// <summary>A node has refused a snapshot for lack of disk space.</summary>
    public Diagnosis NoRoomFor(SnapshotTransfer snapshot) => Evidence.Found(CauseKinds.Snapshot,
        $"{snapshot.To} needs a snapshot of {NumberFormat.Bytes(snapshot.Bytes)}. It keeps its old state until the new one is complete, "
            + $"and its disk lacks {NumberFormat.Bytes(snapshot.LackingBytes)} for both.",
        "Use disks with room for two copies of the state.",
        LargerDisks(DiskFootprint.Disks(run.Deployment).Where(d => d.Containers.Any(c => c.Nodes.Contains(snapshot.To))),
            snapshot.LackingBytes));

    /// <summary>Why the first full disk filled, and how large the disks must be.</summary>
    public Diagnosis Full()
    {
        FullDisk first = run.Result.FullDisks[0];
        Container container = run.Deployment.ContainerOf(first.Node);
        DiskRoom[] disks = [.. DiskFootprint.Disks(run.Deployment).Where(disk => disk.Size is not null)];
        string[] overrides = LargerDisks(disks.Where(d => run.Result.FullDisks.Any(f => f.Owner == d.Owner)), lacking: 0);
        IEnumerable<Container> sharing = disks.FirstOrDefault(d => d.Owner == first.Owner)?.Containers ?? [container];
        string larger = $"Use disks of {NumberFormat.DiskSize(Estimates.Size(Math.Max(2 * first.Size, sharing.Sum(Needed))).Bytes)}";
        (string growth, string remedy) = sharing.MaxBy(Needed)! switch
        {
            var archive when DiskFootprint.Archives(archive) => (
                $"An archive grows by {NumberFormat.DiskSize(BytesPerSecond * SecondsPerDay)} a day at this load.",
                $"{larger} for this run. For a longer time, set `storage.retention`; `capacity --horizon` says how much room that needs."),
            { Role: NodeRole.Validator } validator when LogBytes > StateBytes(validator) => (
                $"A validator's log keeps {NumberFormat.Count(run.Experiment.Consensus.RetainedEntries)} entries, which take about "
                    + $"{NumberFormat.DiskSize(LogBytes)} at this load.",
                $"{larger}, or lower `consensus.retainedEntries`."),
            var other => ($"A node needs about {NumberFormat.DiskSize(StateBytes(other))} for its state and its log files.", $"{larger}."),
        };
        return Evidence.Found(CauseKinds.DiskFull, $"The disk of {first.Owner} has only {NumberFormat.DiskSize(first.Size)}, so "
            + $"{first.Node} stopped after {NumberFormat.Span(first.Seconds)}. {growth}", remedy, overrides);
    }

    private double BytesPerSecond => run.Experiment.Workload.PeakRate * run.TransactionBytes;

    /// <summary>The log keeps the retained entries behind the last checkpoint, and all entries after it.</summary>
    private double LogBytes
    {
        get
        {
            double entry = (FullBatch * run.TransactionBytes) + DiskFootprint.LogBytesPerEntry;
            Duration interval = run.Experiment.Storage.CheckpointInterval ?? StoreModel.CheckpointInterval;
            return (run.Experiment.Consensus.RetainedEntries * entry) + (2 * interval.Seconds * BytesPerSecond);
        }
    }

    /// <summary>Transactions in a batch at the highest rate. The measured mean would include the time after the disks had filled.</summary>
    private double FullBatch => Math.Min(run.Experiment.Batching.MaxTransactions, 1 + (run.Experiment.Batching.MaxDelay.Seconds
        * run.Experiment.Workload.PeakRate / Math.Max(1, run.Deployment.Nodes(run.Experiment.Workload.SubmitTo).Count())));

    private int Writers(Container container) =>
        run.Deployment.SharingDiskWith(container).Where(c => c.Role != NodeRole.Slim).Sum(c => c.Nodes.Count);

    private double StateBytes(Container container) =>
        DiskFootprint.State(run.Experiment, container, 1) + ((DiskFootprint.SpareSegments + 2) * DiskFootprint.SegmentBytes);

    /// <summary>The room that a container needs: for good, except for an archive, which only lasts twice this run.</summary>
    private double Needed(Container container) => container.Nodes.Count * (StateBytes(container)
        + (DiskFootprint.Archives(container) ? 2 * BytesPerSecond * run.Experiment.LoadTime.Seconds
            : container.Role == NodeRole.Validator ? LogBytes : 0));

    /// <summary>Multiplies the bandwidth of the disks of some containers, and divides the time of a sync.</summary>
    public static Change FasterDisks(IEnumerable<Container> containers, int factor) => Upgrade.Disks(disk => disk with
    {
        Writes = Estimates.OfDisk(disk.Writes, factor),
        Reads = Estimates.OfDisk(disk.Reads, factor),
        SyncLatency = disk.SyncLatency / factor,
    }, containers);

    /// <summary>The changes that enlarge some disks, and those of the same kind, by at least so many bytes.</summary>
    private string[] LargerDisks(IEnumerable<DiskRoom> disks, long lacking)
    {
        Container[] peers = run.Peers([.. disks.SelectMany(d => d.Containers)]);
        ByteCount? Larger(ByteCount? size, IEnumerable<Container> users) => size is not { Bytes: var now } ? null
            : Estimates.Size(Math.Max(now + Math.Max(now, 2 * lacking), users.Sum(Needed)));
        Container OfContainer(Container c) =>
            c with { DiskSize = Larger(c.DiskSize, [c]), Volume = c.Volume is { } own ? own with { Size = Larger(own.Size, [c]) } : null };
        Host OfHost(Host host) => host.WithDiskSize(Larger(host.Disk?.Size, run.Deployment.OnDiskOf(host.Id)));
        return [.. run.Overrides(design => design.WithEntries(peers, OfContainer).WithHostsOf(peers.Where(c => !c.HasOwnDisk), OfHost))];
    }
}
