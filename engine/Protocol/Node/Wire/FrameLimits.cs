using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>The largest frames of a network, and what fits into them. Both worlds take these sizes from here: a node that sends a larger
/// message stops, simulated or live, and a live node closes a connection on which one arrives.</summary>
/// <remarks>Release 0.2.0 derives the same sizes from a scenario, so its nodes accept every frame of this one.</remarks>
/// <param name="Bulk">The largest frame between nodes.</param>
/// <param name="Control">The largest frame on a control lane; at most <paramref name="Bulk"/>.</param>
/// <param name="Client">The largest frame between a load driver and a node.</param>
public sealed record FrameLimits(ByteCount Bulk, ByteCount Control, ByteCount Client)
{
    /// <summary>Room in a frame for all that surrounds its largest content.</summary>
    private const long Margin = 64_000;

    private const long AppendHeader = WireFormat.Frame + WireFormat.ConsensusHeader + WireFormat.DiskGeneration;

    /// <summary>The largest batch, whatever the scenario allows. A frame is one array, and a body is one record of the log.</summary>
    public static ByteCount BatchMax { get; } = new(1_000_000_000);

    /// <summary>The limits of a scenario that sets no size.</summary>
    public static FrameLimits Default { get; } = Of(new(10_000_000), new(32_000_000), new(250), ConsensusSettings.Default);

    /// <summary>Most bytes of entries in a message of the committed stream. A larger entry goes alone. A backlog leaves in such steps, so
    /// that a validator never reads a whole window from its disk at once.</summary>
    internal long StreamBytes => Math.Min(4_000_000, Bulk.Bytes - StreamBatch.Header);

    /// <summary>Most bytes of a snapshot that a frame holds.</summary>
    internal long SnapshotBytes => Bulk.Bytes - WireFormat.Frame - SnapshotChunk.Header;

    /// <summary>Most references in a proposal or a pull.</summary>
    internal int References => (int)((Control.Bytes - WireFormat.Frame - 5) / WireFormat.Reference);

    /// <summary>Derives the limits from the sizes of a scenario.</summary>
    /// <param name="peerBuffer"><c>network.peerBuffer</c>.</param>
    /// <param name="batch"><c>batching.maxBytes</c>.</param>
    /// <param name="transaction">A transaction with its signature.</param>
    /// <param name="consensus">The stated limits of appends.</param>
    public static FrameLimits Of(ByteCount peerBuffer, ByteCount batch, ByteCount transaction, ConsensusSettings consensus)
    {
        long bulk = Math.Min(Math.Max(peerBuffer.Bytes, Math.Min(batch.Bytes, Array.MaxLength) + Margin), Array.MaxLength);
        // A control frame holds at most one append without bodies.
        long append = Math.Min(consensus.MaxAppendBytes.Bytes, bulk) + (64L * consensus.MaxAppendEntries) + Margin;
        return new FrameLimits(new(bulk), new(Math.Min(append, bulk)), new(Math.Max(4_000_000, transaction.Bytes + Margin)));
    }

    /// <summary>Returns a size of frame that is enough for a batch.</summary>
    public static ByteCount For(ByteCount batch) => new(batch.Bytes + Margin);

    /// <summary>Whether a message with this batch alone fits into a frame. An append has the longest header.</summary>
    public bool Holds(ByteCount batch) => batch.Bytes + AppendHeader + WireFormat.EntryHeader + WireFormat.Reference + 1 <= Bulk.Bytes;

    /// <summary>The largest frame of a traffic class.</summary>
    public ByteCount Of(TrafficClass trafficClass) => trafficClass == TrafficClass.Control ? Control : Bulk;

    /// <summary>Returns the settings with limits of appends that fit into a frame. Limits that fit already stay as they are.</summary>
    public ConsensusSettings Fit(ConsensusSettings consensus)
    {
        long room = Bulk.Bytes - AppendHeader;
        if (consensus.MaxAppendBytes.Bytes <= room - ((long)WireFormat.EntryHeader * consensus.MaxAppendEntries))
            return consensus;
        long entries = Math.Min(consensus.MaxAppendEntries, room / (WireFormat.EntryHeader + WireFormat.Reference));
        long bytes = Math.Min(consensus.MaxAppendBytes.Bytes, room - (WireFormat.EntryHeader * entries));
        return consensus with { MaxAppendEntries = (int)entries, MaxAppendBytes = new ByteCount(bytes) };
    }
}
