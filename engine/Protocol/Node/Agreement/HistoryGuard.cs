using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>Carries out the <see cref="HistoryRules"/> for one node: follows its ledger, stands between its network and its actors, and
/// keeps its trail on disk. Thread-safe.</summary>
public sealed class HistoryGuard : ILedgerWitness, INodeProbe, INetworkReceiver
{
    /// <summary>Messages that may wait for one peer's comparison; older ones are lost. Their bytes are within the sender's windows,
    /// because the node has not answered any.</summary>
    private const int HeldMax = 1024;

    private const string Remedy = "Check that the network commits without this node; if it does not, keep all data folders as they are. "
        + "Move the whole data folder aside only if it does, and keep it: it may hold transactions that the network has not. Then start "
        + "the node with an empty folder, or with its own copy from the backup that the validators were restored from";

    private readonly Lock _gate = new();
    private readonly Dictionary<NodeId, Queue<(NetworkMessage Message, TrafficClass Class)>> _held = [];
    private readonly HashSet<NodeId> _differing = [];
    private readonly NodeId _self;
    private readonly IAgreementStore _folder;
    private readonly LedgerTrail _trail;
    private readonly HistoryRules _rules;
    private readonly IOperatorLog _log;
    private readonly IClock _clock;
    private readonly INetworkReceiver _node;
    private readonly DivergenceWords _words;

    // How long a node that serves nothing may go on asking where its results began to differ. A search takes about ten round trips.
    private readonly Duration _searchMax;
    private VirtualTime? _searchEnd;
    private bool _hasReportedForeign;

    // The entry that gave other balances when the node executed it again; null if none has.
    private LogIndex? _contradicted;
    private volatile string? _obstacle;
    private volatile bool _isApart;
    private string? _lastFailure;
    private bool _hasWrittenSettings;

    // Whether the trail has the point of the stored state. That takes until the balances are loaded.
    private bool _isOpen;

    // The term in which this node leads; null if it does not.
    private Term? _ledTerm;

    /// <summary>Begins with the trail of a node's folder.</summary>
    /// <param name="settings">The settings of the node.</param>
    /// <param name="folder">Its data folder.</param>
    /// <param name="stored">The index of its checkpoint.</param>
    /// <param name="committed">The highest index that its log shows to be committed.</param>
    /// <param name="node">Gets the messages that may pass.</param>
    /// <param name="log">Receives log lines.</param>
    /// <param name="clock">Limits the search for the first differing entry.</param>
    internal HistoryGuard(
        NodeSettings settings, IAgreementStore folder, LogIndex stored, LogIndex committed, INetworkReceiver node, IOperatorLog log,
        IClock clock)
    {
        (_self, _folder, _node, _log, _clock, _trail) = (settings.Self, folder, node, log, clock, folder.Trail);
        _rules = new HistoryRules(_self, settings.Validators.Count, _trail, stored, committed);
        (_words, _searchMax) = (new DivergenceWords(settings.Application), Duration.FromSeconds(3 * settings.Slowdown));
        bool hasLedger = settings.IsValidator || settings.Follow != StreamContent.None;
        _isOpen = stored == LogIndex.Zero || !hasLedger;
        if (!hasLedger)
            _rules.Replace();
        _obstacle = ObstacleNow();
    }

    /// <summary>Raised when peers should hear something at once, or the node may have to propose the <see cref="LedgerSwitch"/>.</summary>
    internal event Action? Changed;

    /// <summary>Raised once, when the node is known to have another history than its network.</summary>
    public event Action<Exception>? FoundForeign;

    /// <summary>Why the node must not serve; null if it may.</summary>
    public string? Obstacle => _obstacle;

    /// <summary>Whether the <see cref="Obstacle"/> is a sign of another history, and not just a comparison that is open.</summary>
    public bool IsApart => _isApart;

    /// <summary>Knows the voters; null unless the node is a validator.</summary>
    internal VoterWatch? Voters { get; init; }

    /// <inheritdoc cref="HistoryRules.IsComparing"/>
    internal bool IsComparing
    {
        get
        {
            lock (_gate)
                return _rules.IsComparing;
        }
    }

    /// <summary>The term in which this node leads a ledger that lacks the <see cref="LedgerSwitch"/>; null if it does not.</summary>
    internal Term? LeadsWithoutSwitch
    {
        get
        {
            lock (_gate)
                return _isOpen && !_rules.CoversContent ? _ledTerm : null;
        }
    }

