using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>Carries out the <see cref="AgreementRules"/> for one node: stores its versions, and tells its peers of them and of its
/// history. Thread-safe.</summary>
public sealed class NetworkAgreement : IChore
{
    /// <summary>How often the node tries again what has failed, and saves its trail.</summary>
    private static readonly Duration RetryAfter = Duration.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly NoticePace _pace;
    private readonly TaskCompletionSource<long> _ledger = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly AgreementRules _rules;
    private readonly NodeSettings _settings;
    private readonly NodePorts _ports;
    private readonly PeerPorts _peers;
    private readonly IAgreementStore _folder;
    private readonly NodeLink _node;
    private readonly HistoryGuard _history;
    private StoredVersions _stored;
    private int _admitted;
    private bool _hasRequestedVoters;
    private long _ownLedger;
    private (Term Term, VirtualTime At) _proposedSwitch;
    private string? _lastFailure;

    /// <summary>Begins with what a node has agreed on so far.</summary>
    /// <param name="settings">The settings of the node.</param>
    /// <param name="ports">Its clock, and its log, which knows the founders.</param>
    /// <param name="peers">Its lanes, and the log for its operator.</param>
    /// <param name="folder">Its data folder.</param>
    /// <param name="node">Learns which validators all nodes know, and proposes the <see cref="LedgerSwitch"/>.</param>
    /// <param name="history">Checks that its peers have the same history.</param>
    internal NetworkAgreement(
        NodeSettings settings, NodePorts ports, PeerPorts peers, IAgreementStore folder, NodeLink node, HistoryGuard history)
    {
        (_settings, _ports, _peers, _folder, _node, _history) = (settings, ports, peers, folder, node, history);
        _pace = new NoticePace(settings.Self, settings.Slowdown, runsOwnApplication: settings.Application is not null);
        NodeId[] others = [.. settings.Peers.Nodes.Where(n => n != settings.Self)];
        _stored = folder.Versions;
        _rules = new AgreementRules(others, Newest, settings.Validators.Count)
        {
            // A node that has agreed on a version is past the founding, even if its log is still empty.
            MayBeFounding = settings.IsValidator && _stored.State == PeerVersions.Unagreed && (_stored.IsFounding || IsUnused()),
        };
        LearnFounders();
        history.Changed += Wake;
    }

    /// <inheritdoc/>
    public event Action? Due;

    /// <summary>The versions that the node speaks with peers now.</summary>
    public VersionRange Range
    {
        get
        {
            lock (_gate)
                return new VersionRange(Math.Max(PeerVersions.Oldest, _stored.Promised), Newest);
        }
    }

    /// <summary>The versions now, and who is waited for.</summary>
    public ProtocolStatus Status
    {
        get
        {
            lock (_gate)
                return new(Range.Oldest, Newest, _stored.State, _settings.IsValidator ? [.. _rules.Awaited(_stored)] : []);
        }
    }

    /// <summary>Completes with a number that identifies this ledger, even among ledgers with the same cluster name. A validator
    /// knows it from its founders, and the other nodes hear it from a validator.</summary>
    public Task<long> Ledger => _ledger.Task;

    /// <summary>Whether the network uses a version of this release, so that the node may admit transactions. Once true, it stays
    /// true.</summary>
    internal bool AllowsTransactions
    {
        get
        {
            lock (_gate)
                return _stored.State >= PeerVersions.Oldest;
        }
    }

    private int Newest => _settings.Peers.NewestVersion;

    /// <inheritdoc cref="AgreementRules.LaneUp"/>
    public void LaneUp(NodeId peer, int version) => Change(() =>
    {
        _rules.LaneUp(peer, version);
        _pace.Forget(peer);
    });

    /// <inheritdoc cref="DivergenceWords.RunsOn"/>
    public void RunsOn(NodeId peer, string runtime) => _history.RunsOn(peer, runtime);

    /// <inheritdoc cref="AgreementRules.LaneDown"/>
    public void LaneDown(NodeId peer)
    {
        _history.Lost(peer);
        Change(() => _rules.LaneDown(peer));
    }

    /// <summary>A peer has opened a lane to this node, and has sent nothing on it yet.</summary>
    /// <param name="peer">The peer.</param>
    /// <param name="incarnation">Tells this start of the peer from others.</param>
    public void Greeted(NodeId peer, long incarnation) => _history.Greeted(peer, incarnation);

    /// <summary>A peer sent a notice. If the peer has another history, its promises are ignored.</summary>
    public void Heard(NodeId peer, PeerNotice notice)
    {
        if (!_history.Heard(peer, notice))
        {
            Wake();
            return;
        }
        if (notice.Ledger != 0)
            _ledger.TrySetResult(notice.Ledger);
        Change(() => _rules.Heard(peer, notice));
    }

