using System.Runtime.CompilerServices;
using Aurigraph.Experiment;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Disk;

/// <summary>
/// The disk of a container or a host, shared by its nodes.
/// <para>Model. The disk is a single server. A durable write takes bytes / bandwidth plus one sync; writes that arrive during a sync share
/// the next one (group commit). Reads and background writes take bytes / bandwidth, in chunks and without a sync. Scattered reads are also
/// limited by the number of blocks that the device can read per second. Durable groups, read chunks and background chunks are served in
/// turn, so none of them starves, and a durable write waits for at most one chunk of each other kind. A read can have an additional latency
/// during which the disk serves other requests, since devices handle many reads at once.</para>
/// <para>A slowed node does not slow other nodes. Its operations pass the disk as usual, and then a stage of its own that handles them one
/// after the other and takes (1 / factor - 1) times the disk time of the node's part. Latency and throughput are then those of a disk at
/// that fraction of the speed.</para>
/// <para>When a node crashes, its completions that have not fired are dropped. A group in progress keeps the disk busy until it
/// ends.</para>
/// <para>Not modelled: seeks, caches and queues inside the device, content.</para>
/// </summary>
public sealed partial class VirtualDisk : IKernelEvent
{
    private const int Kinds = 3;

    private readonly Kernel _kernel;
    private readonly DiskSettings _settings;
    private readonly Pool<DiskOperation> _operations;
    private readonly long _chunk;
    private readonly Bandwidth _reads;
    private readonly User[] _users;
    private InlineArray3<DiskQueue> _queues;
    private DiskQueue _inService;
    private DiskTraffic _serving;
    private bool _busy;
    private long _groups;

    /// <summary>Creates an idle disk.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="settings">Sync latency, bandwidth and the number of nodes.</param>
    /// <exception cref="ArgumentException">A setting is out of its range.</exception>
    public VirtualDisk(Kernel kernel, DiskSettings settings)
    {
        settings.Validate();
        _kernel = kernel;
        _settings = settings;
        // If transfers take no time, operations need not be split into chunks.
        _reads = settings.ReadBandwidth ?? settings.Bandwidth;
        _chunk = IsFree ? long.MaxValue : settings.Chunk.Bytes;
        _operations = kernel.PoolOf<DiskOperation>();
        _users = [.. Enumerable.Range(0, settings.Nodes).Select(_ => new User())];
    }

    /// <summary>The kernel that runs the disk.</summary>
    internal Kernel Kernel => _kernel;

    /// <summary>Writes bytes and makes them durable. With <see cref="SyncMode.None"/> the completion fires at once, before the bytes are
    /// durable; they still load the disk.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    /// <param name="bytes">Not negative.</param>
    /// <param name="completion">Fires when the bytes are durable. Completions of a node fire in the order of its writes.</param>
    /// <param name="argument">Passed to the completion.</param>
    public void Write(int node, long bytes, IKernelEvent completion, long argument = 0)
    {
        if (_settings.Sync != SyncMode.None)
        {
            Enqueue(DiskTraffic.Durable, Accept(node, bytes, completion, argument));
            return;
        }
        DiskOperation operation = Accept(node, bytes, null, 0);
        _kernel.Post(new EarlyCompletion(this, node, operation.Incarnation, completion), argument);
        Enqueue(DiskTraffic.Background, operation);
    }

