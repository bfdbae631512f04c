using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>
/// Network faults: cut and degraded paths.
/// <para>While a path is cut, messages that would enter the sender's NIC and messages that arrive are lost, as if the connection broke each
/// time. The sender does not notice: its buffer drains, and it still pays the CPU cost. Credits still return, so a path that is cut in one
/// direction does not stall the other. A message sent before a cut that arrives after it has healed is delivered.</para>
/// </summary>
public sealed partial class VirtualNetwork
{
    // The active cuts. Paths are created on first use, so a cut costs nothing for nodes that never talk to each other.
    private readonly List<Func<NetworkNode, NetworkNode, bool>> _cuts = [];

    /// <summary>Raised when a cut has begun or healed.</summary>
    internal event Action? CutsChanged;

    /// <summary>Raised when the connections between two nodes were reset.</summary>
    internal event Action<NodeId, NodeId>? WasReset;

    /// <summary>Cuts the paths in both directions between nodes that are in groups but share none. A node in several groups is a bridge. A
    /// node in no group reaches all others.</summary>
    /// <param name="groups">At least one group. "rest" must already be resolved to nodes.</param>
    /// <exception cref="ArgumentException">A group names a node twice, or names one that does not exist.</exception>
    /// <param name="isOneWay">Whether only traffic from the first group to the others is cut.</param>
    public NetworkFault Partition(IReadOnlyList<IReadOnlyList<NodeId>> groups, bool isOneWay = false)
    {
        var memberships = new List<int>?[_nodes.Count];
        for (int group = 0; group < groups.Count; group++)
        {
            foreach (NodeId id in groups[group])
            {
                List<int> membership = memberships[Find(id).Index] ??= [];
                if (membership.Contains(group))
                {
                    throw new ArgumentException(
                        $"Group {group + 1} of the partition names {id} twice; name each node once per group.", nameof(groups));
                }
                membership.Add(group);
            }
        }
        string text = string.Join(" | ", groups.Select(g => string.Join(' ', g)));
        return Cut($"partition {text}", (from, to) =>
            memberships[from.Index] is { } mine && memberships[to.Index] is { } others && !mine.Exists(others.Contains)
                && (!isOneWay || mine.Contains(0)));
    }

    /// <summary>Cuts a node off from all others, including those in its container.</summary>
    public NetworkFault Isolate(NodeId node, TrafficDirection direction) => Isolate([node], direction);

    /// <summary>Cuts nodes off from all others. They still reach each other.</summary>
    public NetworkFault Isolate(IReadOnlyList<NodeId> nodes, TrafficDirection direction)
    {
        HashSet<NetworkNode> inside = [.. nodes.Select(Find)];
        return Cut($"isolate {string.Join(' ', nodes)} {direction}",
            (from, to) => direction.Cuts(inside.Contains(from), inside.Contains(to)));
    }

    /// <summary>Breaks all connections between two nodes. Messages queued or under way are lost; the next ones open new
    /// connections.</summary>
    public void Reset(NodeId one, NodeId other)
    {
        (NetworkNode first, NetworkNode second) = (Find(one), Find(other));
        first.Incarnation?.ForgetPeer(other);
        second.Incarnation?.ForgetPeer(one);
        WasReset?.Invoke(one, other);
    }

    /// <summary>Delivers some control messages to a node twice. The newest such fault applies.</summary>
    /// <param name="node">The receiver.</param>
    /// <param name="share">Part of the messages that are repeated, in (0, 1].</param>
    /// <param name="delay">Longest delay of a copy.</param>
    public NetworkFault Duplicate(NodeId node, double share, Duration delay)
    {
        List<MessageRepeater> repeaters = Find(node).Repeaters ??= [];
        MessageRepeater repeater = new(Kernel, _generator.Derive("repeated messages", node.Key), share, delay);
        repeaters.Add(repeater);
        return new NetworkFault($"duplicate to {node}", () => repeaters.Remove(repeater));
    }

    /// <summary>Changes a path in one direction. If several faults change the same property, the newest applies.</summary>
    /// <param name="from">The sending node.</param>
    /// <param name="to">The receiving node.</param>
    /// <param name="degradation">The change. Its loss is in [0, 1).</param>
    internal NetworkFault Degrade(NodeId from, NodeId to, LinkDegradation degradation)
    {
        if (degradation.Loss is { } share && !(share is >= 0 and < 1))
        {
            throw new ArgumentOutOfRangeException(
                nameof(degradation), share, "Packet loss is a probability of at least 0 and below 1; to cut a path, partition it.");
        }
        (NetworkNode sender, NetworkNode receiver) = (Find(from), Find(to));
        if (sender == receiver)
            throw new ArgumentException($"There is no path from {from} to itself.", nameof(to));
        NetworkPath path = PathBetween(sender, receiver);
        NetworkPath back = PathBetween(receiver, sender);
        path.Add(degradation);
        MeasureBoth();
        return new NetworkFault($"degrade {from} to {to}", () =>
        {
            path.Remove(degradation);
            MeasureBoth();
        });

        void MeasureBoth()
        {
            path.MeasureRoundTrip(back);
            back.MeasureRoundTrip(path);
        }
    }

    /// <summary>Whether a fault cuts the path from one node to another. Unlike a message, this creates no path.</summary>
    internal bool IsCut(NetworkNode from, NetworkNode to) => _cuts.Exists(isCut => isCut(from, to));

    private NetworkFault Cut(string description, Func<NetworkNode, NetworkNode, bool> isCut)
    {
        _cuts.Add(isCut);
        Count(1);
        return new NetworkFault(description, () =>
        {
            _cuts.Remove(isCut);
            Count(-1);
        });

        void Count(int change)
        {
            foreach (NetworkPath path in _nodes.SelectMany(n => n.Paths.Values()).Where(p => isCut(p.From, p.To)))
                path.Cuts += change;
            CutsChanged?.Invoke();
        }
    }
}
