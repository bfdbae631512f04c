using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>Decides which protocol version a network uses for its log and state, and which validators all nodes know. Pure.</summary>
/// <remarks>A version comes into use in two rounds. A node promises it, durably, once it is connected to all nodes and all speak it, or
/// once a peer has promised it. It is in use once all have promised. One round would not do: a node could be taken back to an older
/// release between its greeting and the first entry that it cannot read. Only validators are connected to all nodes, so the others learn
/// both steps from them. A new network does not wait for business and slim nodes that have never run, since none of them has anything to
/// take back.</remarks>
/// <param name="peers">All other nodes of this node's scenario.</param>
/// <param name="newest">The newest version that this node speaks.</param>
/// <param name="validators">The number of validators in this node's scenario.</param>
/// <param name="admitting">The role of the nodes that admit transactions.</param>
internal sealed class AgreementRules(IReadOnlyList<NodeId> peers, int newest, int validators, NodeRole admitting = NodeRole.Business)
{
    private readonly Dictionary<NodeId, int> _connected = [];
    private readonly Dictionary<NodeId, PeerNotice> _notices = [];

    /// <summary>Whether this node is known to have founded its network, so that it has met all nodes that have taken part.</summary>
    public bool IsFounder { get; set; }

    /// <summary>Whom this node has met since its disk was empty; null if that is not known, or does not matter.</summary>
    public FoundingRecord? Founding { get; set; }

    /// <summary>Validators that join later, and for which a new network does not wait.</summary>
    public IReadOnlyList<NodeId> Late { get; init; } = [];

    /// <summary>The peers that this node has a control lane to, with the version of that lane.</summary>
    public IReadOnlyDictionary<NodeId, int> Connected => _connected;

    /// <summary>How many validators all nodes know, from the first on; null while a node is away or has not said so.</summary>
    public int? KnownValidators =>
        peers.All(p => _connected.GetValueOrDefault(p) >= PeerVersions.WithNotices && _notices.ContainsKey(p))
            ? peers.Select(p => _notices[p].Validators).Append(validators).Min()
            : null;

    /// <summary>The control lane to a peer is up, with this version.</summary>
    public void LaneUp(NodeId peer, int version)
    {
        _connected[peer] = version;
        if (Founding is { } founding && !IsNeededFromStart(peer) && !founding.Met.Contains(peer))
            Founding = founding with { Met = [.. founding.Met, peer] };
    }

    /// <summary>Whether all nodes have exactly this node's validators, so that no other one is wanted any more.</summary>
    public bool AreValidatorsAgreed() => KnownValidators == validators && peers.All(p => _notices[p].Validators == validators);

    /// <summary>The control lane to a peer is down. The peer may come back as another release.</summary>
    public void LaneDown(NodeId peer) => _connected.Remove(peer);

    /// <summary>A peer sent a notice.</summary>
    public void Heard(NodeId peer, PeerNotice notice) => _notices[peer] = notice;

    /// <summary>Returns the versions that follow from those that are stored. They count only once they are stored, too.</summary>
    public StoredVersions Next(StoredVersions stored)
    {
        PeerNotice[] heard = [.. _notices.Values.Where(n => n.Promised <= newest)];
        int inUse = heard.Select(n => n.State).Append(stored.State).Max();
        NodeId[] needed = [.. Needed(FoundingAt(inUse))];
        int spokenByAll = needed.Select(p => _connected.GetValueOrDefault(p)).Append(newest).Min();
        int promised = heard.Select(n => n.Promised).Append(spokenByAll).Append(stored.Promised).Max();
        int promisedByAll = needed.Select(p => _notices.GetValueOrDefault(p).Promised).Append(promised).Min();
        int state = Math.Max(inUse, promisedByAll);
        return new StoredVersions(promised, state) { Founding = FoundingAt(state) };
    }

    /// <summary>The peers that keep the network from using this node's newest version, or from taking in its validators.</summary>
    public IEnumerable<NodeId> Awaited(StoredVersions stored) => peers.Where(p =>
        !_connected.TryGetValue(p, out int version) || version < newest
        || (stored.State < stored.Promised && _notices.GetValueOrDefault(p).Promised < stored.Promised)
        || (_notices.TryGetValue(p, out PeerNotice notice) && notice.Validators < validators));

    /// <summary>The record of the founding, if a network that uses this version is still new.</summary>
    private FoundingRecord? FoundingAt(int state) => state < Founding?.Version ? Founding : null;

    /// <summary>The peers whose promise a version needs. Until a node that admits transactions has come, waiting costs nothing.</summary>
    private IEnumerable<NodeId> Needed(FoundingRecord? founding) =>
        IsFounder && founding is { Met: var met } && (admitting == NodeRole.Validator || met.Any(p => p.Role == admitting))
            ? peers.Where(p => IsNeededFromStart(p) || met.Contains(p))
            : peers;

    private bool IsNeededFromStart(NodeId peer) => peer.Role == NodeRole.Validator && !Late.Contains(peer);
}
