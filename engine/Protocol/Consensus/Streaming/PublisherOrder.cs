using Aurigraph.Units;

namespace Aurigraph.Consensus.Streaming;

/// <summary>Gives each subscriber of the committed stream its publisher under one leader, and the validators to fall back on. The
/// publisher is the nearest validator whose link has room. Equally near validators get equally many subscribers. Pure.</summary>
/// <remarks>The leader is the busiest validator, so it and its container serve only those to whom no other validator is as near. Who
/// leads thus changes which validator serves a node, but not how far the stream travels, as long as the links have room.</remarks>
public sealed class PublisherOrder
{
    private readonly StreamMap _map;
    private readonly StreamNode? _leader;

    // One validator of each container before the second one of any, so that equal counts spread the stream over the links.
    private readonly Publisher[] _publishers;
    private readonly Dictionary<NodeId, Seat> _seats = [];

    /// <summary>Assigns all subscribers.</summary>
    /// <param name="map">Where the nodes are.</param>
    /// <param name="leader">The leader; null if it is not known.</param>
    /// <param name="rooms">For each validator of the map, the number of subscribers for which the link of its machine has room.</param>
    internal PublisherOrder(StreamMap map, StreamNode? leader, int[] rooms)
    {
        (_map, _leader) = (map, leader);
        Dictionary<int, Link> links = [];
        foreach ((int index, StreamNode validator) in map.Validators.Index())
            links.TryAdd(validator.Machine, new Link(rooms[index]));
        _publishers =
        [
            .. map.Validators.GroupBy(v => v.Container).SelectMany(container => container.Index()).OrderBy(v => v.Index)
                .Select(v => new Publisher(v.Item, links[v.Item.Machine])),
        ];
        foreach ((int index, StreamNode subscriber) in map.Subscribers.Index())
            _seats[subscriber.Id] = new Seat(subscriber, index) { Turn = index };
        AssignNearestFirst();
    }

    private enum Duty
    {
        Follows,
        SharesContainerWithLeader,
        Leads,
    }

    /// <summary>The publisher of each subscriber that has no parent, in the order of the subscribers.</summary>
    public IEnumerable<(StreamNode Publisher, StreamNode Subscriber)> Feeds =>
        _map.Subscribers.Where(s => !s.HasParent).Select(s => (_seats[s.Id].Publisher!.Node, s));

    /// <summary>The validators that a subscriber may follow, best first; at least one. Its publisher comes first, then those whose links
    /// have room, by nearness. A leader without room is left out, because commits need its link.</summary>
    /// <exception cref="KeyNotFoundException">The node is no subscriber.</exception>
    public IReadOnlyList<StreamNode> For(NodeId subscriber)
    {
        Seat seat = _seats[subscriber];
        // Counting from its publisher keeps the subscribers of several lost validators apart.
        int after = Array.IndexOf(_publishers, seat.Publisher) + 1;
        IEnumerable<Publisher> all = _publishers[after..].Concat(_publishers[..after]);
        // A validator often dies with its container, so the others of that container come after equally near ones.
        IEnumerable<StreamNode> fallbacks = all.Where(p => p != seat.Publisher && MayFallBackOn(p, seat))
            .GroupBy(p => (DistanceOf(p, seat), DutyOf(p), p.Node.Container == seat.Publisher?.Node.Container))
            .OrderBy(peers => peers.Key)
            .SelectMany(peers => InTurn([.. peers], seat))
            .OrderBy(fallback => fallback.IsFull)
            .Select(fallback => fallback.Node);
        return seat.Publisher is { } own ? [own.Node, .. fallbacks] : [.. fallbacks];
    }

    /// <summary>Whether a validator is the leader or shares its container.</summary>
    public bool IsBesideLeader(NodeId validator) => _publishers.Any(p => p.Node.Id == validator && DutyOf(p) != Duty.Follows);

    /// <summary>The subscribers of one publisher each start with another of equal fallbacks, so that these share its work.</summary>
    private static IEnumerable<(StreamNode Node, bool IsFull)> InTurn(Publisher[] peers, Seat seat)
    {
        (int earlier, int first) = Math.DivRem(seat.Turn, peers.Length);
        return peers[first..].Concat(peers[..first]).Select(p => (p.Node, seat.UsesLinkOf(p) && p.Link.Room <= earlier));
    }

    private long DistanceOf(Publisher publisher, Seat seat) =>
        publisher.Node.Machine == seat.Node.Machine ? 0 : _map.Distance(publisher.Node, seat.Node);

