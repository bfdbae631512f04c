using System.Runtime.InteropServices;
using Aurigraph.Consensus.Log;
using Aurigraph.Measurement;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Operations;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Records when each log index was proposed, committed by the leader, known to a quorum and applied on a quorum, and how far each
/// node lags. It keeps the latest indices; the lag of a node that is further behind comes from a sample of the commits.</summary>
public sealed class CommitRecorder(
    RunWindow window, MembershipRecorder members, TransactionRecorder transactions, StandstillRecorder standstills)
{
    private const int IndicesMin = 1 << 16;

    // The indices from _passed.Count on.
    private readonly List<IndexRecord> _indices = [];
    private readonly CommitSample _passed = new();
    private readonly Dictionary<BatchId, OriginBatch> _awaitingQuorum = [];
    private readonly Dictionary<BatchId, VirtualTime> _appliedOnQuorum = [];
    private readonly NodeMap<NodeRecord> _nodes = new();
    private IndexRecord _forgotten;

    /// <summary>Time from the leader's append to its commit, per transaction.</summary>
    public LatencyHistogram ProposeToCommit { get; } = new();

    /// <summary>Time from the commit at the leader until a quorum knows of it.</summary>
    public LatencyHistogram CommitToQuorum { get; } = new();

    /// <summary>Number of entries committed in the measurement window.</summary>
    public long EntriesInWindow { get; private set; }

    /// <summary>Number of batches committed in the whole run.</summary>
    public long Batches { get; private set; }

    /// <summary>The highest committed index.</summary>
    public LogIndex Committed { get; private set; }

    /// <summary>The last applied index of a node, and the hash of its state there.</summary>
    public (LogIndex Index, ulong Hash) AppliedBy(NodeId node) =>
        _nodes[node].Applied is { Index.Value: > 0 } applied ? applied : (LogIndex.Zero, StableHash.Empty);

    /// <summary>When a node first replaced its state with a snapshot; null if it never did.</summary>
    public VirtualTime? FirstRestore(NodeId node) => _nodes[node].FirstRestore;

    /// <summary>The time from the commit of one entry to that of a later one; zero if the other is not later, or a time is
    /// unknown.</summary>
    public Duration Between(LogIndex first, LogIndex last)
    {
        if (first >= last)
            return Duration.Zero;
        (VirtualTime from, VirtualTime until) = (At(first).CommittedAt, At(last).CommittedAt);
        return from == VirtualTime.Never || until == VirtualTime.Never ? Duration.Zero : until - from;
    }

    /// <summary>For how long a state has lacked a committed entry; zero if it has them all.</summary>
    /// <param name="applied">The last entry that the state includes.</param>
    /// <param name="now">The current time.</param>
    public Duration StalenessOf(LogIndex applied, VirtualTime now)
    {
        // A leader that is killed may not have noted its last commits.
        for (long index = applied.Value + 1; index <= Committed.Value; index++)
        {
            if (At(new LogIndex(index)).CommittedAt is var committed && committed <= now)
                return now - committed;
        }
        return Duration.Zero;
    }

    /// <summary>For how long a node has lacked a committed entry; null while it is down.</summary>
    internal Duration? LagOf(NodeId node, VirtualTime now) => _nodes[node].IsDown ? null : StalenessOf(AppliedBy(node).Index, now);

    /// <summary>A node has died, or has started again.</summary>
    internal void SetDown(NodeId node, bool isDown) => _nodes.At(node).IsDown = isDown;

    /// <summary>A leader appended an entry.</summary>
    public void OnProposed(LogIndex index, VirtualTime now) => At(index).ProposedAt = now;

    /// <summary>A validator learned that entries are committed.</summary>
    public void OnCommitted(NodeId node, bool isLeader, IReadOnlyList<LogEntry> entries, VirtualTime now)
    {
        ref LogIndex known = ref _nodes.At(node).Known;
        for (int i = 0; i < entries.Count; i++)
        {
            LogEntry entry = entries[i];
            ref IndexRecord record = ref At(entry.Index);
            if (isLeader && record.CommittedAt == VirtualTime.Never)
            {
                record.CommittedAt = now;
                Committed = LogIndex.Max(Committed, entry.Index);
                Batches += entry.Payload is BatchPayload ? 1 : 0;
                if (entry.Payload is BatchPayload or OperationPayload)
                    standstills.OnCommit(now);
                if (window.Contains(now))
                    EntriesInWindow++;
                if (entry.Payload is BatchPayload batch && record.ProposedAt != VirtualTime.Never && window.Contains(now))
                    ProposeToCommit.Record(now - record.ProposedAt, batch.Reference.Count);
            }
            if (!IsFirst(ref known, entry.Index))
                continue;
            record.Known++;
            if (record.Known == record.Quorum && record.CommittedAt != VirtualTime.Never && window.Contains(now))
                CommitToQuorum.Record(now - record.CommittedAt);
        }
    }

    /// <summary>A node applied an entry.</summary>
    public void OnApplied(NodeId node, LogIndex index, BatchReference? reference, ulong stateHash, VirtualTime now)
    {
        ref NodeRecord reached = ref _nodes.At(node);
        reached.Applied = (index, stateHash);
        ref IndexRecord record = ref At(index);
        if (record.CommittedAt != VirtualTime.Never && window.Contains(record.CommittedAt))
            (reached.Lag ??= new LatencyHistogram()).Record(now - record.CommittedAt);
        if (node.Role != NodeRole.Validator || !IsFirst(ref reached.EverApplied, index) || ++record.Applied != record.Quorum
            || reference is null)
            return;
        if (_awaitingQuorum.Remove(reference.Id, out OriginBatch? batch))
            transactions.OnQuorumApplied(batch, now);
        else
            _appliedOnQuorum[reference.Id] = now;
    }

    /// <summary>A node replaced its state with a snapshot. It skips the entries up to that index.</summary>
    public void OnRestored(NodeId node, LogIndex index, ulong stateHash, VirtualTime now)
    {
        ref NodeRecord reached = ref _nodes.At(node);
        reached.FirstRestore ??= now;
        reached.Applied = (index, stateHash);
        reached.Known = LogIndex.Max(reached.Known, index);
        reached.EverApplied = LogIndex.Max(reached.EverApplied, index);
    }

    /// <summary>The origin of a batch learned that it is final.</summary>
    public void OnFinal(OriginBatch batch)
    {
        BatchId id = batch.Reference!.Id;
        if (_appliedOnQuorum.Remove(id, out VirtualTime at))
            transactions.OnQuorumApplied(batch, at);
        else
            _awaitingQuorum[id] = batch;
    }

    /// <summary>Returns how far a node lagged behind the leader with entries committed in the measurement window. Entries that it has not
    /// applied count with the time they have waited so far.</summary>
    /// <param name="node">A node that applies entries.</param>
    /// <param name="end">The end of the run.</param>
    public CensoredLatencies Lag(NodeId node, VirtualTime end)
    {
        List<Waiting> waiting = [];
        for (long i = AppliedBy(node).Index.Value + 1, count; i < _passed.Count + _indices.Count; i += count)
        {
            count = i < _passed.Count ? Math.Min(_passed.Stride, _passed.Count - i) : 1;
            VirtualTime committed = At(new LogIndex(i + (count / 2))).CommittedAt;
            if (committed != VirtualTime.Never && window.Contains(committed))
                waiting.Add(new Waiting(end - committed, count));
        }
        return new CensoredLatencies(_nodes[node].Lag ?? new LatencyHistogram(), waiting);
    }

    /// <summary>Returns whether a node reaches an index for the first time. After a restart, a node passes some indices again.</summary>
    private static bool IsFirst(ref LogIndex reached, LogIndex index)
    {
        if (reached >= index)
            return false;
        reached = index;
        return true;
    }

    /// <summary>The record of an index, valid until the next call. That of a passed index has only the time of its commit, and no count
    /// ever reaches its quorum.</summary>
    private ref IndexRecord At(LogIndex index)
    {
        while (_passed.Count + _indices.Count <= index.Value)
        {
            if (_indices.Count == 2 * IndicesMin)
                PassOldest();
            _indices.Add(new IndexRecord(members.Quorum));
        }
        if (index.Value >= _passed.Count)
            return ref CollectionsMarshal.AsSpan(_indices)[(int)(index.Value - _passed.Count)];
        _forgotten = new IndexRecord(int.MaxValue) { CommittedAt = _passed.At(index.Value) };
        return ref _forgotten;
    }

    private void PassOldest()
    {
        for (int i = 0; i < IndicesMin; i++)
            _passed.Add(_indices[i].CommittedAt);
        _indices.RemoveRange(0, IndicesMin);
    }

    private struct NodeRecord
    {
        public (LogIndex Index, ulong Hash) Applied;
        public LogIndex Known;
        public LogIndex EverApplied;
        public LatencyHistogram? Lag;
        public VirtualTime? FirstRestore;
        public bool IsDown;
    }

    private struct IndexRecord(int quorum)
    {
        public int Quorum { get; } = quorum;

        public VirtualTime ProposedAt { get; set; } = VirtualTime.Never;

        public VirtualTime CommittedAt { get; set; } = VirtualTime.Never;

        public int Known { get; set; }

        public int Applied { get; set; }
    }
}
