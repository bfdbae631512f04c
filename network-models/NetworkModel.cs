using Aurigraph.Units;

namespace Aurigraph.NetworkModels;

/// <summary>The network of an experiment. If a value is out of range, an <see cref="ArgumentOutOfRangeException"/> is thrown whose
/// parameter name is the key in scenarios.</summary>
public sealed record NetworkModel
{
    /// <summary>Bandwidth of each container's NIC in each direction; above zero.</summary>
    public required Bandwidth Nic { get; init => field = LinkModel.CheckedBandwidth(value, "nic"); }

    /// <summary>The link between two places without a rule.</summary>
    public required LinkModel Default { get; init; }

    /// <summary>Traffic within a container.</summary>
    public required LocalLink Local { get; init; }

    /// <summary>Exceptions from <see cref="Default"/>. The most specific rule applies: one with two node IDs before one with a node ID and
    /// a region, and that before one with two regions. Among equals, the later rule applies.</summary>
    public required IReadOnlyList<LinkRule> Links { get; init; }

    /// <summary>Size of the chunks in which bulk messages are sent; above zero. Connections take turns chunk by chunk.</summary>
    public required ByteCount Chunk { get; init => field = CheckedSize(value, 1, "chunk"); }

    /// <summary>Bytes per class that a connection may have sent without receiving credit for them; above zero.</summary>
    public required ByteCount Window { get; init => field = CheckedSize(value, 1, "window"); }

    /// <summary>Bytes per peer and class that a sender may queue behind the window; not negative. Beyond that, a send is rejected as
    /// full.</summary>
    public required ByteCount PeerBuffer { get; init => field = CheckedSize(value, 0, "peerBuffer"); }

    /// <summary>Whether small messages to one peer are combined.</summary>
    public MessageBatching MessageBatching { get; init; } = MessageBatching.None;

    /// <summary>Compression of messages; null for none.</summary>
    public Compression? Compression { get; init; }

    /// <summary>How lost packets are sent again.</summary>
    public RetransmissionModel Retransmission { get; init; } = RetransmissionModel.Tcp;

    /// <summary>The link between two nodes in different containers: the most specific rule, or the default. Searches all rules, so keep the
    /// result for each pair of nodes.</summary>
    /// <param name="fromNode">Node ID, for example <c>validator-1</c>.</param>
    /// <param name="fromRegion">Region of that node; null if it has none.</param>
    /// <param name="toNode">Node ID.</param>
    /// <param name="toRegion">Region of that node; null if it has none.</param>
    public LinkModel Between(string fromNode, string? fromRegion, string toNode, string? toRegion)
    {
        LinkModel closest = Default;
        int closeness = -1;
        for (int i = Links.Count - 1; i >= 0; i--)
        {
            LinkRule rule = Links[i];
            int forwards = Closeness(rule.From, fromNode, fromRegion, rule.To, toNode, toRegion);
            int backwards = rule.OneWay ? -1 : Closeness(rule.To, fromNode, fromRegion, rule.From, toNode, toRegion);
            int found = Math.Max(forwards, backwards);
            if (found > closeness)
            {
                closest = rule.Link;
                closeness = found;
            }
        }
        return closest;
    }

    /// <summary>The places between which all traffic shares the bandwidth of a link that <see cref="Between"/> returned for the same
    /// arguments: those that its rule names. For the default link they are the two regions, or the two nodes if regions are not
    /// given.</summary>
    /// <returns>The index of the rule, or -1 for the default link, and the two places.</returns>
    public (int Rule, string From, string To) EndsOf(LinkModel link, string fromNode, string? fromRegion, string toNode, string? toRegion)
    {
        for (int i = Links.Count - 1; i >= 0; i--)
        {
            LinkRule rule = Links[i];
            if (!ReferenceEquals(rule.Link, link))
                continue;
            if (Closeness(rule.From, fromNode, fromRegion, rule.To, toNode, toRegion) >= 0)
                return (i, rule.From, rule.To);
            if (!rule.OneWay && Closeness(rule.To, fromNode, fromRegion, rule.From, toNode, toRegion) >= 0)
                return (i, rule.To, rule.From);
        }
        return fromRegion is null || toRegion is null ? (-1, fromNode, toNode) : (-1, fromRegion, toRegion);
    }

    /// <summary>How many ends of a matching rule are node IDs, from 0 to 2; -1 if the rule does not match.</summary>
    private static int Closeness(string ruleFrom, string fromNode, string? fromRegion, string ruleTo, string toNode, string? toRegion)
    {
        bool fromIsNode = ruleFrom == fromNode;
        bool toIsNode = ruleTo == toNode;
        if ((!fromIsNode && ruleFrom != fromRegion) || (!toIsNode && ruleTo != toRegion))
            return -1;
        return (fromIsNode ? 1 : 0) + (toIsNode ? 1 : 0);
    }

    private static ByteCount CheckedSize(ByteCount size, long atLeast, string key) => size.Bytes >= atLeast
        ? size
        : throw new ArgumentOutOfRangeException(key, size, $"The {key} of a network must be at least {new ByteCount(atLeast)}.");
}
