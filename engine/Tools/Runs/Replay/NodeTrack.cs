using Aurigraph.Node.Events;
using Aurigraph.Reports.Replay;
using Aurigraph.Units;

namespace Aurigraph.Runs.Replay;

/// <summary>Follows the role and the log of a node through its events.</summary>
/// <param name="node">The node.</param>
/// <param name="from">Start of the window. Of earlier states, only the last is kept.</param>
internal sealed class NodeTrack(NodeId node, VirtualTime from)
{
    private readonly List<RoleChange> _roles =
        [new(VirtualTime.Zero, node.Role == NodeRole.Validator ? LaneRole.Down : LaneRole.Other, Term.Zero)];

    private readonly List<LogChange> _logs = [new(VirtualTime.Zero, LogIndex.Zero, LogIndex.Zero)];

    /// <summary>The node.</summary>
    public NodeId Node => node;

    /// <summary>Returns the history of the window.</summary>
    public NodeHistory History() => new(node, _roles, _logs);

    /// <summary>Something happened on the node.</summary>
    public void Add(VirtualTime at, NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case NodeDied:
                SetRole(at, LaneRole.Down, Term.Zero);
                break;
            case Restarted when node.Role != NodeRole.Validator:
                SetRole(at, LaneRole.Other, Term.Zero);
                break;
            case LogRecovered started:
                SetRole(at, LaneRole.Follower, Term.Zero);
                SetLog(at, started.After + started.Entries.Count, started.After);
                break;
            case LeaderChanged view:
                SetRole(at, view.Leader == node ? LaneRole.Leader : LaneRole.Follower, view.Term);
                break;
            case MessageSent { Message: { AsksForVote: true } request }:
                SetRole(at, LaneRole.Candidate, request.Term);
                break;
            case LogAppended appended:
                SetLog(at, appended.Entries[^1].Index, _logs[^1].Committed);
                break;
            case LogTruncated truncated:
                SetLog(at, truncated.From.Previous, _logs[^1].Committed);
                break;
            case LogReplaced replaced:
                SetLog(at, replaced.Index, replaced.Index);
                break;
            case Committed committed:
                SetLog(at, _logs[^1].Last, committed.Entries[^1].Index);
                break;
            case Applied applied when node.Role != NodeRole.Validator:
                SetLog(at, applied.Index, applied.Index);
                break;
            default:
                break;
        }
    }

    private void SetRole(VirtualTime at, LaneRole role, Term term)
    {
        RoleChange last = _roles[^1];
        if ((last.Role, last.Term) == (role, term))
            return;
        // States that last no time are not shown, and the window needs only one from before its start.
        if (last.At == at || at <= from)
            _roles.RemoveAt(_roles.Count - 1);
        _roles.Add(new RoleChange(at, role, term));
    }

    private void SetLog(VirtualTime at, LogIndex last, LogIndex committed)
    {
        if (_logs[^1].At == at || at <= from)
            _logs.RemoveAt(_logs.Count - 1);
        _logs.Add(new LogChange(at, last, committed));
    }
}
