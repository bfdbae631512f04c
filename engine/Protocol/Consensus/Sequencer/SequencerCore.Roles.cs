using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Reads;
using Aurigraph.Consensus.Sequencer.Messages;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Sequencer;

/// <content>What the sequencer does, and what followers do.</content>
public sealed partial class SequencerCore
{
    // All other members, ordered by name. Used only by the sequencer.
    private readonly FollowerPosition[] _followers;

    // The sum of all Advance calls.
    private Duration _now;

    // When the sequencer next asks each follower how much it has.
    private Duration _heartbeatDeadline;
    private bool _isHeartbeatDue;

    // On the sequencer: the sum of QuotaSize over the entries above CommitIndex.
    private long _uncommittedBytes;

    /// <inheritdoc/>
    public void Advance(Duration elapsed)
    {
        if (elapsed < Duration.Zero)
            throw new ArgumentOutOfRangeException(nameof(elapsed), elapsed, "Time does not run backwards; pass the elapsed time.");
        _now += elapsed;
        if (!IsLeading || _now < _heartbeatDeadline)
            return;
        _heartbeatDeadline = _now + _options.Heartbeat;
        _isHeartbeatDue = true;
    }

    /// <inheritdoc/>
    public ProposeResult Propose(EntryPayload? payload)
    {
        if (payload is ConfigurationChange)
            throw new ArgumentException($"Propose configuration changes with {nameof(ProposeChange)}.", nameof(payload));
        if (!IsLeading)
            return new ProposeResult(ProposeOutcome.NotLeader, _term, LogIndex.Zero, Leader);
        if (payload is not null && _uncommittedBytes > 0 && _uncommittedBytes + payload.QuotaSize > _options.MaxUncommittedBytes)
            return new ProposeResult(ProposeOutcome.UncommittedQuotaExceeded, _term, LogIndex.Zero, Leader);
        var entry = new LogEntry(_term, _log.LastIndex.Next, payload);
        _log.Append(entry);
        _uncommittedBytes += entry.QuotaSize;
        return new ProposeResult(ProposeOutcome.Accepted, _term, entry.Index, Leader);
    }

    /// <inheritdoc/>
    public ProposeResult ProposeChange(ConfigurationChange change) => new(ProposeOutcome.IllegalChange, _term, LogIndex.Zero, Leader);

    /// <inheritdoc/>
    /// <remarks>Nobody else can take over.</remarks>
    public void HandOver(NodeId to)
    {
    }

    /// <inheritdoc/>
    /// <remarks>Only the sequencer answers reads. Nobody else orders, so it needs to ask nobody.</remarks>
    public ReadOutcome Read(long read)
    {
        if (!IsLeading)
            return ReadOutcome.NoLeader;
        _reads.Add(new ReadResult(read, CommitIndex));
        return ReadOutcome.Accepted;
    }

    /// <inheritdoc/>
    /// <remarks>Nobody could replace a sequencer whose disk hangs.</remarks>
    public void OtherWritesInProgress(int count)
    {
    }

    /// <inheritdoc/>
    public void SnapshotArrived(NodeId from, Term term, SnapshotMark snapshot)
    {
        if (from != _sequencer || term < _term)
            return;
        _term = term;
        if (snapshot.Index <= _log.LastIndex)
        {
            Acknowledge(hasGap: false);
            return;
        }

        Replace(snapshot);
        _pendingRestore = snapshot;
        (AppliedIndex, _returnedCommit, CommitIndex) = (snapshot.Index, snapshot.Index, snapshot.Index);
    }

    /// <inheritdoc/>
    public LogIndex ConfirmedBy(NodeId node) => Find(node)?.Confirmed ?? LogIndex.Zero;

    /// <inheritdoc/>
    public void ReportSnapshot(NodeId node, bool delivered)
    {
        if (Find(node) is not { } follower || follower.Snapshot == LogIndex.Zero)
            return;
        if (delivered)
            follower.ContinueAfter(follower.Snapshot);
        follower.Snapshot = LogIndex.Zero;
    }

