using Akka.Dispatch;
using Aurigraph.Live.Network;
using Aurigraph.Live.Network.Agreement;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Threads;
using Aurigraph.Live.Time;
using Aurigraph.Node;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Live.Readiness;

/// <summary>Carries out the <see cref="ReadinessRules"/> and the <see cref="CommitReporter"/> for one node. It asks from the node's loop,
/// so a node whose loop hangs is not ready. Thread-safe.</summary>
internal sealed class ReadinessWatch : IRunnable
{
    /// <summary>Until its first answer, a node asks this many times as often, so that a start does not wait for the next query.</summary>
    private const int HasteAtStart = 5;

    private readonly Lock _gate = new();
    private readonly NodeSettings _settings;
    private readonly NodeMeter _meter;
    private readonly HistoryGuard _history;
    private readonly ReadinessLimits _limits;
    private readonly ReadinessRules _rules;
    private readonly CommitReporter? _reporter;

    // Set once, before the first message arrives.
    private (SocketNetwork Network, INetworkPort Port, EventLoop Loop) _outside;

    // Who has answered since the last query; none if nobody has.
    private NodeId _answering;

    // Whether the leader may run a release that answers no queries, so that the node must go by what it receives.
    private bool _trustsSignsOfLife;
    private bool _wasInTouch;

    /// <summary>Creates the watch of a node that is not ready yet.</summary>
    /// <param name="settings">The settings of the node.</param>
    /// <param name="meter">Knows where the node stands.</param>
    /// <param name="history">Knows whether its history is that of its network.</param>
    /// <param name="voters">Knows the members; null unless the node is a validator.</param>
    public ReadinessWatch(NodeSettings settings, NodeMeter meter, HistoryGuard history, VoterWatch? voters)
    {
        (_settings, _meter, _history) = (settings, meter, history);
        Duration streamDelay = settings.Self.Role == NodeRole.Slim ? settings.ObserverDelay : Duration.Zero;
        _limits = ReadinessLimits.Of(settings.Replica, streamDelay, settings.Slowdown);
        _rules = new ReadinessRules(_limits, settings.IsOrigin, FollowsLog, Now);
        _reporter = voters is null ? null : new CommitReporter(settings.Self, _limits, () => voters.MembersOr(settings));
    }

    private static VirtualTime Now => MonotonicClock.Instance.Now;

    private bool FollowsLog => _settings.IsValidator || _settings.Follow != StreamContent.None;

    /// <summary>Starts to ask, until the loop stops. Call it before the network starts.</summary>
    /// <param name="network">Tells which peers know queries.</param>
    /// <param name="port">Sends, with the faults that the node takes.</param>
    /// <param name="loop">The loop of the node.</param>
    public void Start(SocketNetwork network, INetworkPort port, EventLoop loop)
    {
        _outside = (network, port, loop);
        loop.Post(this);
    }

    /// <summary>Returns what the node is good for now. Another history is the first reason that it names, because waiting does not mend
    /// that.</summary>
    public Standing Judge()
    {
        NodePosition position = _meter.Position;
        Standing standing;
        lock (_gate)
            standing = _rules.Judge(position.Commit, position.Applied, Now);
        string? doubt = _history.Obstacle;
        string? otherHistory = _history.IsApart ? doubt : null;
        return standing with
        {
            NotReady = otherHistory ?? position.Obstacle ?? standing.NotReady ?? doubt,
            Outdated = otherHistory ?? standing.Outdated ?? doubt,
        };
    }

    /// <summary>Takes note of any message that has arrived.</summary>
    public void Receive(NodeId from, NetworkMessage message)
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
                if (Volatile.Read(ref _trustsSignsOfLife) && _meter.Position is var position && position.Leader == from)
                    OnSignOfLife(position.Commit);
                break;
            case StreamBatch batch when Volatile.Read(ref _trustsSignsOfLife):
                OnSignOfLife(batch.Applied);
                break;
            default:
                break;
        }
    }

    /// <summary>Asks the validator that answered last time, or else all of them.</summary>
    public void Run()
    {
        CheckForOlderLeader();
        Standing standing = Judge();
        var query = new CommitQuery(Now, servesClients: _settings.IsOrigin && standing == default);
        NodeId answering;
        lock (_gate)
            (answering, _answering) = (_answering, NodeId.None);
        foreach (NodeId validator in _settings.Validators.Where(v => answering.IsNone || v == answering))
            Send(validator, query);

        _wasInTouch |= !standing.IsCutOff;
        _outside.Loop.PostAt(Now + (_wasInTouch ? _limits.QueryInterval : _limits.QueryInterval / HasteAtStart), this);
    }

    void IThreadPoolWorkItem.Execute() => Run();

    private void CheckForOlderLeader()
    {
        SocketNetwork network = _outside.Network;
        NodeId leader = _meter.Position.Leader;
        // No leader announces itself to a node below a relay.
        bool mayBeOlder = _settings.Parent.IsNone
            ? network.KnowsQueries(leader) == false
            : _settings.Validators.Any(validator => network.KnowsQueries(validator) == false);
        Volatile.Write(ref _trustsSignsOfLife, mayBeOlder);
        // An idle network sends nothing to a node that does not follow the log.
        if (mayBeOlder && !FollowsLog && network.IsConnected(leader, TrafficClass.Control))
            OnSignOfLife(LogIndex.Zero);
    }

    private void OnSignOfLife(LogIndex committed)
    {
        lock (_gate)
            _rules.OnSignOfLife(committed, Now);
    }

    private void Answer(NodeId asker, CommitQuery query)
    {
        NodePosition position = _meter.Position;
        if (_reporter is null || position.Obstacle is not null || _history.Obstacle is not null)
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
        else if (_outside.Network.IsConnected(to, TrafficClass.Control) && _outside.Network.KnowsQueries(to) == true)
            _outside.Port.Send(to, message, TrafficClass.Control);
    }
}
