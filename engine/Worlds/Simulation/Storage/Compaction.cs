using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>
/// Merges one node's state store in the background, and delays flushes when merging falls behind.
/// <para>Model. State that was flushed but not merged yet is the debt. One thread pays it off in pieces: it reads a piece, merges it on a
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

    private readonly VirtualDisk _disk;
    private readonly ICorePool _cores;
    private readonly int _node;
    private readonly int _onDisk;
    private readonly StoreShape _shape;
    private long _debt;
    private long _leastDebt;
    private long _piece;
    private WaitingFlush? _waiting;

    /// <summary>Creates a compaction without debt.</summary>
    /// <param name="disk">The disk to read from and write to.</param>
    /// <param name="cores">The cores to merge on.</param>
    /// <param name="node">Index of the node within the container, from 0.</param>
    /// <param name="onDisk">Index of the node among those that share the disk, from 0.</param>
    /// <param name="shape">Provides the costs of merging.</param>
    public Compaction(VirtualDisk disk, ICorePool cores, int node, int onDisk, StoreShape shape) =>
        (_disk, _cores, _node, _onDisk, _shape) = (disk, cores, node, onDisk, shape);

    /// <summary>The thread that merges for all nodes of the process; null if each has its own.</summary>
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

    /// <summary>The state was replaced. Only the piece in progress remains to be merged, and a waiting flush continues.</summary>
    public void Forget()
    {
        _debt = _piece;
        if (_waiting is { } held)
        {
            _waiting = null;
            held.Flush.Fire(0);
        }
    }

    /// <summary>The node crashed. The piece in progress is lost and must be merged again.</summary>
    public void Stop()
    {
        _piece = 0;
        _waiting = null;
    }

    /// <summary>The node restarted: merging continues.</summary>
    public void Resume() => Next();

    /// <summary>A step of the current piece is done.</summary>
    void IKernelEvent.Fire(long argument)
    {
        switch (argument)
        {
            case ReadDone:
                var cost = new Duration((long)Math.Round(_piece * Model.MergeCpuPerByteNs));
                if (Shared is null)
                    _cores.SubmitJob(_node, cost, 1, this, MergeDone);
                else
                    Shared.Submit(_node, cost, 1, this, MergeDone);
                break;
            case MergeDone:
                _disk.WriteBehind(_onDisk, OnDisk(_piece), this, WriteDone);
                break;
            default:
                Written += _piece * Model.MergedPerByte;
                _debt -= _piece;
                _piece = 0;
                Release();
                Next();
                break;
        }
    }

    private StoreModel Model => _shape.Model;

    private long PieceBytes =>
        _disk.IsUnlimited || Model.MergedPerByte == 0 ? long.MaxValue : Math.Max(1, (long)(PieceOnDisk / Model.MergedPerByte));

    private void Next()
    {
        if (_piece > 0 || _debt == 0)
            return;
        _piece = Math.Min(_debt, PieceBytes);
        _disk.ReadBehind(_onDisk, (long)(OnDisk(_piece) * Model.MergeReadShare), this, ReadDone);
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