    /// <inheritdoc/>
    public void SendRefused(ProtocolMessage message)
    {
        if (message is not EntryMessage refused || Find(message.To) is not { } follower)
            return;
        follower.IsTransportFull = true;
        follower.Window.RemoveAfter(refused.PreviousIndex);
        follower.Next = LogIndex.Min(follower.Next, refused.PreviousIndex.Next);
    }

    /// <inheritdoc/>
    public void Drained(NodeId node)
    {
        if (Find(node) is { } follower)
            follower.IsTransportFull = false;
    }

    private FollowerPosition? Find(NodeId node) => Array.Find(_followers, f => f.Node == node);

    private void TickSequencer()
    {
        IsLeading = true;
        foreach (FollowerPosition follower in _followers)
            follower.ContinueAfter(CommitIndex);
        _heartbeatDeadline = _now + _options.Heartbeat;
        _isHeartbeatDue = true;
        Propose(null);
    }

    /// <summary>Sends each follower the committed entries that it lacks, as far as its window allows.</summary>
    private void Replicate()
    {
        foreach (FollowerPosition follower in _followers)
        {
            if (follower.IsTransportFull || follower.Snapshot > LogIndex.Zero)
                continue;
            if (follower.Next <= _log.BaseIndex)
            {
                OfferState(follower);
                continue;
            }

            bool isAsked = false;
            while (follower.Next <= CommitIndex && !follower.Window.IsFull && SendEntries(follower))
                isAsked = true;
            if (_isHeartbeatDue && !isAsked)
                Send(follower, EntrySlice.Empty);
        }

        _isHeartbeatDue = false;
    }

    private bool SendEntries(FollowerPosition follower)
    {
        int most = (int)Math.Min(_options.MaxAppendEntries, CommitIndex - follower.Next + 1);
        long room = Math.Min(_options.MaxAppendBytes, follower.Window.FreeBytes);
        bool firstGoesAlone = follower.Window.Count == 0 || _log[follower.Next].Size <= follower.Window.FreeBytes;
        EntrySlice entries = _log.SliceWithin(follower.Next, most, room, firstGoesAlone, out long bytes);
        if (entries.IsEmpty)
            return false;
        Send(follower, entries);
        follower.Next = entries.Last.Index.Next;
        follower.Window.Add(entries.Last.Index, bytes);
        return true;
    }

    private void Send(FollowerPosition follower, EntrySlice entries)
    {
        LogIndex previous = follower.Next.Previous;
        _messages.Add(new SequencedEntries(_self, follower.Node, _term, previous, _log.TermAt(previous), entries));
    }

    private void OfferState(FollowerPosition follower)
    {
        if (!_log.HasTerm(AppliedIndex))
            return;
        follower.Snapshot = AppliedIndex;
        _messages.Add(new StateOffer(_self, follower.Node, _term,
            new SnapshotMark(AppliedIndex, _log.TermAt(AppliedIndex), Configuration)));
    }

    private void Confirm(EntriesReceipt receipt)
    {
        if (Find(receipt.From) is not { } follower || receipt.Last > _log.LastIndex)
            return;
        follower.Confirmed = receipt.Durable;
        follower.Window.RemoveUpTo(receipt.Durable);
        if (!receipt.HasGap || _now < follower.RewindsFrom)
            return;
        follower.RewindsFrom = _now + _options.Heartbeat;
        follower.ContinueAfter(receipt.Last);
    }

    private void Follow(SequencedEntries message)
    {
        _term = message.Term;
        if (message.PreviousIndex > _log.LastIndex)
        {
            Acknowledge(hasGap: true);
            return;
        }

        LogIndex before = _log.LastIndex;
        foreach (LogEntry entry in message.Entries)
        {
            if (entry.Index == _log.LastIndex.Next && entry.Term >= _log.LastTerm)
                _log.Append(entry);
        }

        if (_log.LastIndex == before)
            Acknowledge(hasGap: false);
    }

    private void Acknowledge(bool hasGap) =>
        _messages.Add(new EntriesReceipt(_self, _sequencer, _term, DurableIndex, _log.LastIndex, hasGap));
}
