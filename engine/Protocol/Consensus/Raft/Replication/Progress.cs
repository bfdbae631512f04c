using System.Runtime.CompilerServices;
using Aurigraph.Consensus.Replication;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Replication;

/// <summary>What a leader knows about one other member, and what it may send to it.</summary>
/// <remarks>Holds nextIndex and matchIndex (Raft paper, figure 2), and the state of pipelining and snapshots. Invariants:
/// <see cref="Match"/> is below <see cref="Next"/>. In <see cref="ProgressState.Replicate"/> the window is empty exactly when
/// <see cref="Next"/> directly follows <see cref="Match"/>.</remarks>
internal sealed class Progress(NodeId node, bool isLearner, InflightWindow window)
{
    /// <summary>The member.</summary>
    public NodeId Node { get; } = node;

    /// <summary>Whether it is a learner.</summary>
    public bool IsLearner { get; set; } = isLearner;

    /// <summary>The unanswered appends. Empty unless <see cref="State"/> is <see cref="ProgressState.Replicate"/>.</summary>
    public InflightWindow Window { get; } = window;

    /// <summary>How the leader sends to it.</summary>
    public ProgressState State { get; private set; }

    /// <summary>The member's disk holds the leader's entries up to here. Never falls in a term.</summary>
    public LogIndex Match { get; private set; }

    /// <summary>The next entry to send.</summary>
    public LogIndex Next { get; private set; } = new(1);

    /// <summary>The last index of the snapshot on its way. 0 unless <see cref="State"/> is <see cref="ProgressState.Snapshot"/>.</summary>
    public LogIndex PendingSnapshot { get; private set; }

    /// <summary>Set while a probe is unanswered, or after an append filled the window. No append is
    /// sent until the member is heard.</summary>
    public bool IsFlowPaused { get; private set; }

    /// <summary>Whether the transport refused a message and has not reported room since.</summary>
    public bool IsTransportFull { get; set; }

    /// <summary>Whether the member was heard since the last quorum check.</summary>
    public bool IsActive { get; set; }

    /// <summary>Whether to send an append even without entries, because a response may be overdue.</summary>
    public bool IsProbeDue { get; set; }

    /// <summary>The highest commit index sent to the member. It may not have arrived.</summary>
    public LogIndex CommitSent { get; private set; }

    /// <summary>The latest round of heartbeats in this term that the member answered.</summary>
    public long AnsweredRound { get; private set; }

    /// <summary>Whether no append of any kind may be sent now.</summary>
    public bool IsPaused => IsTransportFull || IsFlowPaused || State == ProgressState.Snapshot;

    /// <summary>Whether an append with entries may be sent now.</summary>
    public bool TakesEntries => !IsPaused && !(State == ProgressState.Replicate && Window.IsFull);

    /// <summary>Whether no append is due: the member was sent all entries and the commit index.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool WasSentAll(LogIndex last, LogIndex commit) =>
        Next > last && CommitSent >= commit && !IsProbeDue && State == ProgressState.Replicate;

    /// <summary>Starts a new leader's term: nothing is known, and the first probe asks about the entry before
    /// <paramref name="next"/>.</summary>
    public void Reset(LogIndex next)
    {
        Match = LogIndex.Zero;
        IsTransportFull = false;
        IsActive = false;
        CommitSent = LogIndex.Zero;
        AnsweredRound = 0;
        Become(ProgressState.Probe, next);
    }

    /// <summary>Handles a response that confirms everything up to an index. Returns false if it says nothing new.</summary>
    /// <param name="match">The index.</param>
    /// <param name="firstIndex">The leader's first entry. A member that has all entries before it needs no snapshot.</param>
    public bool Confirm(LogIndex match, LogIndex firstIndex)
    {
        if (match > Match)
        {
            Match = match;
            Next = LogIndex.Max(Next, match.Next);
            IsFlowPaused = false;
        }
        else if (match < Match || State != ProgressState.Probe)
        {
            return false;
        }

        bool isJoined = State == ProgressState.Probe || (State == ProgressState.Snapshot && Match.Next >= firstIndex);
        if (isJoined)
            Become(ProgressState.Replicate, Match.Next);
        else
            Window.RemoveUpTo(Match);
        return true;
    }

