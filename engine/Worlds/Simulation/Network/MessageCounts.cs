using Aurigraph.Experiment;

namespace Aurigraph.Simulation.Network;

/// <summary>Counters of one node: those behind <see cref="TrafficTotals"/>, and those that only the checks of conservation need.</summary>
internal struct MessageCounts
{
    /// <summary>Messages handed to the network, whatever became of them.</summary>
    internal long OfferedMessages;

    /// <summary>Messages dropped because the incarnation that sent them had ended.</summary>
    internal long DroppedMessages;

    /// <summary>Messages that were sent as part of a bundle, except for the first of each. A bundle counts as one sent message.</summary>
    internal long BundledMessages;

    /// <summary>Bytes sent through the host's local lane.</summary>
    internal long LocalBytes;

    /// <summary>Bytes sent through shared links.</summary>
    internal long LinkBytes;

    /// <summary>The part of <see cref="ReceivedBytes"/> in messages that are large enough for a pool.</summary>
    internal long LargeReceivedBytes;

    /// <summary>The part of <see cref="SentBytes"/> that another thread than the loop has written.</summary>
    internal long HandedOverBytes;

    internal long SentMessages;
    internal long SentBytes;
    internal long ReceivedMessages;
    internal long ReceivedBytes;
    internal long LostMessages;
    internal long LostBytes;
    internal long RefusedMessages;

    /// <summary>Adds the counters of another node.</summary>
    internal void Add(MessageCounts other)
    {
        OfferedMessages += other.OfferedMessages;
        DroppedMessages += other.DroppedMessages;
        BundledMessages += other.BundledMessages;
        LocalBytes += other.LocalBytes;
        LinkBytes += other.LinkBytes;
        SentMessages += other.SentMessages;
        SentBytes += other.SentBytes;
        HandedOverBytes += other.HandedOverBytes;
        ReceivedMessages += other.ReceivedMessages;
        ReceivedBytes += other.ReceivedBytes;
        LargeReceivedBytes += other.LargeReceivedBytes;
        LostMessages += other.LostMessages;
        LostBytes += other.LostBytes;
        RefusedMessages += other.RefusedMessages;
    }

    internal void Sent(long bytes)
    {
        SentMessages++;
        SentBytes += bytes;
    }

    internal void Received(long bytes)
    {
        ReceivedMessages++;
        ReceivedBytes += bytes;
        LargeReceivedBytes += bytes >= PooledBodies.BytesMin ? bytes : 0;
    }

    internal void Lost(long bytes)
    {
        LostMessages++;
        LostBytes += bytes;
    }
}
