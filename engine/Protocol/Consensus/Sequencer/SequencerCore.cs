using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Reads;
using Aurigraph.Consensus.Replication;
using Aurigraph.Consensus.Sequencer.Messages;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Sequencer;

/// <summary>One member of a group whose only voter, the sequencer, orders alone. The others follow its log.</summary>
/// <remarks>
/// <para>Purpose: an upper bound. No protocol that agrees on an order can be faster, so the difference is what agreement costs.</para>
/// <para>Model: an entry is committed when it is durable at the sequencer. Only then does it go to the followers, so their logs are always
/// a prefix of the committed log and are never truncated. Each start of the sequencer begins a new term.</para>
/// <para>Non-goals: without the sequencer nothing is ordered, and without its disk acknowledged entries are lost. Members do not
/// change.</para>
/// <para>Invariant: applied &lt;= handed out &lt;= commit &lt;= last index.</para>
/// </remarks>
public sealed partial class SequencerCore : IOrderingCore
{
    // Followers have no deadline of their own; they only must not sleep for ever.
    private static readonly Duration FollowerRest = Duration.FromSeconds(1);

    private readonly CoreOptions _options;
    private readonly NodeId _self;
    private readonly NodeId _sequencer;

    // The log in memory. Never truncated, but a snapshot may replace it on a follower.
    private readonly ReplicatedLog _log;

    // The one output object, refilled by every Drain.
    private readonly CoreOutput _output = new();

    // Messages and answers to reads for the next Drain.
    private List<ProtocolMessage> _messages = [];
    private List<ReadResult> _reads = [];

    // Never decreases. On the sequencer: one above that of its last start.
    private Term _term;

    // The term in the last write that had one.
    private Term _issuedTerm;

    // The first entry not yet given to the disk.
    private LogIndex _unissuedFrom;

    // A snapshot that replaced the log and is not in any write yet; null if none.
    private SnapshotMark? _unissuedSnapshot;

    // A snapshot that the next Drain hands out to replace the state machine's state; null if none.
    private SnapshotMark? _pendingRestore;

    // How many writes were issued, and how many of them are durable. Writes complete in order.
    private long _issuedWrites;
    private long _completedWrites;

    // Drain has returned every entry up to here, or a snapshot that includes it.
    private LogIndex _returnedCommit;

    /// <summary>Starts a member from the content of its disk.</summary>
    /// <exception cref="InvariantException">The log has gaps or fails its checksums, or another protocol wrote it.</exception>
    public SequencerCore(CoreOptions options, RestoredState restored)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(restored);
        _options = options;
        _self = options.Self;
        _sequencer = options.Configuration.Voters[0];
        DiskGeneration = options.DiskGeneration;
        _log = restored.OpenLog(_self);
        _term = restored.StateOf<SequencerState>(_self)?.Term ?? Term.Zero;
        _issuedTerm = _term;
        DurableIndex = _log.LastIndex;
        _unissuedFrom = _log.LastIndex.Next;
        if ((restored.State ?? restored.LogBegin) is { } state)
        {
            AppliedIndex = state.Index;
            if (!_log.Matches(state.Index, state.Term))
                Replace(state);
        }

