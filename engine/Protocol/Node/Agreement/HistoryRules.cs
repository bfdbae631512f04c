using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>Decides whether a node and its peers have the same history, whom it listens to, and whether it may serve. Pure.</summary>
/// <remarks>Of two nodes, the one that is ahead looks up the other's head in its trail, and echoes its own point there, so both can
/// compare. Nodes that differ ignore each other. That alone never stops a node: only one that differs from a majority of the validators
/// is foreign, so a healthy majority goes on.</remarks>
/// <param name="self">The node.</param>
/// <param name="validators">The number of validators in its scenario.</param>
/// <param name="trail">Its trail, which these rules keep up to date.</param>
/// <param name="stored">The index of the checkpoint that it starts from.</param>
/// <param name="committed">The highest index that its log shows to be committed then.</param>
internal sealed class HistoryRules(NodeId self, int validators, LedgerTrail trail, LogIndex stored, LogIndex committed)
{
    private readonly SortedList<NodeId, Peer> _peers = [];

    // What the folder brought along ends here. A validator must confirm it before the node serves.
    private LogIndex _start = LogIndex.Max(LogIndex.Max(stored, committed), trail.Head.Index);
    private bool _isConfirmed;
    private string? _beyondLeader;

    /// <summary>Whether the history that the node started with is known to be that of the network.</summary>
    public bool IsConfirmed => _isConfirmed || _start == LogIndex.Zero;

    /// <summary>The node's commit index while it leads and has committed an entry of its term; otherwise 0.</summary>
    public LogIndex LeaderCommit { get; set; }

    /// <summary>How the node differs from a majority of the validators; null unless it does. This is final.</summary>
    public string? Foreign { get; set; }

    /// <summary>Whether the state hash covers the content of batches. Only then does an equal hash show equal transactions.</summary>
    public bool CoversContent { get; set; }

    /// <summary>The voters, if the node is a validator that knows them; otherwise empty.</summary>
    public IReadOnlyList<NodeId> Voters { get; set; } = [];

    /// <summary>The search for the first differing entry, if the node is <see cref="Foreign"/> only by its results; otherwise
    /// null.</summary>
    public DivergenceSearch? Divergence { get; private set; }

    /// <summary>Why the node's history is surely or probably not that of the network; null if nothing says so. The node then listens to
    /// nobody.</summary>
    public string? Apart => Foreign ?? _beyondLeader;

    /// <summary>Whether the node takes entries from a validator although no comparison has shown their histories to be one.</summary>
    public bool IsOnTrust => !IsConfirmed && Validators.Any(p => p.Value.Notice is not null && IsCompared(p.Value));

    /// <summary>The peers that have opened a lane.</summary>
    public IEnumerable<NodeId> Peers => _peers.Keys;

    /// <summary>Whether a comparison is open, so that notices should follow each other soon.</summary>
    public bool IsComparing => _peers.Any(p => p.Value.IsReachable && (Asks(p.Key) || IsAskedBy(p.Key)));

    private bool IsValidator => self.Role == NodeRole.Validator;

    private IEnumerable<KeyValuePair<NodeId, Peer>> Validators => _peers.Where(p => p.Key.Role == NodeRole.Validator);

    /// <summary>A peer has opened a lane. If it has restarted, its folder may be another one.</summary>
    /// <param name="node">The peer.</param>
    /// <param name="incarnation">Tells this start of the peer from others.</param>
    /// <returns>Whether this start of the peer is new.</returns>
    public bool Greeted(NodeId node, long incarnation)
    {
        bool isNew = _peers.GetValueOrDefault(node)?.Incarnation != incarnation;
        if (isNew)
        {
            bool hasValidator = IsValidator || node.Role == NodeRole.Validator;
            _peers[node] = new Peer(incarnation, hasValidator, LogIndex.Max(trail.Head.Index, stored));
        }
        _peers[node].IsReachable = true;
        return isNew;
    }

