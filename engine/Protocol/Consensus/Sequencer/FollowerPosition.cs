using Aurigraph.Consensus.Replication;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Sequencer;

/// <summary>How far the sequencer has sent its log to one follower.</summary>
internal sealed class FollowerPosition(NodeId node, InflightWindow window)
{
    /// <summary>The follower.</summary>
    public NodeId Node { get; } = node;

    /// <summary>The messages with entries that it has not confirmed.</summary>
    public InflightWindow Window { get; } = window;

    /// <summary>The next entry to send.</summary>
    public LogIndex Next { get; set; }

    /// <summary>The last index that it has reported as durable.</summary>
    public LogIndex Confirmed { get; set; }

    /// <summary>The last index of the snapshot on its way; 0 if there is none.</summary>
    public LogIndex Snapshot { get; set; }

    /// <summary>Whether the transport has no room for messages to it.</summary>
    public bool IsTransportFull { get; set; }

    /// <summary>Reports of a gap before this time do not count: every message beyond the gap causes one.</summary>
    public Duration RewindsFrom { get; set; }

    /// <summary>Continues after an index, because later messages did not arrive.</summary>
    public void ContinueAfter(LogIndex index)
    {
        Next = index.Next;
        Window.Clear();
    }
}
