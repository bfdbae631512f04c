using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Raft.Replication;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Leadership transfer (thesis, section 3.10). The leader stops taking proposals, brings its successor up to date, and tells it to
/// start an election at once. If that takes longer than the minimum election time-out, the leader takes proposals again.</content>
public sealed partial class HyperRaft
{
    // On a leader: the voter that is to take over, or none. While it is set, proposals are refused.
    private NodeId _transferee;

    // When the leader gives up the transfer. Unused while _transferee is none.
    private Duration _transferDeadline;

    /// <summary>On a leader: the voter that leadership is being transferred to. Otherwise <see cref="NodeId.None"/>.</summary>
    public NodeId Transferee => _transferee;

    /// <inheritdoc/>
    public bool IsHandingOver => !_transferee.IsNone;

    /// <inheritdoc/>
    void IOrderingCore.HandOver(NodeId to) => TransferLeadership(to);

    /// <summary>Starts to transfer leadership to another voter. A later call for a different voter
    /// replaces the transfer under way.</summary>
    public TransferOutcome TransferLeadership(NodeId to)
    {
        if (_role != RaftRole.Leader)
            return TransferOutcome.NotLeader;
        if (to == _self)
            return TransferOutcome.LeadsAlready;
        if (_progress.Find(to) is not { } follower || !_configuration.IsVoter(to))
            return TransferOutcome.NotVoter;
        if (to == _transferee)
            return TransferOutcome.UnderWay;
        _transferee = to;
        _transferDeadline = _now + _options.ElectionTimeoutMin;
        follower.IsProbeDue = true;
        SendTimeoutNowIfCaughtUp(follower);
        return TransferOutcome.Started;
    }

    private void EndTransfer() => _transferee = NodeId.None;

    private void SendTimeoutNowIfCaughtUp(Progress follower)
    {
        if (follower.Node != _transferee || follower.Match != _log.LastIndex)
            return;
        // From here on another member may be elected although this one is still heard, so leases end for this term.
        _leaseIsBroken = true;
        follower.IsProbeDue = false;
        _messages.Add(new TimeoutNow(_self, follower.Node, _term));
    }

    private void HandleTimeoutNow(TimeoutNow message)
    {
        if (_role == RaftRole.Follower && IsFromLeader(message))
            CampaignForTransfer();
    }
}
