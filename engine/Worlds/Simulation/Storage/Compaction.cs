using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>
/// Merges one node's state store in the background, and delays flushes when merging falls behind.
/// <para>Model. State that was flushed but not merged yet is the debt. Threads pay it off in pieces: each reads a piece, merges it on a
/// core and writes it. On the disk this is background traffic. While there is debt, a flush waits until part of the debt, a share of the
/// flush's own size, has been paid off. The share rises from nothing at <see cref="StoreModel.SlowdownBytes"/> to all of it at
/// <see cref="StoreModel.StopBytes"/>; above that, the store accepts no more than it merges.</para>
/// </summary>
internal sealed class Compaction : IKernelEvent
{
    private const double PieceOnDisk = 2e6;
    private const long ReadDone = 0;
    private const long MergeDone = 1;
    private const long WriteDone = 2;

    // The argument of an event has the step in its lowest bits, and the size of the piece above them.
    private const int StepBits = 2;

    private readonly VirtualDisk _disk;
    private readonly ICorePool _cores;
    private readonly int _node;
    private readonly int _onDisk;
    private readonly StoreShape _shape;
    private long _debt;
    private long _leastDebt;
    private (int Pieces, long Bytes) _inProgress;
    private WaitingFlush? _waiting;

    /// <summary>Creates a compaction without debt.</summary>
    /// <param name="disk">The disk to read from and write to.</param>
    /// <param name="cores">The cores to merge on.</param>
    /// <param name="node">Index of the node within the container, from 0.</param>
    /// <param name="onDisk">Index of the node among those that share the disk, from 0.</param>
    /// <param name="shape">Provides the costs of merging.</param>
    public Compaction(VirtualDisk disk, ICorePool cores, int node, int onDisk, StoreShape shape) =>
        (_disk, _cores, _node, _onDisk, _shape) = (disk, cores, node, onDisk, shape);

    /// <summary>The threads that merge for all nodes of the process; null if each has its own.</summary>
    public JobThreads? Shared { get; init; }

    /// <summary>Bytes of state that were flushed but not merged yet.</summary>
    public long Debt => _debt;

    /// <summary>Bytes that merging has written so far.</summary>
    public double Written { get; private set; }

    /// <summary>Returns the lowest <see cref="Debt"/> since the last call, in bytes. Samples of the debt itself can miss the short pauses
    /// of a thread that just keeps up, and so show growth where there is none.</summary>
    public long TakeLeastDebt()
    {
        long least = Math.Min(_leastDebt, _debt);
        _leastDebt = _debt;
        return least;
    }

    /// <summary>Lets a flush continue, now or when enough debt has been paid off. Only one flush can wait.</summary>
    /// <param name="bytes">Bytes of state in the flush.</param>
    /// <param name="flush">Fires when the flush can continue.</param>
    /// <exception cref="InvalidOperationException">Another flush is waiting.</exception>
    public void Admit(long bytes, IKernelEvent flush)
    {
        if (_waiting is not null)
            throw new InvalidOperationException($"A flush of {bytes} bytes came while another one was waiting.");
        double slack = (Model.StopBytes - Model.SlowdownBytes).Bytes;
        double share = Math.Clamp((_debt + bytes - Model.SlowdownBytes.Bytes) / slack, 0, 1);
        _waiting = new WaitingFlush(Math.Max(0, _debt - (long)(share * bytes)), flush);
        Release();
    }

    /// <summary>Adds flushed state to the debt.</summary>
    public void Add(long bytes)
    {
        if (Model.MergedPerByte == 0)
            return;
        _leastDebt = Math.Min(_leastDebt, _debt);
        _debt += bytes;
        Next();
    }

    /// <summary>The state was replaced. Only the pieces in progress remain to be merged, and a waiting flush continues.</summary>
    public void Forget()
    {
        _debt = _inProgress.Bytes;
        if (_waiting is { } held)
        {
            _waiting = null;
            held.Flush.Fire(0);
        }
    }

    /// <summary>The node crashed. The pieces in progress are lost and must be merged again.</summary>
    public void Stop()
    {
        _inProgress = default;
        _waiting = null;
    }

    /// <summary>The node restarted: merging continues.</summary>
    public void Resume() => Next();

    /// <summary>A step of a piece is done.</summary>
    void IKernelEvent.Fire(long argument)
    {
        long piece = argument >> StepBits;
        switch (argument - (piece << StepBits))
        {
            case ReadDone:
                var cost = new Duration((long)Math.Round(piece * Model.MergeCpuPerByteNs));
                if (Shared is null)
                    _cores.SubmitJob(_node, cost, 1, this, Argument(piece, MergeDone));
                else
                    Shared.Submit(_node, cost, 1, this, Argument(piece, MergeDone));
                break;
            case MergeDone:
                _disk.WriteBehind(_onDisk, OnDisk(piece), this, Argument(piece, WriteDone));
                break;
            default:
                Written += piece * Model.MergedPerByte;
                _debt -= piece;
                _inProgress = (_inProgress.Pieces - 1, _inProgress.Bytes - piece);
                Release();
                Next();
                break;
        }
    }

    private StoreModel Model => _shape.Model;

    /// <summary>On a disk without a limit, the threads split the whole debt.</summary>
    private long PieceBytes => _disk.IsUnlimited || Model.MergedPerByte == 0 ? (_debt + Model.MergeThreads - 1) / Model.MergeThreads
        : Math.Max(1, (long)(PieceOnDisk / Model.MergedPerByte));

    private static long Argument(long piece, long step) => (piece << StepBits) + step;

    private void Next()
    {
        while (_inProgress.Pieces < Model.MergeThreads && _debt > _inProgress.Bytes)
        {
            long piece = Math.Min(_debt - _inProgress.Bytes, PieceBytes);
            _inProgress = (_inProgress.Pieces + 1, _inProgress.Bytes + piece);
            _disk.ReadBehind(_onDisk, (long)(OnDisk(piece) * Model.MergeReadShare), this, Argument(piece, ReadDone));
        }
    }

    private void Release()
    {
        if (_waiting is not { } held || _debt > held.Debt)
            return;
        _waiting = null;
        held.Flush.Fire(0);
    }

    private long OnDisk(long bytes) => (long)Math.Round(bytes * Model.MergedPerByte);

    /// <summary>A waiting flush.</summary>
    /// <param name="Debt">The flush continues when the debt has fallen to this value.</param>
    /// <param name="Flush">Fires when the flush can continue.</param>
    private sealed record WaitingFlush(long Debt, IKernelEvent Flush);
}