    /// <summary>The lane to a peer is down. What it said of its leadership may no longer hold.</summary>
    public void Lost(NodeId node)
    {
        if (_peers.TryGetValue(node, out Peer? peer))
            peer.IsReachable = false;
    }

    /// <summary>A peer sent a notice.</summary>
    public void Heard(NodeId node, PeerNotice notice)
    {
        if (_peers.TryGetValue(node, out Peer? peer))
            (peer.Ledger, peer.Notice, peer.IsReachable) = (notice.History?.Ledger ?? notice.Ledger, notice.History, true);
    }

    /// <summary>A snapshot replaces the node's state, and with it whatever history the node had.</summary>
    public void Replace()
    {
        if (!IsConfirmed)
            trail.Clear();
        _start = LogIndex.Zero;
    }

    /// <summary>Draws the conclusions from all that was heard and applied so far.</summary>
    public void Judge()
    {
        (int agreeing, int differing) = (0, 0);
        foreach ((NodeId node, Peer peer) in _peers)
        {
            // A snapshot may end before the history that it has replaced. A comparison beyond it would wait for entries that wait for it.
            if (_start == LogIndex.Zero && trail.Head.Index > LogIndex.Zero)
                peer.Needed = LogIndex.Min(peer.Needed, trail.Head.Index);
            CompareWithNotice(peer);
            if (node.Role == NodeRole.Validator && Confirms(peer))
                agreeing++;
            else if (node.Role == NodeRole.Validator && Differs(peer))
                differing++;
        }
        _isConfirmed |= agreeing > 0 || (LeaderCommit > LogIndex.Zero && LeaderCommit >= _start);
        // Validators that agree may be the only voters of a scenario that lists more.
        bool differsFromMost = differing > validators / 2 && !(IsValidator && agreeing > 0);
        if (Foreign is null && differing > 0 && (differsFromMost || Voters.Count(HasOtherResults) > Voters.Count / 2))
            (Foreign, Divergence) = (string.Join("; ", Validators.Select(p => DifferenceTo(p.Key)).OfType<string>()), BeginSearch());
        if (Divergence is { } search && _peers[search.Peer].Notice is { } answer)
            search.Take(answer.Echo);
        // A validator that another one confirms must not fall silent: the two may be needed to replace a deposed leader.
        _beyondLeader = _start == LogIndex.Zero || (IsValidator && IsConfirmed) ? null : LeaderBehind();
        AdoptLedger();
    }

    /// <summary>How a peer differs from this node, as a clause; null if it is not known to.</summary>
    public string? DifferenceTo(NodeId node) => _peers.GetValueOrDefault(node) switch
    {
        { } peer when IsOfOtherNetwork(peer) => $"{node} belongs to another network with the same name",
        { DiffersAt: { } index } => $"{node} has another ledger at entry {index}",
        _ => null,
    };

    /// <summary>Whether a peer has executed the same transactions as this node, but has other balances.</summary>
    public bool HasOtherResults(NodeId node) => CoversContent
        && _peers.GetValueOrDefault(node) is { DiffersAt: not null, HasSameEntries: true } peer && !IsOfOtherNetwork(peer);

    /// <summary>Whether the node executes an entry again, and gets other balances than its trail has from the first time.</summary>
    public bool ContradictsTrail(LedgerPoint point) =>
        CoversContent && trail.Find(point.Index) is { } first && first.Chain == point.Chain && first.Contradicts(point);

    /// <summary>Decides about a message of a peer.</summary>
    /// <param name="node">The sender.</param>
    /// <param name="isStream">Whether the message would change the ledger of a business or slim node.</param>
    public Hearing HearingOf(NodeId node, bool isStream)
    {
        Peer? peer = _peers.GetValueOrDefault(node);
        if (Apart is not null || (peer is not null && (Differs(peer) || peer.Notice is { IsApart: true })))
            return Hearing.Drop;
        if (peer is null || (IsValidator ? node.Role != NodeRole.Validator : !isStream))
            return Hearing.Pass;
        return (IsValidator ? MayReplicateWith(peer) : MayFollow(node, peer)) ? Hearing.Pass : Hearing.Hold;
    }

