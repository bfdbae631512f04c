using Aurigraph.Experiment;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Disk;

/// <summary>
/// The disk of a container or a host, shared by its nodes.
/// <para>Model. The disk is a single server. A durable write takes bytes / bandwidth plus one sync; writes that arrive during a sync share
/// the next one (group commit), but do not wait for large writes that follow them. Reads and background writes take bytes / bandwidth, in
/// chunks and without a sync. Scattered reads are also limited by the number of blocks that the device can read per second. Durable groups,
/// read chunks and background chunks are served in turn, so none of them starves, and a durable write waits for at most one chunk of each
/// other kind. Small background operations share a chunk. A read can have an additional latency during which the disk serves other
/// requests, since devices handle many reads at once.</para>
/// <para>A slowed disk is a slower disk: if all nodes have the factor f, the disk behaves as one whose times are all 1 / f times as long.
/// If only some have it, they share such a disk, and take no more of the device from the others than at full speed.</para>
/// <para>When a node crashes, its completions that have not fired are dropped. A group in progress keeps the disk busy until it
/// ends.</para>
/// <para>Not modelled: seeks, caches and queues inside the device, content.</para>
/// </summary>
public sealed partial class VirtualDisk : IKernelEvent
{
    /// <summary>Bounds the events of one large write.</summary>
    private const int SlicesMax = 32;

    private readonly Kernel _kernel;
    private readonly DiskSettings _settings;
    private readonly Pool<DiskOperation> _operations;
    private readonly long _chunk;
    private readonly Bandwidth _reads;
    private readonly User[] _users;
    private readonly SeededGenerator? _syncDraws;

    /// <summary>What the device works on; empty while it is free.</summary>
    private DiskQueue _inService;

    /// <summary>The duration at full speed of the sync in service; zero for other traffic.</summary>
    private Duration _syncTime;

    /// <summary>The index of the tier that had the last turn.</summary>
    private int _turn;

    /// <summary>Creates an idle disk.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="settings">Sync latency, bandwidth and the number of nodes.</param>
    /// <param name="syncDraws">Draws the durations of syncs; needed only with a <see cref="DiskSettings.SyncSpread"/>.</param>
    /// <exception cref="ArgumentException">A setting is out of its range, or syncs vary and there is no generator.</exception>
    public VirtualDisk(Kernel kernel, DiskSettings settings, SeededGenerator? syncDraws = null)
    {
        settings.Validate();
        if (settings.SyncSpread > 0 && syncDraws is null)
            throw new ArgumentException("Disk: its syncs vary, so it needs a generator to draw them.", nameof(syncDraws));
        _kernel = kernel;
        _settings = settings;
        _syncDraws = settings.SyncSpread > 0 ? syncDraws : null;
        // If transfers take no time, operations need not be split into chunks.
        _reads = settings.ReadBandwidth ?? settings.Bandwidth;
        _chunk = IsFree ? long.MaxValue : settings.Chunk.Bytes;
        _operations = kernel.PoolOf<DiskOperation>();
        _tiers = [new SpeedTier(1)];
        _users = [.. Enumerable.Range(0, settings.Nodes).Select(_ => new User(_tiers[0]))];
    }

    /// <summary>The kernel that runs the disk.</summary>
    internal Kernel Kernel => _kernel;

    /// <summary>Writes bytes and makes them durable. With <see cref="SyncMode.None"/> the completion fires at once, before the bytes are
    /// durable; they still load the disk.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    /// <param name="bytes">Not negative.</param>
    /// <param name="completion">Fires when the bytes are durable. Completions of a node fire in the order of its writes.</param>
    /// <param name="argument">Passed to the completion.</param>
    public void Write(int node, long bytes, IKernelEvent completion, long argument = 0) =>
        Write(WorkKind.LogWrites, node, bytes, completion, argument);

    /// <summary>The same for other bytes than the log's.</summary>
    internal void Write(WorkKind work, int node, long bytes, IKernelEvent completion, long argument = 0)
    {
        if (_settings.Sync != SyncMode.None)
        {
            Enqueue(DiskTraffic.Durable, work, Accept(node, bytes, completion, argument));
            return;
        }
        DiskOperation operation = Accept(node, bytes, null, 0);
        _kernel.Post(new EarlyCompletion(this, node, operation.Incarnation, completion), argument);
        Enqueue(DiskTraffic.Background, work, operation);
    }