        // Whatever is on a disk was durable at the sequencer first.
        CommitIndex = _log.LastIndex;
        _returnedCommit = AppliedIndex;
        if (_self == _sequencer)
            _term = _term.Next;
        _followers = [.. options.Configuration.Members.Where(m => m != _self).Select(m =>
            new FollowerPosition(m, new InflightWindow(options.MaxInflightAppends, options.MaxInflightBytes)))];
    }

    /// <inheritdoc/>
    public Term Term => _term;

    /// <inheritdoc/>
    public NodeId Leader => _self != _sequencer || IsLeading ? _sequencer : NodeId.None;

    /// <inheritdoc/>
    /// <remarks>The sequencer orders once its new term is durable.</remarks>
    public bool IsLeading { get; private set; }

    /// <inheritdoc/>
    public MemberConfiguration Configuration => _options.Configuration;

    /// <inheritdoc/>
    public bool CanChangeMembers => false;

    /// <inheritdoc/>
    public long DiskGeneration { get; private set; }

    /// <inheritdoc/>
    public LogIndex LostIndex => LogIndex.Zero;

    /// <inheritdoc/>
    public LogIndex CommitIndex { get; private set; }

    /// <inheritdoc/>
    public LogIndex FirstIndex => _log.FirstIndex;

    /// <inheritdoc/>
    public LogIndex LastIndex => _log.LastIndex;

    /// <inheritdoc/>
    public LogIndex DurableIndex { get; private set; }

    /// <inheritdoc/>
    public LogIndex AppliedIndex { get; private set; }

    /// <inheritdoc/>
    public bool IsHandingOver => false;

    /// <inheritdoc/>
    public LogEntry Entry(LogIndex index) => _log.Contains(index)
        ? _log[index]
        : throw new ArgumentOutOfRangeException(nameof(index), index, $"The log holds {_log.FirstIndex} to {_log.LastIndex}.");

    /// <inheritdoc/>
    public Term TermAt(LogIndex index) => _log.HasTerm(index)
        ? _log.TermAt(index)
        : throw new ArgumentOutOfRangeException(nameof(index), index, $"The log holds {_log.FirstIndex} to {_log.LastIndex}.");

    /// <inheritdoc/>
    public void Step(ProtocolMessage message, long diskGeneration = 0)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (message.To != _self || message.Term < _term)
            return;
        if (message is SequencedEntries entries && message.From == _sequencer && entries.IsWellFormed)
            Follow(entries);
        else if (message is EntriesReceipt receipt && IsLeading && message.Term == _term)
            Confirm(receipt);
    }

    /// <inheritdoc/>
    public CoreOutput Drain()
    {
        if (IsLeading)
            Replicate();
        (_output.MessageList, _messages) = (_messages, _output.MessageList);
        _messages.Clear();
        (_output.ReadList, _reads) = (_reads, _output.ReadList);
        _reads.Clear();
        (_output.Restore, _pendingRestore) = (_pendingRestore, null);
        _output.Write = IsWriteDue ? TakeWrite() : null;
        _output.CommittedList.Clear();
        for (; _returnedCommit < CommitIndex; _returnedCommit = _returnedCommit.Next)
            _output.CommittedList.Add(_log[_returnedCommit.Next]);
        _output.NextDeadline = IsLeading ? Duration.Max(_heartbeatDeadline - _now, Duration.Zero) : FollowerRest;
        return _output;
    }

    /// <inheritdoc/>
    public void Persisted(DurableWrite write)
    {
        ArgumentNullException.ThrowIfNull(write);
        if (write.Sequence != _completedWrites + 1 || write.Sequence > _issuedWrites)
            throw InvariantBroken($"write {write.Sequence} was reported as durable after write {_completedWrites} of {_issuedWrites}");
        _completedWrites = write.Sequence;
        if (!write.Entries.IsEmpty)
            DurableIndex = write.Entries.Last.Index;
        else if (write.Snapshot is { } snapshot)
            DurableIndex = snapshot.Index;
        CommitTo(DurableIndex);
        if (_self != _sequencer)
            Acknowledge(hasGap: false);
        else if (!IsLeading && write.ProtocolState?.Term == _term)
            TickSequencer();
    }

    /// <inheritdoc/>
    public void Applied(LogIndex index)
    {
        if (index < AppliedIndex || index > _returnedCommit)
            throw InvariantBroken($"index {index} was reported as applied, expected {AppliedIndex} to {_returnedCommit}");
        AppliedIndex = index;
    }

    /// <inheritdoc/>
    public void Compact(LogIndex upTo)
    {
        if (upTo <= _log.BaseIndex)
            return;
        if (upTo > AppliedIndex || upTo > DurableIndex)
            throw InvariantBroken($"compaction up to {upTo} would lose entries that are not applied and durable");
        _log.CompactTo(upTo);
    }

    /// <inheritdoc/>
    public void Lighten(LogIndex upTo, Func<LogEntry, LogEntry> lighter) => _log.Lighten(upTo, lighter);

    /// <inheritdoc/>
    public void BeginDiskGeneration(long diskGeneration) => DiskGeneration = diskGeneration;

    /// <inheritdoc/>
    public override string ToString() =>
        $"{_self} {(_self == _sequencer ? "sequencer" : "follower")} term {_term} log {_log.FirstIndex} to " +
        $"{_log.LastTerm}/{_log.LastIndex} durable {DurableIndex} commit {CommitIndex} applied {AppliedIndex}";

    private bool IsWriteDue => _unissuedSnapshot is not null || _unissuedFrom <= _log.LastIndex || _issuedTerm != _term;

    private DurableWrite TakeWrite()
    {
        SequencerState? state = _issuedTerm == _term ? null : new SequencerState(_term, CommitIndex);
        EntrySlice entries = _log.Slice(_unissuedFrom, _log.LastIndex - _unissuedFrom + 1);
        var write = new DurableWrite(++_issuedWrites, state, _unissuedSnapshot, entries, []);
        (_issuedTerm, _unissuedFrom, _unissuedSnapshot) = (_term, _log.LastIndex.Next, null);
        return write;
    }

    private void Replace(SnapshotMark snapshot)
    {
        _log.ResetTo(snapshot.Index, snapshot.Term);
        _unissuedFrom = snapshot.Index.Next;
        _unissuedSnapshot = snapshot;
    }

    private void CommitTo(LogIndex index)
    {
        for (; CommitIndex < index; CommitIndex = CommitIndex.Next)
            _uncommittedBytes -= IsLeading ? _log[CommitIndex.Next].QuotaSize : 0;
    }

    private InvariantException InvariantBroken(string what) => new($"Consensus invariant broken: {what}. State: {this}.");
}
