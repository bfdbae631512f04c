using Aurigraph.Measurement.Profiles;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Disk;

/// <content>Counters. The disk is busy while it works for any node, also a slowed one. Busy time includes the operation in progress;
/// bytes count when their transfer ends.</content>
public sealed partial class VirtualDisk
{
    private readonly BookedTime[] _work = [.. Enumerable.Range(0, (int)WorkKind.LogReads + 1).Select(_ => new BookedTime())];
    private bool _busy;
    private VirtualTime _busyCountedAt;
    private long _busyTime;
    private long _bytesRead;
    private long _randomReads;
    private long _syncs;
    private long _completed;
    private long _accepted;
    private long _bytesAccepted;
    private long _finished;
    private long _dropped;
    private long _bytesDropped;
    private int _waiting;
    private long _waitedArea;
    private VirtualTime _waitingSince;

    /// <summary>Operations that wait for the disk.</summary>
    public int Waiting => _waiting;

    /// <summary>Bytes that a node has written so far.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    public ByteCount BytesWritten(int node) => new(_users[node].Written);

    /// <summary>All counters at the current time. The difference between two snapshots covers the time between them.</summary>
    public DiskUsage Snapshot() => new()
    {
        At = _kernel.Now,
        Busy = new Duration(BusyTime),
        BytesWritten = new ByteCount(_users.Sum(u => u.Written)),
        BytesRead = new ByteCount(_bytesRead),
        RandomReads = _randomReads,
        Syncs = _syncs,
        Completed = _completed,
        WaitedArea = new Duration(WaitedArea),
    };

    /// <summary>Checks that all operations are finished, waiting, in service or dropped. Their bytes are compared while the disk is idle,
    /// because adding up those of queued operations would take too long.</summary>
    /// <exception cref="InvariantException">Operations or bytes are missing or counted twice.</exception>
    public void CheckConservation()
    {
        int queued = _tiers.Sum(t => t.Waiting);
        int late = _users.Sum(u => u.Late.Count);
        Conservation.Require("disk operations", entered: _accepted, done: _finished, waiting: queued,
            inService: _inService.Count + _tiers.Sum(t => t.Held.Count) + late, dropped: _dropped);
        Conservation.RequireEqual("waiting disk operations", _waiting, queued);
        if (!_busy)
        {
            Conservation.Require("bytes", entered: _bytesAccepted, done: _users.Sum(u => u.Written) + _bytesRead, waiting: 0,
                inService: 0, dropped: _bytesDropped);
        }
    }

    /// <summary>How long the device has served one kind of work so far, up to <see cref="WorkKind.LogReads"/>. The time that a fault adds
    /// is left out.</summary>
    internal Duration TimeOn(WorkKind work) => _work[(int)work].DoneBy(_kernel.Now);

    /// <summary>Divides a transfer among the operations in service, by their bytes.</summary>
    private void BookWork(Duration transfer)
    {
        double bytes = 0;
        for (DiskOperation? operation = _inService.First; operation is not null; operation = operation.Next)
            bytes += NextPiece(operation);
        for (DiskOperation? operation = _inService.First; operation is not null && bytes > 0; operation = operation.Next)
            _work[(int)operation.Work].Book(_kernel.Now, new Duration((long)(transfer.Nanoseconds * (NextPiece(operation) / bytes))));
        _work[(int)WorkKind.Syncs].Book(_kernel.Now, _syncTime);
    }

    private void Drop(DiskOperation operation)
    {
        _dropped++;
        _bytesDropped += operation.Remaining;
    }

    /// <summary>How long the disk has been busy so far, in nanoseconds.</summary>
    internal long BusyTime => _busyTime + (_busy ? (_kernel.Now - _busyCountedAt).Nanoseconds : 0);

    private void SetBusy(bool busy) => (_busyTime, _busyCountedAt, _busy) = (BusyTime, _kernel.Now, busy);

    private long WaitedArea => checked(_waitedArea + (_waiting * (_kernel.Now - _waitingSince).Nanoseconds));

    private void ChangeWaiting(int by)
    {
        _waitedArea = WaitedArea;
        _waitingSince = _kernel.Now;
        _waiting += by;
    }

    private void Count(DiskOperation operation)
    {
        long moved = NextPiece(operation);
        operation.Remaining -= moved;
        if (operation.Reads)
            _bytesRead += moved;
        else
            _users[operation.Node].Written += moved;
        if (operation.Remaining == 0)
            _completed++;
    }
}
