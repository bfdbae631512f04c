using Aurigraph.Simulation.Cores;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>A node on the network, over all its incarnations.</summary>
public sealed class NetworkNode
{
    internal NetworkNode(NodeId id, int index, NetworkContainer container, int indexInContainer, string? region)
    {
        (Id, Index, Container, IndexInContainer, Region) = (id, index, container, indexInContainer, region);
        (Name, Cores) = (id.ToString(), container.Cores);
    }

    /// <summary>The node's ID.</summary>
    public NodeId Id { get; }

    /// <summary>The container whose NIC and cores the node uses.</summary>
    public NetworkContainer Container { get; }

    /// <summary>The node's index within its container, from 0. The core pool charges messages to it.</summary>
    public int IndexInContainer { get; }

    /// <summary>The node's region; null when the scenario names none.</summary>
    public string? Region { get; }

    /// <summary>The cores of its container.</summary>
    internal ICorePool Cores { get; }

    /// <summary>Whether an incarnation of the node is connected.</summary>
    public bool IsConnected => Incarnation is not null;

    /// <summary>Bytes sent through the host's NIC.</summary>
    public long EgressBytes { get; internal set; }

    /// <summary>Bytes received through the host's NIC.</summary>
    public long IngressBytes { get; internal set; }

    /// <summary>Messages sent, received and lost, including local ones.</summary>
    public TrafficTotals Totals => new(
        Counts.SentMessages,
        Counts.SentBytes,
        Counts.ReceivedMessages,
        Counts.ReceivedBytes,
        Counts.LostMessages,
        Counts.LostBytes,
        Counts.RefusedMessages);

    /// <summary>The CPU time of compressing and decompressing its messages so far, in nanoseconds.</summary>
    internal double CompressionNs { get; set; }

    /// <summary>The CPU time of waking a thread for a large write, in nanoseconds; null if the node makes all writes on its loop (see
    /// <see cref="Experiment.LargeSends"/>).</summary>
    internal Func<double>? HandOverSend { get; set; }

    internal string Name { get; }

    internal int Index { get; }

    internal NodeIncarnation? Incarnation { get; set; }

    /// <summary>The faults that repeat messages to this node; the newest applies.</summary>
    internal List<MessageRepeater>? Repeaters { get; set; }

    /// <summary>Running totals. This is a field so that they can be updated in place.</summary>
    internal MessageCounts Counts;

    /// <summary>The paths to those peers for which there was a message or a fault.</summary>
    internal NodeMap<NetworkPath> Paths { get; } = new();

    /// <summary>The paths, in the order in which their peers were added.</summary>
    internal IEnumerable<NetworkPath> PathsInOrder => Paths.Values().OrderBy(p => p.To.Index);

    /// <inheritdoc/>
    public override string ToString() => Name;
}