    /// <summary>Returns what to tell a peer now.</summary>
    public HistoryNotice NoticeFor(NodeId node)
    {
        LogIndex asked = _peers.GetValueOrDefault(node)?.Notice?.Head.Index ?? LogIndex.Zero;
        LedgerPoint echo = asked > trail.Head.Index ? default : trail.Find(asked) ?? new LedgerPoint(asked, 0, 0);
        return new HistoryNotice(QuestionFor(node) ?? trail.Head, echo)
        {
            Ledger = trail.Ledger,
            LeaderCommit = MayHaveQuorum() ? LeaderCommit : LogIndex.Zero,
            Asks = Asks(node),
            IsApart = Apart is not null,
        };
    }

    /// <summary>Whether a peer waits for this node's next notice.</summary>
    public bool IsAskedBy(NodeId node) => _peers.GetValueOrDefault(node)?.Notice is { Asks: true };

    private static bool IsCompared(Peer peer) => !peer.Compares || peer.ComparedAt >= peer.Needed;

    /// <summary>Whether most voters could still be following this leader. Without <c>consensus.checkQuorum</c>, a deposed leader never
    /// steps down by itself, and its claim would silence the very voters that could replace it.</summary>
    private bool MayHaveQuorum()
    {
        bool MayFollow(NodeId voter) => voter == self
            || (_peers.GetValueOrDefault(voter) is { IsReachable: true } peer && !(peer.Notice?.Head.Index > LeaderCommit));
        return Voters.Count == 0 || Voters.Count(MayFollow) > Voters.Count / 2;
    }

    private bool Asks(NodeId node) => node.Role == NodeRole.Validator && _peers.GetValueOrDefault(node) is { Compares: true } peer
        && (Foreign is null ? !Differs(peer) && !(IsCompared(peer) && IsConfirmed) : QuestionFor(node) is not null);

    private LedgerPoint? QuestionFor(NodeId node) => Divergence is { } search && search.Peer == node ? search.Question : null;

    private DivergenceSearch? BeginSearch()
    {
        (NodeId node, Peer? peer) = Validators.Where(p => HasOtherResults(p.Key)).OrderBy(p => !p.Value.IsReachable).FirstOrDefault();
        return peer?.DiffersAt is { } differing
            ? new DivergenceSearch(node, trail, peer.SameBalancesAt < differing ? peer.SameBalancesAt : LogIndex.Zero, differing) : null;
    }

    private bool Confirms(Peer peer) => !Differs(peer) && peer.SameAt > LogIndex.Zero && peer.SameAt >= _start;

    private bool Differs(Peer peer) => peer.DiffersAt is not null || IsOfOtherNetwork(peer);

    private bool IsOfOtherNetwork(Peer peer) => trail.Ledger != 0 && peer.Ledger != 0 && peer.Ledger != trail.Ledger;

    /// <summary>A validator must not wait for one that is behind it, because that one catches up through it.</summary>
    private bool MayReplicateWith(Peer peer) => peer.Notice is { } notice
        ? IsCompared(peer) || notice.Head.Index <= trail.Head.Index
        : trail.Ledger == 0 && _start == LogIndex.Zero;

    /// <summary>A relay is not compared itself: it follows the validators.</summary>
    private bool MayFollow(NodeId node, Peer peer) => IsConfirmed
        ? IsCompared(peer)
        : !Validators.Any(p => Differs(p.Value))
            && (node.Role == NodeRole.Validator ? IsCompared(peer) : Validators.Any(p => IsCompared(p.Value)));

