using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>Decides which protocol version a network uses for its log and state, and which validators all nodes know. Pure.</summary>
/// <remarks>A version comes into use in two rounds. A node promises it, durably, once it is connected to all nodes and all speak it, or
/// once a peer has promised it. It is in use once all have promised. One round would not do: a node could be taken back to an older
/// release between its greeting and the first entry that it cannot read. Only validators are connected to all nodes, so the others learn
/// both steps from them. The founders of a new network need no rounds: they start with the oldest version that they speak, because no
/// node has anything to take back yet.</remarks>
/// <param name="peers">All other nodes of this node's scenario.</param>
/// <param name="newest">The newest version that this node speaks.</param>
/// <param name="validators">The number of validators in this node's scenario.</param>
internal sealed class AgreementRules(IReadOnlyList<NodeId> peers, int newest, int validators)
{
    private readonly Dictionary<NodeId, int> _connected = [];
    private readonly Dictionary<NodeId, PeerNotice> _notices = [];

    /// <summary>Whether this node began without a network, and may be founding one.</summary>
    public bool MayBeFounding { get; set; }

    /// <summary>Whether this node is known to be among the founders of its network.</summary>
    public bool IsFounder { get; set; }

    /// <summary>The peers that this node has a control lane to, with the version of that lane.</summary>
    public IReadOnlyDictionary<NodeId, int> Connected => _connected;

    /// <summary>How many validators all nodes know, from the first on; null while a node is away or has not said so.</summary>
    public int? KnownValidators =>
        peers.All(p => _connected.ContainsKey(p) && _notices.ContainsKey(p))
            ? peers.Select(p => _notices[p].Validators).Append(validators).Min()
            : null;

    /// <summary>The control lane to a peer is up, with this version.</summary>
    public void LaneUp(NodeId peer, int version) => _connected[peer] = version;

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
        int founded = MayBeFounding && IsFounder ? PeerVersions.Oldest : 0;
        int inUse = heard.Select(n => n.State).Append(stored.State).Append(founded).Max();
        int spokenByAll = peers.Select(p => _connected.GetValueOrDefault(p)).Append(newest).Min();
        int promised = heard.Select(n => n.Promised).Append(spokenByAll).Append(stored.Promised).Append(inUse).Max();
        int promisedByAll = peers.Select(p => _notices.GetValueOrDefault(p).Promised).Append(promised).Min();
        int state = Math.Max(inUse, promisedByAll);
        return new StoredVersions(promised, state) { IsFounding = MayBeFounding && state == PeerVersions.Unagreed };
    }

    /// <summary>The peers that keep the network from using this node's newest version, or from taking in its validators.</summary>
    public IEnumerable<NodeId> Awaited(StoredVersions stored) => peers.Where(p =>
        !_connected.TryGetValue(p, out int version) || version < newest
        || (stored.State < stored.Promised && _notices.GetValueOrDefault(p).Promised < stored.Promised)
        || (_notices.TryGetValue(p, out PeerNotice notice) && notice.Validators < validators));
}
