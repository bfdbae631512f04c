using Aurigraph.Node.Agreement;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Readiness;

/// <summary>Carries out the <see cref="ReadinessRules"/> and the <see cref="CommitReporter"/> for one node. Thread-safe.</summary>
public sealed class ReadinessWatch
{
    /// <summary>Until its first answer, a node asks this many times as often, so that a start does not wait for the next query.</summary>
    private const int HasteAtStart = 5;

    private readonly Lock _gate = new();
    private readonly NodeSettings _settings;
    private readonly NodePorts _ports;
    private readonly IPeerLanes _lanes;
    private readonly PositionWatch _position;
    private readonly HistoryGuard? _history;
    private readonly ReadinessLimits _limits;
    private readonly ReadinessRules _rules;
    private readonly CommitReporter? _reporter;

    // Who has answered since the last query; none if nobody has.
    private NodeId _answering;
    private bool _wasInTouch;

    /// <summary>Creates the watch of a node that is not ready yet.</summary>
    /// <param name="settings">The settings of the node.</param>
    /// <param name="ports">Its clock and its network.</param>
    /// <param name="lanes">Tell which peers are connected.</param>
    /// <param name="position">Knows where the node stands.</param>
    /// <param name="history">Knows whether it has the same history as its network; null if that is not checked.</param>
    /// <param name="voters">Knows the members; null unless the node is a validator.</param>
    internal ReadinessWatch(
        NodeSettings settings, NodePorts ports, IPeerLanes lanes, PositionWatch position, HistoryGuard? history, VoterWatch? voters)
    {
        (_settings, _ports, _lanes, _position, _history) = (settings, ports, lanes, position, history);
        Duration streamDelay = settings.Self.Role == NodeRole.Slim ? settings.ObserverDelay : Duration.Zero;
        _limits = ReadinessLimits.Of(settings.Replica, streamDelay, settings.Slowdown);
        _rules = new ReadinessRules(_limits, settings.IsOrigin, FollowsLog, Now);
        _reporter = voters is null ? null : new CommitReporter(settings.Self, _limits, () => voters.MembersOr(settings));
    }

    /// <summary>A node is cut off when it has had no answer of a leader for this long.</summary>
    public Duration SilenceMax => _limits.SilenceMax;

    /// <summary>Knows whether a call holds the node up; null if calls are not watched.</summary>
    internal CallWatch? Calls { get; init; }

    /// <summary>Knows the protocol version of the network; null if the node agrees on none.</summary>
    internal NetworkAgreement? Agreement { get; init; }

    private string? VersionObstacle => _settings.IsOrigin && Agreement is { AllowsTransactions: false }
        ? $"it admits no transactions until the network uses protocol version {PeerVersions.Oldest}; start the nodes that "
            + "`protocol.waitingFor` names at /api/v11/info of a validator"
        : null;

    private VirtualTime Now => _ports.Clock.Now;

    private bool FollowsLog => _settings.IsValidator || _settings.Follow != StreamContent.None;

    /// <summary>Returns what the node is good for now. Another history is the first reason that it names, because waiting does not mend
    /// that.</summary>
    public Standing Judge()
    {
        NodePosition position = _position.Current;
        Standing standing;
        lock (_gate)
            standing = _rules.Judge(position.Commit, position.Applied, Now);
        string? doubt = _history?.Obstacle;
        string? otherHistory = _history is { IsApart: true } ? doubt : null;
        string? waiting = position.Obstacle ?? standing.NotReady ?? doubt ?? VersionObstacle;
        if (waiting is not null && Calls?.InterruptionAfter(position.Applied) is { } interruption)
            waiting = $"{waiting}; {interruption}";
        return standing with
        {
            NotReady = otherHistory ?? Calls?.Obstacle ?? waiting,
            Outdated = otherHistory ?? standing.Outdated ?? doubt,
        };
    }

    /// <summary>Takes note of any message that has arrived.</summary>
    internal void Receive(NodeId from, NetworkMessage message)
    {
        switch (message)
        {
            case CommitQuery query:
                Answer(from, query);
                break;
            case CommitReport report when from.Role == NodeRole.Validator:
                lock (_gate)
                {
                    _answering = from;
                    _rules.OnReport(report, Now);
                }
                break;
            case ConsensusMessage { Message.Term: var term }:
                lock (_gate)
                    _reporter?.OnHeard(from, term, Now);
                break;
            default:
                break;
        }
    }

    /// <summary>Asks the validator that answered last time, or else all of them.</summary>
    /// <returns>The pause until the next call.</returns>
    internal Duration Ask()
    {
        Standing standing = Judge();
        var query = new CommitQuery(Now, servesClients: _settings.IsOrigin && standing == default);
        NodeId answering;
        lock (_gate)
            (answering, _answering) = (_answering, NodeId.None);
        foreach (NodeId validator in _settings.Validators.Where(v => answering.IsNone || v == answering))
            Send(validator, query);

        _wasInTouch |= !standing.IsCutOff;
        return _wasInTouch ? _limits.QueryInterval : _limits.QueryInterval / HasteAtStart;
    }

    private void Answer(NodeId asker, CommitQuery query)
    {
        NodePosition position = _position.Current;
        if (_reporter is null || position.Obstacle is not null || _history?.Obstacle is not null)
            return;
        CommitReport? report;
        lock (_gate)
            report = _reporter.Answer(asker, query, position, Now);
        if (report is not null)
            Send(asker, report);
    }

    /// <summary>A message that finds no room is lost; the next query follows soon.</summary>
    private void Send(NodeId to, NetworkMessage message)
    {
        if (to == _settings.Self)
            Receive(to, message);
        else if (IsConnected(to))
            _ports.Network.Send(to, message, TrafficClass.Control);
    }

    private bool IsConnected(NodeId peer) => _lanes.VersionOf(peer, TrafficClass.Control) > 0;
}