    private void CompareWithNotice(Peer peer)
    {
        if (peer.Notice is not { } notice)
            return;
        // The newest point has the last word, because a snapshot may have repaired one of the two nodes.
        foreach (LedgerPoint theirs in new[] { peer.Ahead, notice.Echo, notice.Head }.OrderBy(point => point.Index))
            Compare(peer, theirs);
        if (peer.Ahead.Index <= trail.Head.Index)
            peer.Ahead = notice.Head.Index > trail.Head.Index ? notice.Head : default;
    }

    private void Compare(Peer peer, LedgerPoint theirs)
    {
        if (theirs.Index > trail.Head.Index)
            return;
        peer.ComparedAt = LogIndex.Max(peer.ComparedAt, theirs.Index);
        if (theirs.Chain == 0 || trail.Find(theirs.Index) is not { } mine)
            return;
        if (mine.Contradicts(theirs))
        {
            if (peer.DiffersAt is null)
                (peer.DiffersAt, peer.HasSameEntries) = (theirs.Index, mine.Chain == theirs.Chain);
            return;
        }
        peer.SameAt = LogIndex.Max(peer.SameAt, theirs.Index);
        if (mine.Balances != 0 && theirs.Balances != 0)
            peer.SameBalancesAt = LogIndex.Max(peer.SameBalancesAt, theirs.Index);
        if (peer.DiffersAt < theirs.Index)
            peer.DiffersAt = null; // A snapshot has repaired one of the two.
    }

    /// <summary>Describes a leader that lacks what this node has applied. A deposed one may, so this alone stops no node.</summary>
    private string? LeaderBehind()
    {
        (NodeId leader, LogIndex commit) = Validators.Where(p => p.Value.IsReachable)
            .Select(p => (Node: p.Key, Commit: p.Value.Notice?.LeaderCommit ?? LogIndex.Zero))
            .OrderByDescending(p => p.Commit).FirstOrDefault();
        return commit > LogIndex.Zero && commit < _start ? $"it has applied entry {_start}, which the leader {leader} does not have" : null;
    }

    /// <summary>A business or slim node with data takes the number of its ledger from a majority of the validators.</summary>
    private void AdoptLedger()
    {
        if (IsValidator || trail.Ledger != 0 || !IsConfirmed || trail.Head.Index == LogIndex.Zero)
            return;
        trail.Ledger = Validators.Where(p => !Differs(p.Value)).CountBy(p => p.Value.Ledger)
            .FirstOrDefault(named => named.Value > validators / 2).Key;
    }

    /// <summary>What is known of one start of a peer.</summary>
    /// <param name="Incarnation">Tells it from other starts.</param>
    /// <param name="Compares">Whether the two nodes compare their histories. They do if one of them is a validator.</param>
    /// <param name="Needed">This node's head when they met. The peer may have another history up to there.</param>
    private sealed record Peer(long Incarnation, bool Compares, LogIndex Needed)
    {
        public LogIndex Needed { get; set; } = Needed;

        public bool IsReachable { get; set; }

        public long Ledger { get; set; }

        public HistoryNotice? Notice { get; set; }

        /// <summary>A head of the peer that this node has yet to reach; at index 0 if there is none. Later notices do not replace it. A
        /// node that always lags by more than the peer's trail could otherwise never compare.</summary>
        public LedgerPoint Ahead { get; set; }

        /// <summary>The highest index at which a comparison was tried. It stays open if a trail does not reach back that far.</summary>
        public LogIndex ComparedAt { get; set; }

        public LogIndex SameAt { get; set; }

        /// <summary>The highest entry after which both have the same balances. The point of a snapshot has none, so it shows only that the
        /// entries are the same.</summary>
        public LogIndex SameBalancesAt { get; set; }

        public LogIndex? DiffersAt { get; set; }

        /// <summary>Whether only the balances differ at <see cref="DiffersAt"/>.</summary>
        public bool HasSameEntries { get; set; }
    }
}