    /// <summary>Writes a piece of a checkpoint and makes it durable. Later writes overtake it as far as
    /// <see cref="DiskSettings.SyncOvertaking"/> says.</summary>
    public void WriteLarge(int node, long bytes, IKernelEvent completion, long argument = 0)
    {
        if (_settings.Sync == SyncMode.None || _settings.SyncOvertaking == 0)
        {
            Write(WorkKind.Checkpoints, node, bytes, completion, argument);
            return;
        }
        // A small write waits for two slices of each large one: the slice in service, and the slice in its own group.
        double slices = Math.Round(2 / Math.Max(1 - _settings.SyncOvertaking, 2.0 / SlicesMax));
        DiskOperation operation = Accept(node, bytes, completion, argument);
        operation.Slice = (long)Math.Ceiling(bytes / slices);
        Enqueue(DiskTraffic.Durable, WorkKind.Checkpoints, operation);
    }

    /// <summary>Writes bytes in the background, without a sync.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    /// <param name="bytes">Not negative.</param>
    /// <param name="completion">Fires when the bytes are written; may be null.</param>
    /// <param name="argument">Passed to the completion.</param>
    public void WriteBehind(int node, long bytes, IKernelEvent? completion = null, long argument = 0) =>
        WriteBehind(WorkKind.StateWrites, node, bytes, completion, argument);

    /// <summary>The same for other bytes than the state store's.</summary>
    internal void WriteBehind(WorkKind work, int node, long bytes, IKernelEvent? completion, long argument = 0) =>
        Enqueue(DiskTraffic.Background, work, Accept(node, bytes, completion, argument));

    /// <summary>Reads bytes that something waits for.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    /// <param name="bytes">Not negative.</param>
    /// <param name="completion">Fires when the bytes are read.</param>
    /// <param name="argument">Passed to the completion.</param>
    /// <param name="latency">The shortest duration of the read, from now; longer if the node is slowed. The disk serves other requests
    /// meanwhile.</param>
    public void Read(int node, long bytes, IKernelEvent completion, long argument = 0, Duration latency = default)
    {
        DiskOperation operation = Accept(node, bytes, completion, argument);
        (operation.Reads, operation.NotBeforeNs) = (true, ClockOf(node) + latency.Nanoseconds);
        Enqueue(DiskTraffic.Read, WorkKind.LogReads, operation);
    }

    /// <summary>Reads scattered blocks.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    /// <param name="blocks">The number of blocks; positive.</param>
    /// <param name="bytes">The total size of the blocks; positive.</param>
    /// <param name="completion">Fires when all blocks are read.</param>
    /// <param name="latency">The shortest duration of the read, from now; longer if the node is slowed. The disk serves other requests
    /// meanwhile.</param>
    public void ReadBlocks(int node, long blocks, long bytes, IKernelEvent completion, Duration latency)
    {
        DiskOperation operation = Accept(node, bytes, completion, 0, reads: true);
        (operation.BytesPerBlock, operation.NotBeforeNs) = ((double)bytes / blocks, ClockOf(node) + latency.Nanoseconds);
        _randomReads += blocks;
        Enqueue(DiskTraffic.Read, WorkKind.StateReads, operation);
    }

    /// <summary>Reads bytes in the background.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    /// <param name="bytes">Not negative.</param>
    /// <param name="completion">Fires when the bytes are read.</param>
    /// <param name="argument">Passed to the completion.</param>
    public void ReadBehind(int node, long bytes, IKernelEvent completion, long argument = 0) =>
        Enqueue(DiskTraffic.Background, WorkKind.StateWrites, Accept(node, bytes, completion, argument, reads: true));

    /// <summary>Whether writes take no time apart from syncs.</summary>
    internal bool IsUnlimited => _settings.Bandwidth.IsUnlimited;

    /// <summary>Whether reads and writes take no time apart from syncs.</summary>
    internal bool IsFree => _settings.Bandwidth.IsUnlimited && _reads.IsUnlimited && double.IsInfinity(_settings.ReadIops);

