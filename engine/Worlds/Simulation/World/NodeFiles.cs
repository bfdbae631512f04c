using Aurigraph.Consensus.Log;
using Aurigraph.Experiment;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Storage;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>Follows the room that the files of one simulated node need: see <see cref="DiskFootprint"/>.</summary>
internal sealed class NodeFiles(SimulatedWorld world, SimulatedNode node)
{
    // The log at the last reading: its begin, and the number and bytes of its entries; and the bytes that it has dropped.
    private LogIndex _begin;
    private int _entries;
    private double _retained;
    private double _dropped;
    private double _logFiles;
    private long _unarchived;

    // What the node had archived when its disk was last emptied.
    private double _wipedArchive;
    private int _wipes;

    // With a retention: when each full segment of the archive was closed, oldest first, and how many have been deleted.
    private readonly Queue<VirtualTime> _closed = new();
    private long _deleted;
    private (long Accounts, double Bytes) _state = (-1, 0);

    /// <summary>The node.</summary>
    public SimulatedNode Node => node;

    /// <summary>Bytes that its disks have granted it.</summary>
    public double Granted { get; set; }

    /// <summary>Bytes that the files need now.</summary>
    public double Needed()
    {
        double archived = node.Stores.ArchivedBytes
            + ((double)world.Recorder.Commits.AppliedBy(node.Id).Index.Value * DiskFootprint.ArchiveBytesPerEntry);
        if (node.Wipes != _wipes)
        {
            (_wipes, _wipedArchive, _entries, _retained, _dropped, _logFiles, _deleted) = (node.Wipes, archived, 0, 0, 0, 0, 0);
            _closed.Clear();
        }
        return Log() + State() + (DiskFootprint.Archives(node.Container.Definition) ? Archive(Math.Max(0, archived - _wipedArchive)) : 0);
    }

    private double Archive(double written)
    {
        if (world.Experiment.Storage.Retention is { } retention)
        {
            while ((_deleted + _closed.Count + 1) * DiskFootprint.SegmentBytes <= written)
                _closed.Enqueue(world.Kernel.Now);
            for (; _closed.TryPeek(out VirtualTime at) && world.Kernel.Now - at > retention; _deleted++)
                _closed.Dequeue();
        }
        return DiskFootprint.Segments(Math.Min(written, _deleted * DiskFootprint.SegmentBytes), written);
    }

    private double Log()
    {
        StoredLog log = node.Stores.Durable;
        IReadOnlyList<LogEntry> entries = log.Entries;
        double written = _dropped + _retained;
        // A log is compacted or cut rarely, so most readings only add its new entries.
        bool hasShrunk = log.BeginIndex != _begin || entries.Count < _entries;
        if (hasShrunk)
            (_begin, _entries, _retained) = (log.BeginIndex, 0, 0);
        for (; _entries < entries.Count; _entries++)
            _retained += DiskFootprint.LogBytesPerEntry + (entries[_entries].Payload is BatchPayload batch ? batch.Reference.Bytes : 0);
        if (hasShrunk)
            _dropped = Math.Max(_dropped, written - _retained);
        // The files of entries that were kept for archives are deleted, and do not become spares.
        _logFiles -= Math.Max(0, _unarchived - node.Stores.UnarchivedBytes);
        _unarchived = node.Stores.UnarchivedBytes;
        double inUse = DiskFootprint.Segments(_dropped, _dropped + _retained) + _unarchived;
        return _logFiles = Math.Clamp(_logFiles, inUse, inUse + (DiskFootprint.SpareSegments * DiskFootprint.SegmentBytes));
    }

    private double State()
    {
        if (_state.Accounts != node.StateBytes)
            _state = (node.StateBytes, node.StateDiskBytes());
        return _state.Bytes;
    }
}
