using Akka.Actor;
using Aurigraph.Experiment;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>The state store of one simulated node. Checkpoints are written in the background, and a restart recovers the last durable one.
/// Flushed state is merged later. When merging falls behind, flushes wait, and when the write buffers are full, so does applying.</summary>
internal sealed class VirtualStateStore : IStateStore
{
    private readonly VirtualDisk _disk;
    private readonly int _onDisk;
    private readonly StoreShape _shape;
    private readonly double _bytesPerTransaction;
    private readonly Compaction _compaction;
    private readonly Flushing? _flushing;
    private readonly ICorePool _cores;
    private readonly NodeThreads? _threads;
    private readonly Pool<TellEvent> _tells;
    private LedgerState? _durable;
    private double _accountsRead;
    private double _flushed;
    private double _transactions;

    // Bytes of incoming snapshots that were written since the last one was restored.
    private long _staged;

    /// <summary>Creates an empty store.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="disk">The disk that holds the store.</param>
    /// <param name="cores">The cores used for reads and merges.</param>
    /// <param name="node">Index of the node within the container, from 0.</param>
    /// <param name="onDisk">Index of the node among those that share the disk, from 0.</param>
    /// <param name="shape">Provides the costs of the store.</param>
    /// <param name="isDurable">Whether the state is stored on disk.</param>
    /// <param name="bytesPerTransaction">The number of bytes that the ledger counts as changed per transaction; positive.</param>
    /// <param name="threads">The node's threads; null if checkpoints cost no CPU time.</param>
    public VirtualStateStore(
        Kernel kernel,
        VirtualDisk disk,
        ICorePool cores,
        int node,
        int onDisk,
        StoreShape shape,
        bool isDurable,
        double bytesPerTransaction,
        NodeThreads? threads = null)
    {
        (_cores, _threads) = (cores, threads);
        (_disk, _onDisk, _shape, IsDurable, _bytesPerTransaction) = (disk, onDisk, shape, isDurable, bytesPerTransaction);
        _compaction = new Compaction(disk, cores, node, onDisk, shape) { Shared = threads?.Pools.Merge };
        _flushing = threads is null ? null : new Flushing(threads, shape);
        Reader = new StateReader(disk, cores, node, onDisk, shape, threads);
        _tells = kernel.PoolOf<TellEvent>();
    }

    /// <inheritdoc/>
    public bool IsDurable { get; }

    /// <summary>Remembers writes that are not on the disk yet, although they were acknowledged; null if there are none.</summary>
    public PageCache? Cache { get; init; }

    /// <summary>Reads accounts before they are needed.</summary>
    public StateReader Reader { get; }

    /// <summary>The store's activity so far.</summary>
    public StoreUsage Usage =>
        new(Reader.Reads, Reader.Hits, Reader.Blocks, _accountsRead, _flushed + _compaction.Written)
        {
            Merged = _compaction.Written,
            Lookups = Reader.Lookups,
        };

    /// <summary>The size of the existing accounts and records in bytes.</summary>
    public long StateBytes => _shape.StateBytes;

    /// <inheritdoc cref="StoreShape.DiskBytes"/>
    public double DiskBytes() => _shape.DiskBytes();

    /// <summary>Bytes of state that were flushed but not merged yet.</summary>
    public long Debt => _compaction.Debt;

    /// <summary>A young ledger has fewer transfers to remember.</summary>
    private long RecentBytes => (long)(_shape.Model.RecentBytes * Math.Min(1, _transactions / RecentTransfers.Capacity));

    /// <inheritdoc cref="Compaction.TakeLeastDebt"/>
    public long TakeLeastDebt() => _compaction.TakeLeastDebt();

    /// <inheritdoc/>
    public LedgerState? Recover() => _durable;

    /// <inheritdoc/>
    public bool LookUp(long transactions, int batches, IActorRef replyTo, object completion) =>
        !Reader.ReadsRows || Reader.LookUp(transactions, batches, TellEvent.From(_tells, replyTo, completion));

    /// <summary>Not supported: where this model is the store, transactions have no content.</summary>
    public void ReadAccounts(AccountBook accounts) => throw new NotSupportedException("A modelled store keeps no balances.");

    /// <inheritdoc/>
    public void Checkpoint(LedgerState state, AccountChanges? changes, long bytes, IActorRef replyTo, object completion)
    {
        if (!IsDurable)
        {
            replyTo.Tell(completion);
            return;
        }
        WriteCheckpoint(state, bytes, new Reply(replyTo, completion));
    }

