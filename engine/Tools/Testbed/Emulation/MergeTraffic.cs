using Aurigraph.Experiment;
using Aurigraph.Live.Disks;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Emulation;

/// <summary>Charges an emulated disk with what RocksDB flushes and merges. Its threads cannot be made to wait, so they take their time
/// from the nodes afterwards, in pieces between the nodes' own requests. Not thread-safe.</summary>
internal sealed class MergeTraffic(DiskSchedule disk)
{
    /// <summary>The share of the open bytes that is charged at each step, so that a burst is spread but no backlog can grow.</summary>
    private const double SharePerStep = 0.1;

    private readonly Dictionary<NodeThread, (long Read, long Written)> _charged = [];

    /// <summary>Follows a new thread, if it merges for this disk. What it has done so far is free.</summary>
    public void OnStarted(NodeThread thread)
    {
        bool usesDisk = disk.Stated.Containers.Any(c => string.Equals(c.Id, thread.Container, StringComparison.Ordinal));
        if (usesDisk && thread.IsMerger && thread.Bytes is { } bytes)
            _charged[thread] = bytes;
    }

    /// <summary>Forgets a thread that has ended.</summary>
    public void OnEnded(NodeThread thread) => _charged.Remove(thread);

    /// <summary>Charges the next piece.</summary>
    public void Step(VirtualTime now)
    {
        foreach ((NodeThread thread, (long Read, long Written) charged) in _charged.ToArray())
        {
            if (thread.Bytes is not { } done || done == charged)
                continue;
            (long read, long written) = (PieceOf(done.Read - charged.Read), PieceOf(done.Written - charged.Written));
            disk.Transfer(now, read, written);
            _charged[thread] = (charged.Read + read, charged.Written + written);
        }
    }

    private static long PieceOf(long open) => Math.Min(open, Math.Max(Granularity.DiskChunkBytes, (long)(open * SharePerStep)));
}