    /// <summary>Serves all subscribers at one distance before any at the next. Otherwise a far one could take the room of a near one,
    /// just because it comes first in the scenario.</summary>
    private void AssignNearestFirst()
    {
        Seat[] direct = [.. _map.Subscribers.Where(s => !s.HasParent).OrderBy(s => s.TakesHeaders).Select(s => _seats[s.Id])];
        Dictionary<int, Tier[]> tiersByContainer = [];
        foreach (Seat seat in direct.DistinctBy(seat => seat.Node.Container))
            tiersByContainer[seat.Node.Container] = TiersOf(seat);
        IEnumerable<(Seat Seat, Tier Tier)> chances =
            direct.SelectMany(seat => tiersByContainer[seat.Node.Container].Select(tier => (seat, tier)));
        foreach ((Seat seat, Tier tier) in chances.OrderBy(chance => chance.Tier.Distance))
        {
            if (seat.Publisher is null && tier.EmptiestFor(seat) is { } publisher)
                seat.Take(publisher);
        }
        // No link has room for these. The network is overloaded, and carries most if its links are equally full.
        Publisher[] leastBusy = LeastBusy(_publishers);
        foreach (Seat seat in direct.Where(seat => seat.Publisher is null))
            seat.Take(leastBusy.MinBy(p => (UseWithOneMore(p), DistanceOf(p, seat), p.Subscribers))!);
    }

    private Tier[] TiersOf(Seat seat) =>
        [.. _publishers.GroupBy(p => DistanceOf(p, seat), (distance, peers) => new Tier(distance, LeastBusy([.. peers])))];

    private Publisher[] LeastBusy(Publisher[] publishers)
    {
        Duty least = publishers.Min(DutyOf);
        return [.. publishers.Where(p => DutyOf(p) == least)];
    }

    private double UseWithOneMore(Publisher publisher) =>
        (_map.OtherCopies(publisher.Node.Machine, _leader) + publisher.Link.Feeds + 1) / _map.LinkOf(publisher.Node.Machine).Tps;

    private Duty DutyOf(Publisher publisher) => publisher.Node.Id == _leader?.Id ? Duty.Leads
        : publisher.Node.Container == _leader?.Container ? Duty.SharesContainerWithLeader : Duty.Follows;

    /// <summary>All subscribers may turn to the leader at once, so only as many may as its link has room for.</summary>
    private bool MayFallBackOn(Publisher publisher, Seat seat) =>
        DutyOf(publisher) != Duty.Leads || _publishers.Length == 1 || !seat.UsesLinkOf(publisher) || seat.Index < publisher.Link.Room;

    /// <summary>The validators that may be assigned at one distance from a container.</summary>
    private sealed record Tier(long Distance, Publisher[] Publishers)
    {
        /// <summary>The first with room that has the fewest subscribers. A search for designs asks millions of times.</summary>
        public Publisher? EmptiestFor(Seat seat)
        {
            Publisher? emptiest = null;
            foreach (Publisher publisher in Publishers)
            {
                if ((emptiest is null || publisher.Subscribers < emptiest.Subscribers) && seat.FitsOn(publisher))
                    emptiest = publisher;
            }
            return emptiest;
        }
    }

    private sealed class Link(int room)
    {
        public int Feeds { get; set; }

        /// <summary>For how many more subscribers it has room; negative if it has too many.</summary>
        public int Room => room - Feeds;
    }

    private sealed class Publisher(StreamNode node, Link link)
    {
        public StreamNode Node { get; } = node;

        public Link Link { get; } = link;

        public int Subscribers { get; set; }
    }

    private sealed class Seat(StreamNode node, int index)
    {
        public StreamNode Node { get; } = node;

        /// <summary>Its position among all subscribers.</summary>
        public int Index { get; } = index;

        /// <summary>Its position among those that would lose their publisher with it.</summary>
        public int Turn { get; set; }

        /// <summary>Null for an observer that has a parent.</summary>
        public Publisher? Publisher { get; private set; }

        public bool UsesLinkOf(Publisher publisher) => !Node.TakesHeaders && publisher.Node.Machine != Node.Machine;

        public bool FitsOn(Publisher publisher) => !UsesLinkOf(publisher) || publisher.Link.Room > 0;

        public void Take(Publisher publisher)
        {
            (Publisher, Turn) = (publisher, publisher.Subscribers++);
            if (UsesLinkOf(publisher))
                publisher.Link.Feeds++;
        }
    }
}