    /// <summary>Writes bytes in the background, without a sync.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    /// <param name="bytes">Not negative.</param>
    /// <param name="completion">Fires when the bytes are written; may be null.</param>
    /// <param name="argument">Passed to the completion.</param>
    public void WriteBehind(int node, long bytes, IKernelEvent? completion = null, long argument = 0) =>
        Enqueue(DiskTraffic.Background, Accept(node, bytes, completion, argument));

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
        (operation.Reads, operation.NotBefore) = (true, _kernel.Now + (latency * Slowdown(node)));
        Enqueue(DiskTraffic.Read, operation);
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
        (operation.BytesPerBlock, operation.NotBefore) = ((double)bytes / blocks, _kernel.Now + (latency * Slowdown(node)));
        Enqueue(DiskTraffic.Read, operation);
    }

    /// <summary>Reads bytes in the background.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    /// <param name="bytes">Not negative.</param>
    /// <param name="completion">Fires when the bytes are read.</param>
    /// <param name="argument">Passed to the completion.</param>
    public void ReadBehind(int node, long bytes, IKernelEvent completion, long argument = 0) =>
        Enqueue(DiskTraffic.Background, Accept(node, bytes, completion, argument, reads: true));

    /// <summary>The factor by which a node's disk latencies are longer; 1 unless the node is slowed.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    internal double Slowdown(int node) => 1 / _users[node].Factor;

    /// <summary>Whether writes take no time apart from syncs.</summary>
    internal bool IsUnlimited => _settings.Bandwidth.IsUnlimited;

    /// <summary>Whether reads and writes take no time apart from syncs.</summary>
    internal bool IsFree => _settings.Bandwidth.IsUnlimited && _reads.IsUnlimited && double.IsInfinity(_settings.ReadIops);

    /// <summary>Sets the speed of a node's disk operations; 1 is full speed. When the speed rises, operations in progress get faster
    /// too.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    /// <param name="factor">In (0, 1].</param>
    public void SetSpeed(int node, double factor)
    {
        if (!(factor > 0 && factor <= 1))
            throw new ArgumentOutOfRangeException(nameof(factor), factor, "A speed factor lies in (0, 1].");
        double before = _users[node].Factor;
        _users[node].Factor = factor;
        if (factor > before)
            ShortenDelays(ref _users[node], before / factor);
    }

    /// <summary>Shortens the delays that remain in a node's slow stage, so that a stall ends together with its cause.</summary>
    private void ShortenDelays(ref User user, double share)
    {
        VirtualTime Sooner(VirtualTime at) => at <= _kernel.Now ? at : _kernel.Now + ((at - _kernel.Now) * share);
        user.BusyUntil = Sooner(user.BusyUntil);
        LateCompletion[] late = [.. user.Late];
        user.Late.Clear();
        foreach (LateCompletion completion in late)
            completion.Move(Sooner(completion.At));
    }

    /// <summary>Drops all operations of a node that crashed. None of their completions fires.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    public void Cancel(int node)
    {
        _users[node].Incarnation++;
        _users[node].BusyUntil = VirtualTime.Zero;
        foreach (ref DiskQueue queue in _queues)
        {
            int before = queue.Count;
            for (int i = 0; i < before; i++)
            {
                DiskOperation operation = queue.Take();
                if (operation.Node == node)
                    Drop(operation);
                else
                    queue.Add(operation);
            }
            ChangeWaiting(queue.Count - before);
        }
    }

    /// <summary>The group or chunk in progress is done.</summary>
    void IKernelEvent.Fire(long argument)
    {
        _busyTime += (_kernel.Now - _startedAt).Nanoseconds;
        _groups++;
        _syncs += _serving == DiskTraffic.Durable ? 1 : 0;
        DiskTraffic served = _serving;
        DiskQueue done = _inService;
        _inService = default;
        for (DiskOperation? operation = done.First; operation is not null; operation = operation.Next)
            Count(served, operation);
        if (done.First!.Remaining > 0 && IsCurrent(done.First))
            Enqueue(served, done.Take());
        // The disk continues before the completions fire, so their writes queue behind those that already wait.
        ServeNext();
        for (DiskOperation? operation = done.First; operation is not null; operation = operation.Next)
            Delay(served, operation);
        while (done.Count > 0)
            Complete(done.Take());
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
        (operation.Bytes, operation.Remaining, operation.Completion, operation.Argument) = (bytes, bytes, completion, argument);
        (operation.Reads, operation.BytesPerBlock, operation.NotBefore) = (reads, 0, VirtualTime.Zero);
        return operation;
    }

    private void Enqueue(DiskTraffic traffic, DiskOperation operation)
    {
        _queues[(int)traffic].Add(operation);
        ChangeWaiting(1);
        if (!_busy)
            ServeNext();
    }

    private void ServeNext()
    {
        _busy = false;
        for (int turn = 1; turn <= Kinds && _waiting > 0; turn++)
        {
            var traffic = (DiskTraffic)(((int)_serving + turn) % Kinds);
            if (_queues[(int)traffic].Count > 0)
            {
                Serve(traffic);
                return;
            }
        }
    }

    private void Serve(DiskTraffic traffic)
    {
        ref DiskQueue queue = ref _queues[(int)traffic];
        int taken = traffic == DiskTraffic.Durable && _settings.GroupCommit ? queue.Count : 1;
        long bytes = 0;
        for (int i = 0; i < taken; i++)
        {
            DiskOperation operation = queue.Take();
            bytes += operation.Remaining;
            _inService.Add(operation);
        }
        ChangeWaiting(-taken);
        if (traffic != DiskTraffic.Durable)
            bytes = Math.Min(bytes, _chunk);
        _busy = true;
        _serving = traffic;
        _startedAt = _kernel.Now;
        _kernel.PostAfter(traffic == DiskTraffic.Durable
            ? _settings.Bandwidth.TimeFor(new ByteCount(bytes)) + _settings.SyncLatency
            : TimeFor(_inService.First!, bytes), this);
    }

    /// <summary>How long an operation's bytes occupy the device.</summary>
    private Duration TimeFor(DiskOperation operation, long bytes)
    {
        if (!operation.Reads)
            return _settings.Bandwidth.TimeFor(new ByteCount(bytes));
        Duration transfer = _reads.TimeFor(new ByteCount(bytes));
        return operation.BytesPerBlock == 0 || double.IsInfinity(_settings.ReadIops)
            ? transfer
            : Duration.Max(transfer, Duration.FromSeconds(bytes / operation.BytesPerBlock / _settings.ReadIops));
    }

    /// <summary>Adds an operation to its node's slow stage: the time for its bytes, and one sync per group.</summary>
    private void Delay(DiskTraffic served, DiskOperation operation)
    {
        ref User user = ref _users[operation.Node];
        if (user.Factor >= 1 || !IsCurrent(operation))
            return;
        Duration own = TimeFor(operation, operation.Bytes);
        if (served == DiskTraffic.Durable && user.LastGroup != _groups)
            own += _settings.SyncLatency;
        user.LastGroup = _groups;
        user.BusyUntil = VirtualTime.Max(user.BusyUntil, _kernel.Now) + (own * ((1 / user.Factor) - 1));
    }

    private void Complete(DiskOperation operation)
    {
        var at = VirtualTime.Max(_users[operation.Node].BusyUntil, operation.NotBefore);
        if (at > _kernel.Now && operation.Completion is not null && IsCurrent(operation))
            new LateCompletion(this, operation).Move(at);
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

    /// <summary>A node that uses the disk, with the stage that delays its operations while it is slowed.</summary>
    private struct User()
    {
        public int Incarnation { get; set; }

        public long Written { get; set; }

        public double Factor { get; set; } = 1;

        public VirtualTime BusyUntil { get; set; }

        public long LastGroup { get; set; }

        /// <summary>Pending completions, in the order of their requests.</summary>
        public LinkedList<LateCompletion> Late { get; } = [];
    }

    /// <summary>A pending completion. It is dropped if its node crashes.</summary>
    private sealed class LateCompletion(VirtualDisk disk, DiskOperation operation) : IKernelEvent
    {
        private LinkedListNode<LateCompletion>? _place;
        private long _moves;

        /// <summary>The time at which it fires.</summary>
        public VirtualTime At { get; private set; }

        /// <summary>Sets a new time. The event for the earlier one then does nothing.</summary>
        public void Move(VirtualTime at)
        {
            At = at;
            _place = disk._users[operation.Node].Late.AddLast(this);
            disk._kernel.PostAt(at, this, ++_moves);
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
