using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Records which leader a quorum follows, and the times without one.</summary>
/// <remarks>An isolated leader keeps its followers until they time out, and considers itself leader until it notices. Its time as leader
/// therefore ends with the last sign of its quorum: the last commit, if transactions were waiting. If none were waiting, it ends when a
/// quorum no longer follows.</remarks>
public sealed class LeadershipRecorder(RunWindow window, MembershipRecorder members, StandstillRecorder standstills)
{
    private readonly SortedDictionary<NodeId, (Term Term, NodeId Leader)> _views = [];
    private readonly List<ElectionRow> _gaps = [];
    private readonly List<LeaderSpan> _spans = [];
    private NodeId _previousLeader;
    private VirtualTime _since;
    private long _lastTerm;
    private Term _ledTerm;

    /// <summary>The leader that a quorum follows, or none.</summary>
    public NodeId Leader { get; private set; }

    /// <summary>Whether the cluster can commit: a quorum follows a member that orders proposals.</summary>
    public bool CanCommit => !Leader.IsNone;

    /// <summary>The term of that leader.</summary>
    public Term Term { get; private set; }

    /// <summary>The highest term of any validator.</summary>
    public long HighestTerm => _lastTerm;

    /// <summary>Number of leaders elected in the measurement window.</summary>
    public long Elections { get; private set; }

    /// <summary>Number of times in the measurement window that a quorum followed another leader than before.</summary>
    public long LeaderChanges { get; private set; }

    /// <summary>Raised when a quorum follows a new leader.</summary>
    public event Action<NodeId>? LeaderFound;

    /// <summary>A validator learned of another leader or term. Returns whether it has just become leader itself.</summary>
    public bool OnView(NodeId node, Term term, NodeId leader, VirtualTime now)
    {
        _views[node] = (term, leader);
        _lastTerm = Math.Max(_lastTerm, term.Value);
        bool elected = leader == node && term > _ledTerm;
        if (elected)
        {
            _ledTerm = term;
            if (window.Contains(now))
                Elections++;
        }
        Judge(now);
        return elected;
    }

    /// <summary>A validator died.</summary>
    public void OnDied(NodeId node, VirtualTime now)
    {
        _views.Remove(node);
        Judge(now);
    }

    /// <summary>Returns the intervals without a leader. An open interval ends at <paramref name="end"/>.</summary>
    public IReadOnlyList<ElectionRow> Gaps(VirtualTime end) => Leader.IsNone && end > _since
        ? [.. _gaps, new ElectionRow(_since.Milliseconds, end.Milliseconds, (end - _since).Milliseconds, _lastTerm, NodeId.None)]
        : [.. _gaps];

    /// <summary>Returns who led when. The span of the current leader ends at <paramref name="end"/>.</summary>
    public IReadOnlyList<LeaderSpan> Spans(VirtualTime end) => Leader.IsNone
        ? [.. _spans]
        : [.. _spans, new LeaderSpan(Leader, Term.Value, _since.Milliseconds, end.Milliseconds)];

    /// <summary>Returns the time without a leader in the measurement window, in milliseconds.</summary>
    public double LeaderlessMs(VirtualTime end) => Gaps(end).Sum(g =>
        Math.Max(0, Math.Min(g.EndMs, window.End.Milliseconds) - Math.Max(g.StartMs, window.Start.Milliseconds)));

    private void Judge(VirtualTime now)
    {
        (Term term, NodeId leader) = Followed();
        if (leader == Leader && term == Term)
            return;
        VirtualTime lost = _since;
        if (!Leader.IsNone)
        {
            lost = VirtualTime.Max(_since, standstills.LastQuorum(now));
            _spans.Add(new LeaderSpan(Leader, Term.Value, _since.Milliseconds, lost.Milliseconds));
        }
        if (!leader.IsNone && now > lost)
            _gaps.Add(new ElectionRow(lost.Milliseconds, now.Milliseconds, (now - lost).Milliseconds, term.Value, leader));
        _since = leader.IsNone ? lost : now;
        Leader = leader;
        Term = term;
        if (leader.IsNone)
            return;
        if (!_previousLeader.IsNone && leader != _previousLeader && window.Contains(now))
            LeaderChanges++;
        _previousLeader = leader;
        LeaderFound?.Invoke(leader);
    }

    private (Term Term, NodeId Leader) Followed()
    {
        foreach ((NodeId node, (Term term, NodeId leader)) in _views)
        {
            if (leader != node)
                continue;
            int followers = 0;
            foreach ((NodeId follower, (Term viewTerm, NodeId viewLeader)) in _views)
            {
                if (viewTerm == term && viewLeader == leader && members.Counts(follower))
                    followers++;
            }
            if (followers >= members.Quorum)
                return (term, leader);
        }
        return (Term.Zero, NodeId.None);
    }
}