    /// <summary>Takes the number of a validator's ledger, which follows from its founders.</summary>
    internal void Found(long ledger) => Judge(() => _trail.Ledger = ledger);

    /// <summary>A peer has opened a lane. What waits from an earlier start of it is lost: no comparison will vouch for that.</summary>
    internal void Greeted(NodeId node, long incarnation) => Judge(() =>
    {
        if (_rules.Greeted(node, incarnation))
            _held.Remove(node);
    });

    /// <inheritdoc cref="HistoryRules.Lost"/>
    internal void Lost(NodeId node) => Judge(() => _rules.Lost(node));

    /// <summary>Takes a notice of a peer. Returns false if the peer has another history.</summary>
    internal bool Heard(NodeId node, PeerNotice notice)
    {
        Judge(() => _rules.Heard(node, notice));
        lock (_gate)
            return _rules.DifferenceTo(node) is null;
    }

    /// <summary>Compares again, with what the node has applied meanwhile.</summary>
    internal void Judge() => Judge(() => { });

    /// <summary>Returns what to tell a peer now, and whether one of the two waits for that. Null until the ledger is open.</summary>
    internal (HistoryNotice Notice, bool IsAwaited)? NoticeFor(NodeId node)
    {
        lock (_gate)
            return _isOpen && _rules.NoticeFor(node) is var notice ? (notice, notice.Asks || _rules.IsAskedBy(node)) : null;
    }

    /// <summary>Takes the failure of a node's actors, and returns whether it is that of another history. Where no trail reaches back far
    /// enough, the first sign is that the network's entries do not fit the stored ones.</summary>
    public bool Explains(Exception failure)
    {
        lock (_gate)
        {
            if (failure is not InvariantException || (_rules.Foreign is null && !_rules.IsOnTrust))
                return false;
        }
        Judge(() => _rules.Foreign ??= $"the entries of the network do not fit its own ({failure.Message.TrimEnd('.')})");
        return true;
    }

    /// <summary>Writes trail and settings, unless the history is in doubt: such a folder stays as it is, and a value that was
    /// mistyped at one start does not bind it. It waits for the disk. A node that stops calls it once more, after its network and its
    /// actors have stopped.</summary>
    public void Save()
    {
        (long Offset, byte[] Bytes)? changes;
        lock (_gate)
        {
            if (_obstacle is not null || _trail.Head.Index == LogIndex.Zero)
                return;
            changes = _trail.TakeChanges();
        }
        try
        {
            if (!_hasWrittenSettings)
                _folder.WriteSettings();
            _hasWrittenSettings = true;
            if (changes is { } changed)
                _folder.WriteTrail(changed);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (failure.Message != _lastFailure)
                _log.Warn($"cannot record its settings and last hashes, so its next start can check less: {failure.Message}");
            _lastFailure = failure.Message;
        }
    }

    /// <inheritdoc/>
    public void OnReached(LedgerPoint point, bool coversContent)
    {
        bool isFirst, contradicts;
        lock (_gate)
        {
            isFirst = !_isOpen || _trail.Head.Index == LogIndex.Zero;
            (_isOpen, _rules.CoversContent) = (true, coversContent);
            contradicts = _rules.ContradictsTrail(point);
            if (!contradicts)
                _trail.Add(point);
        }
        if (contradicts)
            StopAt(point.Index);
        if (isFirst)
            Changed?.Invoke();
    }