    /// <summary>Takes the time of a checkpoint.</summary>
    /// <param name="state">The state to remember; null if a real store does that.</param>
    /// <param name="bytes">Number of bytes that changed since the last checkpoint.</param>
    /// <param name="durable">Fires when the checkpoint is durable.</param>
    public void WriteCheckpoint(LedgerState? state, long bytes, IKernelEvent durable)
    {
        StoreModel model = _shape.Model;
        _transactions += bytes / _bytesPerTransaction;
        if (model.Whole is not { } whole || !model.WritesWhole(bytes / _bytesPerTransaction))
        {
            WriteChanges(state, bytes, durable);
            return;
        }
        IKernelEvent next = model.Records is null ? new CheckpointCompletion(this, state, 0, durable)
            : new RecordsWrite(this, state, bytes, durable);
        new WholeWrite(this, whole.Bytes, next).Fire(WholeWrite.Written);
    }

    /// <summary>Like <see cref="WriteCheckpoint"/>, but never writes all accounts.</summary>
    public void WriteChanges(LedgerState? state, long bytes, IKernelEvent durable)
    {
        StoreModel model = _shape.Model;
        long changed = model.HasStore ? (long)Math.Ceiling(model.ChangedBytes(bytes / _bytesPerTransaction)) : 0;
        var kept = new CheckpointCompletion(this, state, changed, durable) { Transactions = bytes / _bytesPerTransaction };
        var staged = new Staged(this, bytes, changed, kept);
        _shape.Wrote(kept.Transactions, RecentBytes);
        if (_threads is not { Meter: var meter })
        {
            staged.Fire(0);
            return;
        }
        double records = model.Records?.Changed(kept.Transactions) ?? 0, recordBytes = model.Records?.ChangedBytes(kept.Transactions) ?? 0;
        (StoreModel accounts, long accountBytes) = (model.OfAccounts(), (long)(changed - recordBytes));
        if (model.Pages > 0)
            _threads.Charge(NodeCost.CheckpointCopyPerByte, accountBytes);
        double cost = meter.Cost(NodeCost.CheckpointConstant, 1) + (accountBytes == 0 || accounts.StateBytesPerTransaction == 0 ? 0
            : model.Pages > 0 ? meter.Cost(NodeCost.CheckpointPerByte, accountBytes)
            : meter.Cost(NodeCost.StoreWritePerAccount, accountBytes / accounts.StateBytesPerTransaction * accounts.WritesPerTransaction));
        double rows = records + (model.Records?.AmendedRows(kept.Transactions) ?? 0);
        cost += meter.Cost(NodeCost.StoreWritePerAccount, rows) + meter.Cost(NodeCost.CheckpointPerByte, recordBytes);
        _cores.SubmitJob(_threads.Index, WorkMeter.Time(cost), 1, staged);
    }

    /// <inheritdoc/>
    /// <remarks>A modelled snapshot has its size before compression.</remarks>
    public long RoomFor(long accountBytes, long recordBytes) =>
        IsDurable ? (long)Math.Min(accountBytes + recordBytes, _shape.SnapshotRoom()) : 0;

    /// <inheritdoc/>
    public bool AwaitStaged(long bytes, IActorRef replyTo, object completion)
    {
        if (!IsDurable)
            return false;
        _staged += bytes;
        _disk.WriteBehind(_onDisk, bytes, new Reply(replyTo, completion));
        return true;
    }

    /// <inheritdoc/>
    public void Restore(LedgerState state, AccountBook? accounts, long bytes, IActorRef replyTo, object completion) =>
        WriteRestored(state, bytes, new Reply(replyTo, completion));

    /// <summary>Takes the time of replacing the state with a snapshot.</summary>
    /// <param name="state">The state to remember; null if a real store does that.</param>
    /// <param name="bytes">Size of the whole state in bytes.</param>
    /// <param name="durable">Fires when the state is durable.</param>
    public void WriteRestored(LedgerState? state, long bytes, IKernelEvent durable)
    {
        _compaction.Forget();
        Reader.Forget();
        long rest = Math.Max(0, bytes - _staged);
        _staged = 0;
        if (IsDurable)
            _disk.WriteBehind(_onDisk, rest, new CheckpointCompletion(this, state, 0, durable));
        else
            durable.Fire(0);
    }

    /// <summary>The node starts.</summary>
    public void Open()
    {
        Reader.Forget();
        _compaction.Resume();
    }