    /// <inheritdoc/>
    public Duration Advance()
    {
        VirtualTime now = _ports.Clock.Now;
        LearnFounders();
        _history.Judge();
        RaiseVersions();
        Tell(now);
        Admit();
        ProposeSwitch(now);
        _history.Save();
        return _history.IsComparing ? NoticePace.Soon : RetryAfter;
    }

    /// <summary>Has <see cref="Advance"/> called soon.</summary>
    internal void Wake() => Due?.Invoke();

    private void Change(Action change)
    {
        lock (_gate)
            change();
        Wake();
    }

    /// <summary>Whether this validator has not taken part in a network yet.</summary>
    private bool IsUnused() => _ports.Log.DiskGeneration.Founders switch
    {
        null => true,
        // No founders are named in the oldest folders, or in a simulated network that exists from the start.
        [] => false,
        _ => _ports.Log.Recover().State is null,
    };

    /// <summary>Takes what the disk of a validator knows of the founders. Other nodes have none to go by.</summary>
    private void LearnFounders()
    {
        if (_ownLedger != 0 || !_settings.IsValidator || _ports.Log.DiskGeneration is not { Founders: { } founders } disk)
            return;
        // Founders draw their disk generations at random. The lowest bit keeps the number from being 0.
        _ownLedger = founders.Aggregate(0L, (mixed, founder) => mixed ^ founder.DiskGeneration) | 1;
        _ledger.TrySetResult(_ownLedger);
        _history.Found(_ownLedger);
        lock (_gate)
        {
            _rules.IsFounder = disk.NumberOf(_settings.Self) == disk.Number;
            _rules.MayBeFounding &= _rules.IsFounder;
        }
    }

    /// <summary>A folder whose history is in doubt stays as it is, so that the release that wrote it still opens it.</summary>
    private void RaiseVersions()
    {
        StoredVersions next;
        lock (_gate)
            next = _rules.Next(_stored);
        if (next == _stored || _history.Obstacle is not null)
            return;
        try
        {
            _folder.WriteVersions(next);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (failure.Message != _lastFailure)
                _peers.Log.Warn($"cannot record protocol version {next.Promised} in {_folder.Place}, and keeps trying: {failure.Message}");
            _lastFailure = failure.Message;
            return;
        }
        if (next.State > _stored.State)
            _peers.Log.Inform($"all nodes speak protocol version {next.State}; the network uses it from now on, and cannot go back");
        lock (_gate)
            _stored = next;
    }

    private void Tell(VirtualTime now)
    {
        NodeId[] connected;
        lock (_gate)
            connected = [.. _rules.Connected.Keys];
        foreach (NodeId peer in connected)
        {
            (HistoryNotice Notice, bool IsAwaited)? history = _history.NoticeFor(peer);
            var notice = new PeerNotice(_stored.Promised, _stored.State, _settings.Validators.Count)
            {
                Ledger = _ownLedger,
                History = history?.Notice,
            };
            lock (_gate)
            {
                // The lane may have gone down meanwhile.
                if (!_rules.Connected.ContainsKey(peer) || !_pace.Take(peer, notice, history?.IsAwaited == true, now))
                    continue;
            }
            if (_peers.Lanes.Tell(peer, notice) != SendResult.Full)
                continue;
            lock (_gate)
                _pace.Forget(peer);
        }
    }

    /// <summary>A leader begins ledger version 3 once all nodes have promised to know it. It repeats that until the entry is applied,
    /// because a leader under load may refuse it.</summary>
    private void ProposeSwitch(VirtualTime now)
    {
        if (!AllowsTransactions || _history.LeadsWithoutSwitch is not { } term
            || (term == _proposedSwitch.Term && now - _proposedSwitch.At < RetryAfter))
            return;
        _proposedSwitch = (term, now);
        _node.Replica.Tell(new OperationRequest(LedgerSwitch.Operation, Attempt: 0));
    }

    private void Admit()
    {
        int? known;
        bool areAgreed;
        lock (_gate)
            (known, areAgreed) = (_rules.KnownValidators, _rules.AreValidatorsAgreed());
        if (known is { } count && count != _admitted)
            _node.AdmitValidators(_admitted = count);
        // No node wants another validator any more, so those that the scenario has dropped may go.
        if (!areAgreed || _hasRequestedVoters || _settings is not { IsValidator: true, MayGrow: true })
            return;
        _hasRequestedVoters = true;
        _node.SetVoters(_settings.Validators);
    }
}
