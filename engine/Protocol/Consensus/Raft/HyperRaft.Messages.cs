using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Dispatch of messages from peers.</content>
public sealed partial class HyperRaft
{
    /// <summary>How far an index may be ahead of this member's log: centuries at a thousand entries a second.</summary>
    private const long EntriesAheadMax = 1L << 48;

    /// <summary>Handles a message from a peer. Never throws because of its content: a message that violates the protocol and a response
    /// from a non-member are ignored and counted.</summary>
    /// <remarks>Requests are accepted from any node (Raft paper, section 6), because this member may not know of a configuration change
    /// yet. Responses count only from members, and only with the disk generation that the configuration names.</remarks>
    /// <param name="message">The message.</param>
    /// <param name="diskGeneration">The sender's disk generation.</param>
    public void Step(ProtocolMessage message, long diskGeneration = 0)
    {
        ArgumentNullException.ThrowIfNull(message);
        bool isAddressed = message.To == _self && message.From != _self && (IsRequest(message) || _configuration.Contains(message.From));
        if (!isAddressed || !IsSane(message))
        {
            IgnoredMessages++;
            return;
        }

        if (!IsRequest(message) && !_configuration.Contains(message.From, diskGeneration))
        {
            DiskGenerationMismatches++;
            return;
        }

        if (message is PreVoteRequest ask)
            HandlePreVoteRequest(ask);
        else if (message is VoteRequest { IsTransfer: false } && message.Term > _term && IsBoundToLeader)
            return;
        else if (message.Term < _term)
            AnswerOldTerm(message);
        else
            StepCurrent(message);
    }

    private static bool IsRequest(ProtocolMessage message) =>
        message is AppendRequest or Heartbeat or SnapshotRequest or VoteRequest or PreVoteRequest or TimeoutNow;

    private bool IsSane(ProtocolMessage message) =>
        (message.Term > Term.Zero || message is PreVoteResponse) && message.Term.IsWithinReachOf(_term) && message switch
        {
            Heartbeat heartbeat => IsNear(heartbeat.Commit),
            AppendRequest append => append.IsWellFormed,
            VoteResponse response => response.CommitIndex >= LogIndex.Zero,
            PreVoteResponse response => response.CommitIndex >= LogIndex.Zero,
            AppendResponse response => response.Index >= LogIndex.Zero && response.HintIndex >= LogIndex.Zero,
            SnapshotRequest request => request.Snapshot.Index > LogIndex.Zero && IsNear(request.Snapshot.Index)
                && request.Snapshot.Term > Term.Zero && request.Snapshot.Term <= request.Term,
            _ => true,
        };

    private bool IsNear(LogIndex index) => index.Value - _log.LastIndex.Value <= EntriesAheadMax;

    /// <summary>Handles a message of this term or a newer one. A newer term becomes this member's term (Raft paper, section 5.1).</summary>
    private void StepCurrent(ProtocolMessage message)
    {
        bool isGrantOfPreVote = message is PreVoteResponse { Granted: true };
        if (message.Term > _term && !isGrantOfPreVote)
            BecomeFollower(message.Term);
        switch (message)
        {
            case AppendRequest append:
                HandleAppend(append);
                break;
            case Heartbeat heartbeat:
                HandleHeartbeat(heartbeat);
                break;
            case SnapshotRequest request:
                HandleSnapshot(request);
                break;
            case AppendResponse response:
                HandleAppendResponse(response);
                break;
            case HeartbeatResponse response:
                HandleHeartbeatResponse(response);
                break;
            case VoteRequest request:
                HandleVoteRequest(request);
                break;
            case VoteResponse response:
                HandleVoteResponse(response);
                break;
            case PreVoteResponse response:
                HandlePreVoteResponse(response);
                break;
            case TimeoutNow request:
                HandleTimeoutNow(request);
                break;
            case ReadIndexRequest request:
                HandleReadIndex(request);
                break;
            case ReadIndexResponse response:
                HandleReadIndexResponse(response);
                break;
            default:
                IgnoredMessages++;
                break;
        }
    }

    /// <summary>Tells the sender that its term is over. Otherwise a member that reached a higher term alone would stay cut off: it ignores
    /// its leader, and the others may not hear its own requests. The response promises nothing but the term.</summary>
    private void AnswerOldTerm(ProtocolMessage message)
    {
        if (message is AppendRequest or Heartbeat or SnapshotRequest && _options.AnswerOldTerms)
            _messages.Add(AppendResponse.Matched(_self, message.From, _term, LogIndex.Zero));
        else if (message is VoteRequest)
            RefuseVote(message.From);
    }
}
