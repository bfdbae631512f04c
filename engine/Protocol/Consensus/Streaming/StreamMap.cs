using Aurigraph.Units;

namespace Aurigraph.Consensus.Streaming;

/// <summary>Where the senders and receivers of the committed stream are, and what their links can carry. Nodes, ceilings and bills all
/// derive the paths of the stream from it. Pure; it remembers its answers, and so is not thread-safe.</summary>
/// <param name="validators">All validators, in order; at least one.</param>
/// <param name="subscribers">All nodes that follow the stream, in order.</param>
public sealed class StreamMap(IReadOnlyList<StreamNode> validators, IReadOnlyList<StreamNode> subscribers)
{
    /// <summary>The share of a link that subscribers may fill. The rest is for bursts, and for nodes that catch up.</summary>
    public const double LinkShare = 0.8;

    private const int OrdersKeptMax = 256;

    [KeptAtRest(OrdersKeptMax)]
    private readonly Dictionary<(NodeId Leader, string Rooms), PublisherOrder> _orders = [];

    /// <summary>All validators, in order.</summary>
    public IReadOnlyList<StreamNode> Validators { get; } = validators;

    /// <summary>All nodes that follow the stream, in order.</summary>
    public IReadOnlyList<StreamNode> Subscribers { get; } = subscribers;

    /// <summary>How far a subscriber, the second argument, is from a validator on another machine; above 0. Only the order of the values
    /// matters. By default, all machines are equally far apart.</summary>
    public Func<StreamNode, StreamNode, long> Distance { get; init; } = (_, _) => 1;

    /// <summary>The link of a machine. By default, links have no limit.</summary>
    public Func<int, MachineLink> LinkOf { get; init; } = _ => new MachineLink(double.MaxValue);

    /// <summary>The rate that the network is planned for, in transactions per second; 0 if links need no protection.</summary>
    public double PlannedTps { get; init; }

    /// <summary>Returns a map in which each node has a container and a machine of its own.</summary>
    public static StreamMap Flat(IReadOnlyList<NodeId> validators, IReadOnlyList<NodeId> subscribers)
    {
        ArgumentNullException.ThrowIfNull(validators);
        StreamNode[] nodes = [.. validators.Concat(subscribers).Select((id, place) => new StreamNode(id, place, place))];
        return new StreamMap(nodes[..validators.Count], nodes[validators.Count..]);
    }

    /// <summary>Who sends the stream to whom at the planned rate.</summary>
    /// <param name="leader">The leader; none if it is not known.</param>
    public PublisherOrder Under(NodeId leader) => Under(leader, PlannedTps);

    /// <summary>Who would send the stream to whom if the network were planned for another rate.</summary>
    /// <param name="leader">The leader; none if it is not known.</param>
    /// <param name="tps">Transactions per second; not negative.</param>
    public PublisherOrder Under(NodeId leader, double tps)
    {
        StreamNode? leading = Validators.FirstOrDefault(v => v.Id == leader);
        int[] rooms = [.. Validators.Select(v => RoomOf(v.Machine, leading, tps))];
        // The rate matters only through the rooms, and a search for a ceiling tries hundreds of rates.
        (NodeId, string) key = (leader, string.Join(' ', rooms));
        if (_orders.TryGetValue(key, out PublisherOrder? known))
            return known;
        if (_orders.Count == OrdersKeptMax)
            _orders.Clear();
        return _orders[key] = new PublisherOrder(this, leading, rooms);
    }

    /// <summary>The copies that a machine sends apart from the stream of its validators.</summary>
    internal double OtherCopies(int machine, StreamNode? leader) =>
        LinkOf(machine).Copies + (machine == leader?.Machine ? LinkOf(machine).CopiesOfLeader : 0);

    /// <summary>For how many subscribers the link of a machine has room.</summary>
    private int RoomOf(int machine, StreamNode? leader, double tps) => tps <= 0 ? Subscribers.Count
        : (int)Math.Clamp((LinkShare * LinkOf(machine).Tps / tps) - OtherCopies(machine, leader), 0, Subscribers.Count);
}