    /// <summary>The node crashed.</summary>
    public void Close()
    {
        _staged = 0;
        _compaction.Stop();
        _flushing?.Stop();
    }

    /// <summary>Empties the disk while the node is down.</summary>
    public void Wipe()
    {
        _compaction.Forget();
        _durable = null;
    }

    private void CompleteCheckpoint(LedgerState? state, long bytes)
    {
        // A small background write can overtake a larger one. A later state replaces an earlier one, never the reverse.
        if (state is not null && (_durable is null || state.Applied > _durable.Applied))
        {
            LedgerState? before = _durable;
            _durable = state;
            Cache?.Add(() => _durable = before);
        }
        if (bytes == 0)
            return;
        _accountsRead += bytes;
        _flushed += bytes * _shape.Model.FlushedPerByte;
        _flushing?.Add(bytes);
        _compaction.Add(bytes);
    }

    /// <summary>Writes a whole checkpoint as <see cref="WholeCheckpoint"/> describes. A crash drops its job or its write, which ends
    /// it.</summary>
    private sealed class WholeWrite(VirtualStateStore store, long bytes, IKernelEvent kept) : IKernelEvent
    {
        public const long Written = 0;
        private const long Prepared = 1;

        /// <summary>The write that switches to the new file.</summary>
        private const long SwitchBytes = StoreModel.BlockBytes;

        private long _left = bytes;

        public void Fire(long argument)
        {
            long piece = Math.Min(_left, WholeCheckpoint.PieceBytes);
            if (argument == Written && store._threads is { Meter: var meter, Index: var node })
            {
                double cost = piece == 0 ? meter.Cost(NodeCost.CheckpointConstant, 1) : meter.Cost(NodeCost.SyncCpu, 1)
                    + meter.Cost(NodeCost.CheckpointCopyPerByte, piece) + meter.Cost(NodeCost.WritePerByte, piece);
                store._cores.SubmitJob(node, WorkMeter.Time(cost), 1, this, Prepared);
                return;
            }
            _left -= piece;
            if (piece > 0)
                store._disk.WriteLarge(store._onDisk, piece, this, Written);
            else
                store._disk.Write(WorkKind.Checkpoints, store._onDisk, SwitchBytes + store.RecentBytes, kept);
        }
    }

    /// <summary>The records of a whole checkpoint follow its accounts.</summary>
    private sealed class RecordsWrite(VirtualStateStore store, LedgerState? state, long bytes, IKernelEvent durable) : IKernelEvent
    {
        public void Fire(long argument) => store.WriteChanges(state, bytes, durable);
    }

    private sealed class Reply(IActorRef replyTo, object completion) : IKernelEvent
    {
        public void Fire(long argument) => replyTo.Tell(completion);
    }

    /// <summary>A checkpoint whose CPU time is paid.</summary>
    private sealed class Staged(VirtualStateStore store, long bytes, long changed, CheckpointCompletion kept) : IKernelEvent
    {
        private bool _hasRoom;

        public void Fire(long argument)
        {
            if (!_hasRoom && store._flushing is { } flushing)
            {
                _hasRoom = true;
                flushing.Admit(this);
            }
            else if (store._shape.Model.HasStore)
            {
                store._compaction.Admit(changed, new Flush(store, changed, kept));
            }
            else
            {
                store._disk.WriteBehind(store._onDisk, bytes, kept);
            }
        }
    }

    /// <summary>Writes a checkpoint. It is durable when it is in the store's own log; the files follow in the background.</summary>
    private sealed class Flush(VirtualStateStore store, long bytes, CheckpointCompletion kept) : IKernelEvent
    {
        public void Fire(long argument)
        {
            StoreModel model = store._shape.Model;
            long logged = (long)Math.Round(bytes * model.LoggedPerByte) + store.RecentBytes;
            store._disk.Write(WorkKind.StateWrites, store._onDisk, logged, kept);
            store._disk.WriteBehind(store._onDisk, (long)Math.Round(bytes * model.FlushedPerByte));
        }
    }

    private sealed class CheckpointCompletion(VirtualStateStore store, LedgerState? state, long bytes, IKernelEvent durable) : IKernelEvent
    {
        public double Transactions { get; init; }

        public void Fire(long argument)
        {
            store.Reader.Release(Transactions);
            store.CompleteCheckpoint(state, bytes);
            durable.Fire(0);
        }
    }
}
