using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Events;

/// <summary>Selects the events that a log contains.</summary>
public sealed record EventFilter
{
    /// <summary>Whether to include events that happen for every batch, entry or message.</summary>
    public bool IsFull { get; init; }

    /// <summary>The nodes whose events to include; empty for all.</summary>
    public IReadOnlySet<NodeId> Nodes { get; init; } = new HashSet<NodeId>();

    /// <summary>The first instant to include.</summary>
    public VirtualTime From { get; init; } = VirtualTime.Zero;

    /// <summary>The last instant to include.</summary>
    public VirtualTime To { get; init; } = VirtualTime.Never;

    /// <summary>Whether the log contains an event.</summary>
    public bool Includes(VirtualTime at, NodeEvent nodeEvent) =>
        (IsFull || !nodeEvent.IsDetail) && at >= From && at <= To && (Nodes.Count == 0 || Nodes.Contains(nodeEvent.Node));
}