    /// <summary>Drops all operations of a node that crashed. None of their completions fires.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    public void Cancel(int node)
    {
        _users[node].Incarnation++;
        foreach (ref DiskQueue queue in _users[node].Tier.Queues)
        {
            DiskQueue dropped = queue.TakeAll(operation => operation.Node == node);
            ChangeWaiting(-dropped.Count);
            while (dropped.Count > 0)
                Drop(dropped.Take());
        }
    }

    /// <summary>The device is done with a group or a chunk.</summary>
    void IKernelEvent.Fire(long argument)
    {
        DiskQueue served = _inService;
        _inService = default;
        _syncs += EndsWithSync(served) ? 1 : 0;
        Conclude(_tiers is [{ HoldsBack: false }] ? served : HoldBack(served));
    }

    /// <inheritdoc/>
    public override string ToString() => "a disk";

    private DiskOperation Accept(int node, long bytes, IKernelEvent? completion, long argument, bool reads = false)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(bytes);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)node, (uint)_users.Length, nameof(node));
        _accepted++;
        _bytesAccepted += bytes;
        DiskOperation operation = _operations.TryTake() ?? new DiskOperation();
        (operation.Node, operation.Incarnation) = (node, _users[node].Incarnation);
        (operation.Remaining, operation.Completion, operation.Argument) = (bytes, completion, argument);
        (operation.Reads, operation.BytesPerBlock, operation.NotBeforeNs, operation.Slice) = (reads, 0, 0, long.MaxValue);
        operation.HasSync = false;
        return operation;
    }

    private void Enqueue(DiskTraffic traffic, WorkKind work, DiskOperation operation)
    {
        (operation.Traffic, operation.Work) = (traffic, work);
        Queue(operation);
        ServeNext();
    }

    private void Queue(DiskOperation operation)
    {
        _users[operation.Node].Tier.Queues[(int)operation.Traffic].Add(operation);
        ChangeWaiting(1);
    }

    /// <summary>If the device is free, gives it to the next tier that is ready. Every change of queues or tiers ends here.</summary>
    private void ServeNext()
    {
        bool holds = false;
        for (int step = 1; step <= _tiers.Count && _inService.Count == 0; step++)
        {
            int index = (_turn + step) % _tiers.Count;
            holds |= _tiers[index].Held.Count > 0;
            if (_tiers[index].Next is { } traffic)
            {
                _turn = index;
                Serve(_tiers[index], traffic);
            }
        }
        SetBusy(holds || _inService.Count > 0);
    }

    private void Serve(SpeedTier tier, DiskTraffic traffic)
    {
        if (tier.IsInGroup)
        {
            tier.TakePartOfGroup(_chunk, ref _inService);
        }
        else if (traffic == DiskTraffic.Durable && _settings.GroupCommit)
        {
            foreach (SpeedTier sharing in _tiers)
            {
                if (sharing.Next == traffic && !sharing.IsInGroup)
                    sharing.BeginGroup(_chunk, ref _inService);
            }
        }
        else
        {
            tier.Take(traffic, traffic == DiskTraffic.Background ? CountInChunk(tier.Queues[(int)traffic]) : 1, ref _inService);
        }
        ChangeWaiting(-_inService.Count);
        _syncTime = EndsWithSync(_inService) ? DrawSync() : Duration.Zero;
        Duration transfer = TransferTime(_inService);
        BookWork(transfer);
        _kernel.PostAfter(transfer + _syncTime, this);
    }

    /// <summary>How many of the first operations fill one chunk together; at least 1. If each had a turn of its own, small background
    /// writes would starve between large groups.</summary>
    private int CountInChunk(DiskQueue queue)
    {
        (int count, long room) = (0, _chunk);
        for (DiskOperation? operation = queue.First; operation is not null && NextPiece(operation) <= room; operation = operation.Next)
            (count, room) = (count + 1, room - NextPiece(operation));
        return count;
    }

    private static bool EndsWithSync(DiskQueue served)
    {
        for (DiskOperation? operation = served.First; operation is { Traffic: DiskTraffic.Durable }; operation = operation.Next)
        {
            if (operation.Remaining <= operation.Slice && !operation.HasSync)
                return true;
        }
        return false;
    }

    private Duration DrawSync() => _syncDraws is null
        ? _settings.SyncLatency
        : Bounded(_settings.SyncLatency.Nanoseconds * DeterministicMath.Exp(_settings.SyncSpread * _syncDraws.NextStandardNormal()));

    /// <summary>The bytes of an operation that are served in one turn.</summary>
    private long NextPiece(DiskOperation operation) =>
        Math.Min(operation.Remaining, operation.Traffic == DiskTraffic.Durable ? operation.Slice : _chunk);

    /// <summary>How long the bytes of a group of writes, or of a chunk, occupy the device.</summary>
    private Duration TransferTime(DiskQueue served)
    {
        DiskOperation first = served.First!;
        (long read, long written) = (0, 0);
        for (DiskOperation? operation = first; operation is not null; operation = operation.Next)
            (read, written) = operation.Reads ? (read + NextPiece(operation), written) : (read, written + NextPiece(operation));
        Duration transfer = _reads.TimeFor(new ByteCount(read)) + _settings.Bandwidth.TimeFor(new ByteCount(written));
        return first.BytesPerBlock == 0 || double.IsInfinity(_settings.ReadIops)
            ? transfer
            : Duration.Max(transfer, Duration.FromSeconds(read / first.BytesPerBlock / _settings.ReadIops));
    }

    /// <summary>Ends the turn of operations: each completes, or queues for its next chunk.</summary>
    private void Conclude(DiskQueue served)
    {
        DiskQueue done = default;
        while (served.Count > 0)
        {
            DiskOperation operation = served.Take();
            Count(operation);
            if (operation.Remaining > 0 && IsCurrent(operation))
                Queue(operation);
            else
                done.Add(operation);
        }
        // The disk continues before the completions fire, so their writes queue behind those that already wait.
        ServeNext();
        while (done.Count > 0)
            Complete(done.Take());
    }

    private void Complete(DiskOperation operation)
    {
        if (operation.NotBeforeNs > ClockOf(operation.Node) && IsCurrent(operation))
            new LateCompletion(this, operation).Schedule();
        else
            Finish(operation);
    }

    /// <summary>Fires the completion of an operation, or drops it if its node has crashed.</summary>
    private void Finish(DiskOperation operation)
    {
        if (!IsCurrent(operation))
        {
            Drop(operation);
            return;
        }
        _finished++;
        operation.Completion?.Fire(operation.Argument);
        operation.Completion = null;
        _operations.Return(operation);
    }

    private bool IsCurrent(DiskOperation operation) => _users[operation.Node].Incarnation == operation.Incarnation;

    /// <summary>A node that uses the disk.</summary>
    private struct User(SpeedTier tier)
    {
        public int Incarnation { get; set; }

        public long Written { get; set; }

        /// <summary>The tier of its speed. All its waiting and held operations are there.</summary>
        public SpeedTier Tier { get; set; } = tier;

        /// <summary>When its speed last changed, and what <see cref="ClockOf"/> showed then.</summary>
        public (VirtualTime At, double ClockNs) Changed { get; set; }

        /// <summary>Reads that only wait for their latency, in the order in which they were served.</summary>
        public LinkedList<LateCompletion> Late { get; } = [];
    }

    /// <summary>A pending completion. It is dropped if its node crashes.</summary>
    private sealed class LateCompletion(VirtualDisk disk, DiskOperation operation) : IKernelEvent
    {
        private LinkedListNode<LateCompletion>? _place;
        private long _moves;

        /// <summary>Sets the time by the node's current speed. The event for an earlier setting then does nothing.</summary>
        public void Schedule()
        {
            _place ??= disk._users[operation.Node].Late.AddLast(this);
            disk._kernel.PostAfter(disk.TimeUntil(operation.Node, operation.NotBeforeNs), this, ++_moves);
        }

        public void Fire(long argument)
        {
            if (argument != _moves)
                return;
            disk._users[operation.Node].Late.Remove(_place!);
            disk.Finish(operation);
        }
    }

    /// <summary>Acknowledges an unsynced write, which the disk still has to serve.</summary>
    private sealed class EarlyCompletion(VirtualDisk disk, int node, int incarnation, IKernelEvent completion) : IKernelEvent
    {
        public void Fire(long argument)
        {
            if (disk._users[node].Incarnation == incarnation)
                completion.Fire(argument);
        }
    }
}
