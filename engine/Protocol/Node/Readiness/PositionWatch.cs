using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Readiness;

/// <summary>Follows where a node stands in consensus and in the log. Thread-safe.</summary>
/// <param name="stored">The index of the checkpoint that the node starts from.</param>
/// <param name="log">Takes lines for the operator.</param>
public sealed class PositionWatch(LogIndex stored, IOperatorLog log) : INodeProbe
{
    private readonly Lock _gate = new();
    private readonly TaskCompletionSource _following = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private NodePosition _position = new() { Commit = stored, Applied = stored };

    /// <summary>Completes when the node knows a leader for the first time.</summary>
    public Task Following => _following.Task;

    /// <summary>Where the node stands now.</summary>
    public NodePosition Current
    {
        get
        {
            lock (_gate)
                return _position;
        }
    }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case Committed { Entries: [.., var last] }:
                lock (_gate)
                    _position = _position with { Commit = LogIndex.Max(_position.Commit, last.Index), CommitTerm = last.Term };
                break;
            case Applied applied:
                OnApplied(applied.Index);
                break;
            case SnapshotRestored restored:
                OnApplied(restored.State.Applied);
                break;
            case LeaderChanged view:
                lock (_gate)
                    Follow(view.Term, view.Leader);
                break;
            case MembershipStatusChanged { Status: var status }:
                lock (_gate)
                    _position = _position with { Obstacle = status.Obstacle };
                break;
            default:
                break;
        }
    }

    /// <summary>Takes note of a message. A leader announces itself to business and slim nodes after its election and on each new
    /// connection. A slim node below a relay hears no announcement, and only sees that it gets the committed stream.</summary>
    internal void Receive(NodeId from, NetworkMessage message)
    {
        switch (message)
        {
            case LeaderAnnouncement announcement:
                OnLeaderHeard(announcement.Term, from);
                break;
            case StreamRefused { Leader.IsNone: false } refused:
                OnLeaderHeard(refused.Term, refused.Leader);
                break;
            case StreamBatch batch:
                lock (_gate)
                    _position = _position with { Commit = LogIndex.Max(_position.Commit, batch.Applied) };
                break;
            default:
                break;
        }
    }

    private void OnApplied(LogIndex index)
    {
        lock (_gate)
            _position = _position with { Commit = LogIndex.Max(_position.Commit, index), Applied = index };
    }

    private void OnLeaderHeard(Term term, NodeId leader)
    {
        lock (_gate)
        {
            bool isLater = term > _position.Term && term.IsWithinReachOf(_position.Term);
            if (!isLater && !(term == _position.Term && _position.Leader.IsNone))
                return;
            Follow(term, leader);
        }
        log.Inform($"hears that {leader} leads in term {term}");
    }

    private void Follow(Term term, NodeId leader)
    {
        bool isElection = !leader.IsNone && (term != _position.Term || leader != _position.Leader);
        _position = _position with { Term = term, Leader = leader, Elections = _position.Elections + (isElection ? 1 : 0) };
        if (isElection)
            _following.TrySetResult();
    }
}