    /// <summary>Handles a rejection of the append after <paramref name="previous"/>. The logs may agree up to
    /// <paramref name="agreed"/>.</summary>
    /// <returns>False if the rejection is outdated, or if it concerns entries that the member once confirmed. There is nothing better to
    /// send then, and the next append waits until the member is heard again.</returns>
    public bool Reject(LogIndex previous, LogIndex agreed)
    {
        switch (State)
        {
            case ProgressState.Replicate when previous > Match && previous < Next:
                BecomeProbe();
                return true;
            case ProgressState.Probe when previous == Next.Previous && previous > Match:
                Become(ProgressState.Probe, LogIndex.Max(Match.Next, LogIndex.Min(previous, agreed.Next)));
                return true;
            default:
                return false;
        }
    }

    /// <summary>Notes an append that was sent, with this number of entries up to <paramref name="last"/>.</summary>
    public void RecordAppend(LogIndex last, int entries, long bytes, LogIndex commit)
    {
        IsProbeDue = false;
        if (State == ProgressState.Replicate)
        {
            if (entries > 0)
            {
                Window.Add(last, bytes);
                Next = last.Next;
            }

            IsFlowPaused = Window.IsFull;
        }
        else if (entries > 0)
        {
            IsFlowPaused = true;
        }

        RecordCommitSent(commit);
    }

    /// <summary>Notes that a message with a commit index was sent.</summary>
    public void RecordCommitSent(LogIndex commit) => CommitSent = LogIndex.Max(CommitSent, commit);

    /// <summary>Whether the member has, or is being sent, an entry that it does not know to be committed.</summary>
    public bool NeedsCommit(LogIndex commit) => commit > CommitSent && CommitSent < Next.Previous;

    /// <summary>Notes that a snapshot up to an index was sent.</summary>
    public void RecordSnapshot(LogIndex last)
    {
        Become(ProgressState.Snapshot, last.Next);
        PendingSnapshot = last;
        CommitSent = last;
    }

    /// <summary>Notes that the snapshot arrived or was lost. The member's next response shows what it
    /// has; until then no append is sent.</summary>
    public void CompleteSnapshot(bool delivered)
    {
        if (State != ProgressState.Snapshot)
            return;
        Become(ProgressState.Probe, delivered ? LogIndex.Max(Match, PendingSnapshot).Next : Match.Next);
        IsFlowPaused = true;
    }

    /// <summary>Notes that recent messages may not have arrived.</summary>
    public void MarkUnreachable()
    {
        if (State == ProgressState.Replicate)
            BecomeProbe();
    }

    /// <summary>Notes that the transport had no room for the append after <paramref name="previous"/>.</summary>
    public void UndoAppend(LogIndex previous, bool hadEntries)
    {
        IsTransportFull = true;
        CommitSent = LogIndex.Zero;
        IsFlowPaused = false;
        if (State != ProgressState.Replicate || !hadEntries || previous.Next >= Next)
            return;
        Window.RemoveAfter(previous);
        Next = LogIndex.Max(Match.Next, previous.Next);
    }

    /// <summary>Notes that the transport had no room for a heartbeat.</summary>
    public void UndoHeartbeat()
    {
        IsTransportFull = true;
        CommitSent = LogIndex.Zero;
    }

    /// <summary>Handles a response to a heartbeat: lost appends may be repeated, and an overdue response is asked for.</summary>
    /// <param name="round">The round of the heartbeat.</param>
    /// <param name="last">The leader's last index.</param>
    public void HeartbeatAnswered(long round, LogIndex last)
    {
        IsFlowPaused = false;
        IsProbeDue = Match < last || State == ProgressState.Probe;
        AnsweredRound = Math.Max(AnsweredRound, round);
    }

    /// <summary>A copy for inspection.</summary>
    public FollowerProgress View =>
        new(Node, IsLearner, State, Match, Next, Window.Count, Window.Bytes, Window.IsFull, IsPaused, IsActive, PendingSnapshot);

    private void BecomeProbe() => Become(ProgressState.Probe, Match.Next);

    private void Become(ProgressState state, LogIndex next)
    {
        State = state;
        Next = next;
        PendingSnapshot = LogIndex.Zero;
        IsFlowPaused = false;
        IsProbeDue = false;
        CommitSent = LogIndex.Min(CommitSent, Next.Previous);
        Window.Clear();
    }
}
