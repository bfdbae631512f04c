using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Snapshots;

/// <summary>Checks that the disk has room for a snapshot beside the old state. A node that filled its disk would stop, so it rather keeps
/// the old state, says how much it lacks, and takes a snapshot once there is room.</summary>
/// <remarks>How well records compress is known only when they arrive. So the check is repeated for each chunk.</remarks>
/// <param name="self">The node.</param>
/// <param name="ports">Its stores and its probe.</param>
internal sealed class SnapshotRoom(NodeId self, NodePorts ports)
{
    // The free bytes when the current snapshot began.
    private long _freeAtStart;

    // The bytes of its records that were tried with compression, and their size afterwards.
    private (double Plain, double Stored) _sampled;

    // The room that each byte of the last refused snapshot would have needed; 0 if none was refused.
    private double _roomPerByte;
    private LogIndex _reported;

    /// <summary>Whether to take the first chunk of a snapshot. After a refusal, the node waits for the room that it has lacked.</summary>
    public bool MayBegin(SnapshotChunk chunk)
    {
        (_freeAtStart, _sampled) = (ports.Log.FreeBytes, default);
        long lacking = (long)(chunk.Total * _roomPerByte) - _freeAtStart;
        if (lacking > 0)
            Report(chunk, lacking);
        return lacking <= 0;
    }

    /// <summary>Whether the rest of a snapshot fits, after a chunk was taken.</summary>
    /// <param name="chunk">The chunk.</param>
    /// <param name="recordsAt">The offset at which the snapshot's records begin.</param>
    public bool HoldsRest(SnapshotChunk chunk, long recordsAt)
    {
        (long free, long received) = (ports.Log.FreeBytes, chunk.Offset + chunk.Length);
        (long accounts, long records) = (Math.Max(0, recordsAt - received), chunk.Total - Math.Max(recordsAt, received));
        if (free == long.MaxValue || ports.State.RoomFor(accounts, records) <= free)
            return true;
        double share = StoredShare(chunk, recordsAt);
        long lacking = ports.State.RoomFor(accounts, (long)(records * share)) - free;
        if (lacking <= 0)
            return true;
        // Other writers may have filled the disk meanwhile, which is not this snapshot's need.
        long whole = ports.State.RoomFor(recordsAt, (long)((chunk.Total - recordsAt) * share));
        _roomPerByte = (double)Math.Min(whole, _freeAtStart + lacking) / chunk.Total;
        Report(chunk, lacking);
        return false;
    }

    /// <summary>The share is 0 until the first records have arrived.</summary>
    private double StoredShare(SnapshotChunk chunk, long recordsAt)
    {
        ReadOnlySpan<byte> sample = chunk.Content.Span[(int)Math.Clamp(recordsAt - chunk.Offset, 0, chunk.Content.Length)..];
        if (!sample.IsEmpty && ports.State.Records is { } store)
            _sampled = (_sampled.Plain + sample.Length, _sampled.Stored + (sample.Length * store.StoredShare(sample)));
        return _sampled.Stored / Math.Max(1, _sampled.Plain);
    }

    private void Report(SnapshotChunk chunk, long lacking)
    {
        if (_reported != chunk.Mark.Index)
            ports.Probe.On(new SnapshotLacksRoom(self, chunk.Total, lacking));
        _reported = chunk.Mark.Index;
    }
}