    /// <inheritdoc/>
    public void OnReplaced() => Judge(_rules.Replace);

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is Committed { IsLeader: true, Entries: [.., var last] })
        {
            lock (_gate)
            {
                if (last.Term != _ledTerm)
                    return;
                bool isFirst = _rules.LeaderCommit == LogIndex.Zero;
                _rules.LeaderCommit = last.Index;
                if (!isFirst)
                    return;
            }
            Changed?.Invoke();
        }
        else if (nodeEvent is LeaderChanged view)
        {
            lock (_gate)
                (_ledTerm, _rules.LeaderCommit) = (view.Leader == _self ? view.Term : null, LogIndex.Zero);
            Changed?.Invoke();
        }
        else if (nodeEvent is DiskGenerationBegan)
        {
            Changed?.Invoke(); // The founders are known now.
        }
    }

    /// <inheritdoc/>
    public void Receive(NodeId from, NetworkMessage message, TrafficClass trafficClass)
    {
        lock (_gate)
        {
            Hearing hearing = HearingOf(from, message);
            if (hearing == Hearing.Hold)
                Hold(from, message, trafficClass);
            if (hearing != Hearing.Pass)
                return;
        }
        _node.Receive(from, message, trafficClass);
    }

    /// <inheritdoc/>
    public void Drained(NodeId peer, TrafficClass trafficClass) => _node.Drained(peer, trafficClass);

    /// <inheritdoc cref="DivergenceWords.RunsOn"/>
    internal void RunsOn(NodeId peer, string runtime)
    {
        lock (_gate)
            _words.RunsOn(peer, runtime);
    }

    /// <summary>The exception stops the ledger before it can write a checkpoint, so the folder still works with the right
    /// program.</summary>
    private void StopAt(LogIndex entry)
    {
        string problem = _words.FromOwnTrail(entry).Problem;
        Judge(() => (_contradicted, _rules.Foreign) = (entry, problem));
        throw new InvariantException(_self, problem);
    }

    private Hearing HearingOf(NodeId from, NetworkMessage message) => _rules.HearingOf(from, message is StreamBatch or SnapshotChunk);

    private void Hold(NodeId from, NetworkMessage message, TrafficClass trafficClass)
    {
        if (!_held.TryGetValue(from, out Queue<(NetworkMessage Message, TrafficClass Class)>? waiting))
            _held[from] = waiting = [];
        if (waiting.Count == HeldMax)
            waiting.Dequeue();
        waiting.Enqueue((message, trafficClass));
    }

    /// <summary>Makes a change, and carries out what follows from it.</summary>
    private void Judge(Action change)
    {
        Exception? foreign;
        bool isNews;
        lock (_gate)
        {
            (string? wasApart, bool wasComparing) = (_rules.Apart, _rules.IsComparing);
            change();
            _rules.Voters = Voters?.Voters ?? [];
            _rules.Judge();
            ReleaseHeld();
            LogDifferences();
            (_obstacle, _isApart) = (ObstacleNow(), _rules.Apart is not null);
            foreign = TakeRefusal();
            if (_rules.Foreign is null && _rules.Apart is not null && wasApart is null)
                _log.Warn($"serves nothing: {_obstacle}");
            isNews = _rules.Apart != wasApart || _rules.IsComparing != wasComparing;
        }
        if (isNews)
            Changed?.Invoke();
        if (foreign is not null)
            FoundForeign?.Invoke(foreign);
    }

    /// <summary>Returns the error of a foreign node once, as soon as it can name the entry or has given up on that.</summary>
    private Exception? TakeRefusal()
    {
        if (_hasReportedForeign || _rules.Foreign is not { } difference)
            return null;
        _searchEnd ??= _clock.Now + _searchMax;
        if (_rules.Divergence?.Question is not null && _clock.Now < _searchEnd)
            return null;
        _rules.Divergence?.GiveUp();
        _hasReportedForeign = true;
        return Refusal(difference);
    }

    /// <summary>Runs under the lock, so that no later message overtakes these.</summary>
    private void ReleaseHeld()
    {
        foreach ((NodeId from, Queue<(NetworkMessage Message, TrafficClass Class)> waiting) in _held)
        {
            while (waiting.TryPeek(out (NetworkMessage Message, TrafficClass Class) next)
                && HearingOf(from, next.Message) is not Hearing.Hold and var hearing)
            {
                waiting.Dequeue();
                if (hearing == Hearing.Pass)
                    _node.Receive(from, next.Message, next.Class);
            }
        }
    }

    private void LogDifferences()
    {
        foreach (NodeId node in _rules.Peers)
        {
            if (_rules.DifferenceTo(node) is not { } difference)
                _differing.Remove(node);
            else if (_differing.Add(node))
                _log.Warn($"{difference}, so the two ignore each other. "
                    + (_rules.HasOtherResults(node) ? $"Both have executed the same transactions. {_words.CauseWith(node)}. " : "")
                    + "The one that differs from most validators needs another data folder");
        }
    }

    private string? ObstacleNow() => _rules switch
    {
        { Foreign: { } difference } => Refusal(difference).Message,
        { Apart: { } doubt } => $"this node seems to have another history than its network: {doubt}. If the validators were restored "
            + $"from a backup, it does. {Remedy}",
        { IsConfirmed: false } => "no validator has confirmed yet that this node's ledger is that of the network",
        _ => null,
    };

    private Exception Refusal(string difference)
    {
        (string problem, string remedy) = _contradicted is { } entry ? _words.FromOwnTrail(entry)
            : _rules.Divergence is { } search ? _words.FromNetwork(search)
            : ($"this node has another history than its network: {difference}", Remedy);
        return _folder.OtherHistory(problem, remedy);
    }
}
