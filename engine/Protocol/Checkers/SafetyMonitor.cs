using Aurigraph.Checkers.Leaders;
using Aurigraph.Consensus.Log;
using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>Watches a run for broken safety properties: those of the consensus protocol, and those of every ledger.</summary>
/// <remarks>
/// <para>It combines what all nodes report, which no single node knows. It never queries nodes and never affects them.</para>
/// <para>Cost: a few comparisons per entry and node. Memory: one record per log index between the slowest and the fastest node, at most
/// <see cref="IndicesMax"/>. A node that lags further is compared with a sample of the states.</para>
/// </remarks>
public sealed partial class SafetyMonitor
{
    /// <summary>The maximum number of log indices whose entries and states are kept.</summary>
    public const int IndicesMax = 1 << 16;

    private const int ViolationsMax = 100;

    private readonly NodeMap<ObservedNode> _nodes = new();
    private readonly List<string> _violations = [];
    private readonly VotingConfiguration _initial;
    private readonly bool _hasSeparateBodies;
    private readonly LeaderSafety _leaders;
    private readonly StateMachineSafety _stateMachine;
    private readonly CommittedIsDurable _durability;
    private readonly ExactlyOnce _exactlyOnce = new();
    private readonly ExecutedOnce _executed = new();
    private readonly BodyBeforeEntry _bodies = new();
    private readonly AcknowledgedDurability _acknowledged = new();

    // The highest index committed so far on any node.
    private LogIndex _committed;

    /// <summary>Watches a group of validators and the nodes that follow it.</summary>
    /// <param name="initial">The first voters.</param>
    /// <param name="hasSeparateBodies">Whether bodies are stored separately from the entries that reference them. A body must
    /// then be durable before its entry.</param>
    public SafetyMonitor(VotingConfiguration initial, bool hasSeparateBodies = false)
    {
        ArgumentNullException.ThrowIfNull(initial);
        _initial = initial;
        _hasSeparateBodies = hasSeparateBodies;
        _leaders = new LeaderSafety(initial, IndicesMax, LowestNeeded);
        _stateMachine = new StateMachineSafety(IndicesMax, LowestNeeded);
        _durability = new CommittedIsDurable(Find);
    }

    /// <summary>The names of the checked properties.</summary>
    public static IReadOnlyList<string> Properties { get; } =
    [
        .. LeaderSafety.Properties, "stateMachineSafety", "committedIsDurable", "bodyBeforeEntry", "appliedExactlyOnce", "originOrder",
        "stateHashAgreement", "acknowledgedIsCommitted",
    ];

    /// <summary>The violations found, one sentence each; at most 100 are kept.</summary>
    public IReadOnlyList<string> Violations => _violations;

    /// <summary>Whether there is a violation.</summary>
    public bool IsViolated => _violations.Count > 0;

    /// <summary>A node restarts from its disk. It applies everything after its last checkpoint again.</summary>
    /// <param name="node">The node.</param>
    /// <param name="applied">The index of the checkpoint.</param>
    /// <param name="marks">The last batch of each origin in the checkpoint.</param>
    public void Restarted(NodeId node, LogIndex applied, IEnumerable<(NodeId Origin, long Incarnation, long Sequence)> marks)
    {
        ObservedNode observed = Find(node);
        observed.LeadingTerm = Term.Zero;
        observed.Committed = LogIndex.Zero;
        observed.Applied = applied;
        _leaders.Restored(observed, applied);
        _exactlyOnce.Restarted(node, marks);
    }

    /// <summary>A validator continues with a disk generation. A new one remembers nothing of earlier ones.</summary>
    public void DiskGenerationBegan(NodeId node, long diskGeneration)
    {
        if (!Find(node).Begin(diskGeneration))
            return;
        _bodies.DiskWiped(node);
        Restarted(node, LogIndex.Zero, []);
    }

    /// <summary>A validator with this disk generation granted its vote.</summary>
    public void Voted(NodeId node, long diskGeneration, Term term, NodeId candidate) =>
        _leaders.Voted(node, diskGeneration, term, candidate);

    /// <summary>A validator starts with this log, all of it durable.</summary>
    /// <param name="node">The validator.</param>
    /// <param name="after">The index before the first entry: that of a snapshot, or 0.</param>
    /// <param name="afterTerm">The term there.</param>
    /// <param name="entries">The entries of the log.</param>
    public void LogRecovered(NodeId node, LogIndex after, Term afterTerm, IReadOnlyList<LogEntry> entries)
    {
        ArgumentNullException.ThrowIfNull(entries);
        ObservedNode observed = Find(node);
        observed.Log.Reset(after, afterTerm);
        observed.Durable.Reset(after, afterTerm);
        observed.Changes.Clear();
        foreach (LogEntry entry in entries)
        {
            Note(_leaders.Appended(observed, entry));
            observed.Log.Append(entry.Term);
            observed.Durable.Append(entry.Term);
        }
    }

    /// <summary>A validator appended entries to its log.</summary>
    public void LogAppended(NodeId node, IReadOnlyList<LogEntry> entries)
    {
        ArgumentNullException.ThrowIfNull(entries);
        ObservedNode observed = Find(node);
        for (int i = 0; i < entries.Count; i++)
        {
            Note(_leaders.Appended(observed, entries[i]));
            observed.Log.Append(entries[i].Term);
        }
    }

    /// <summary>A validator removed the entries of its log from an index on.</summary>
    /// <param name="node">The validator.</param>
    /// <param name="term">Its term at that time.</param>
    /// <param name="from">The first entry removed.</param>
    public void LogTruncated(NodeId node, Term term, LogIndex from)
    {
        ObservedNode observed = Find(node);
        Note(_leaders.Truncated(observed, term, from) ?? CommittedIsKept(observed, term, from));
        observed.Log.TruncateFrom(from);
        observed.Changes.RemoveAll(c => c >= from);
    }

    /// <summary>A validator replaced its entries up to an index with its own snapshot.</summary>
    public void LogCompacted(NodeId node, LogIndex upTo)
    {
        ObservedNode observed = Find(node);
        observed.Log.CompactTo(upTo);
        observed.Durable.CompactTo(upTo);
    }

    /// <summary>A validator replaced its whole log with a snapshot. A validator whose log agrees with the snapshot must keep its log,
    /// because others may have counted on the later entries.</summary>
    /// <param name="node">The validator.</param>
    /// <param name="index">The last index in the snapshot.</param>
    /// <param name="term">The term there.</param>
    public void LogReplaced(NodeId node, LogIndex index, Term term)
    {
        ObservedNode observed = Find(node);
        observed.Log.Reset(index, term);
        observed.Durable.Reset(index, term);
        observed.Changes.Clear();
        observed.Committed = LogIndex.Max(observed.Committed, index);
    }

    /// <summary>A node replaced its state with a snapshot.</summary>
    /// <param name="node">The node.</param>
    /// <param name="index">The last index in the snapshot.</param>
    /// <param name="stateHash">The hash of the state in it.</param>
    /// <param name="marks">The last batch of each origin in it.</param>
    public void SnapshotRestored(
        NodeId node, LogIndex index, ulong stateHash, IEnumerable<(NodeId Origin, long Incarnation, long Sequence)> marks)
    {
        (NodeId Origin, long Incarnation, long Sequence)[] held = [.. marks];
        ObservedNode observed = Find(node);
        if (node.Role == NodeRole.Slim && index < observed.Applied)
            Note($"applied exactly once: {node} restored a snapshot up to entry {index}, but had already applied {observed.Applied}");
        observed.Applied = LogIndex.Max(observed.Applied, index);
        Note(_stateMachine.Applied(node, index, stateHash));
        Note(_exactlyOnce.Restored(node, held));
        _leaders.Restored(observed, index);
        if (node.Role != NodeRole.Validator)
            return;
        foreach ((NodeId origin, long incarnation, long sequence) in held)
            _bodies.CoveredBySnapshot(node, origin, incarnation, sequence);
    }

    /// <summary>A validator adopted the configuration of the entry at an index.</summary>
    public void ConfigurationAdopted(NodeId node, LogIndex index, VotingConfiguration configuration)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        ObservedNode observed = Find(node);
        Note(_leaders.Took(observed, index, configuration));
        _durability.Decides(observed);
    }

    /// <summary>One of the entries that a validator appended is a configuration change.</summary>
    public void ChangeAppended(NodeId node, LogIndex index) => NoteLack(_leaders.ChangeAppended(Find(node), index));

    /// <summary>A validator's view of the leader changed.</summary>
    public void LeaderView(NodeId node, Term term, NodeId leader)
    {
        ObservedNode observed = Find(node);
        observed.Term = term;
        if (leader != node)
        {
            observed.LeadingTerm = Term.Zero;
            return;
        }
        if (observed.LeadingTerm == term)
            return;
        observed.LeadingTerm = term;
        _durability.Decides(observed);
        foreach (string? violation in _leaders.Elected(observed, term, checksVotes: !IsCauseUnknown))
            Note(violation);
    }

    /// <summary>Entries are on a validator's disk. They replaced everything there from the first of them on.</summary>
    public void Durable(NodeId node, IReadOnlyList<LogEntry> entries)
    {
        ArgumentNullException.ThrowIfNull(entries);
        if (entries.Count == 0)
            return;
        TermRuns durable = Find(node).Durable;
        durable.TruncateFrom(entries[0].Index);
        for (int i = 0; i < entries.Count; i++)
        {
            if (entries[i].Index == durable.Last.Next)
                durable.Append(entries[i].Term);
        }
    }

    /// <summary>A body is on a validator's disk.</summary>
    public void BodyDurable(NodeId node, NodeId origin, long incarnation, long sequence, ulong content)
    {
        if (_hasSeparateBodies)
            _bodies.Durable(node, origin, incarnation, sequence, content);
    }

    /// <summary>A validator dropped a body.</summary>
    public void BodyDropped(NodeId node, NodeId origin, long incarnation, long sequence) =>
        _bodies.Dropped(node, origin, incarnation, sequence);

    /// <summary>An entry on a validator's disk references a batch whose body travels separately.</summary>
    public void BatchNamed(NodeId node, Term term, LogIndex index, NodeId origin, long incarnation, long sequence, ulong content)
    {
        if (_hasSeparateBodies)
            Note(_bodies.Appended(node, term, index, origin, incarnation, sequence, content));
    }

    /// <summary>A node counts entries as committed.</summary>
    public void Committed(NodeId node, bool isLeader, IReadOnlyList<LogEntry> entries)
    {
        ArgumentNullException.ThrowIfNull(entries);
        if (entries.Count == 0)
            return;
        ObservedNode observed = Find(node);
        for (int i = 0; i < entries.Count; i++)
            Note(_stateMachine.Committed(node, entries[i]));
        LogEntry last = entries[^1];
        observed.Committed = LogIndex.Max(observed.Committed, last.Index);
        if (last.Index <= _committed)
            return;
        _committed = last.Index;
        NoteLack(_durability.Committed(observed, last.Index, last.Term));
        _leaders.Committed(observed, isLeader, last.Index, last.Term);
    }

    /// <summary>A node applied an entry.</summary>
    /// <param name="node">The node.</param>
    /// <param name="index">The entry.</param>
    /// <param name="origin">The origin of its batch; none if it references no batch.</param>
    /// <param name="incarnation">The incarnation in the batch ID.</param>
    /// <param name="sequence">The sequence number in the batch ID.</param>
    /// <param name="skipped">Whether the entry left the state unchanged.</param>
    /// <param name="content">A fingerprint of the batch.</param>
    /// <param name="stateHash">The hash of the state afterwards.</param>
    public void Applied(
        NodeId node, LogIndex index, NodeId origin, long incarnation, long sequence, bool skipped, ulong content, ulong stateHash)
    {
        ObservedNode observed = Find(node);
        NoteLack(AppliedIsCommitted(observed, index));
        if (node.Role == NodeRole.Slim)
            Note(ExactlyOnce.Followed(observed, index));
        observed.Applied = index;
        Note(_stateMachine.Applied(node, index, stateHash));
        if (skipped || origin.IsNone || node.Role == NodeRole.Slim)
            return;
        Note(_exactlyOnce.Applied(node, origin, incarnation, sequence));
        if (node.Role != NodeRole.Validator)
            return;
        _acknowledged.Applied(origin, incarnation, sequence, content);
        if (_hasSeparateBodies)
            Note(_bodies.Applied(node, index, origin, incarnation, sequence));
    }

    /// <summary>A node executed the transactions of a batch.</summary>
    /// <param name="node">The node.</param>
    /// <param name="index">The entry that references the batch.</param>
    /// <param name="transactions">Identifies each transaction.</param>
    public void Executed(NodeId node, LogIndex index, IReadOnlyList<UInt128> transactions) =>
        Note(_executed.ExecutedTogether(node, index, transactions));

    /// <summary>A business node was told that its batch with this content is final.</summary>
    public void Acknowledged(NodeId origin, long incarnation, long sequence, ulong content) =>
        NoteLack(_acknowledged.Acknowledged(origin, incarnation, sequence, content));

    /// <summary>A node stopped itself because an invariant was broken.</summary>
    public void Failed(NodeId node, string cause) => Note($"{node} stopped: {cause}");

    /// <summary>Adds a violation that was found elsewhere; null adds nothing.</summary>
    public void Note(string? violation)
    {
        if (violation is not null && _violations.Count < ViolationsMax)
            _violations.Add(violation);
    }

    private string? AppliedIsCommitted(ObservedNode node, LogIndex index) => index <= _committed
        ? null
        : $"state machine safety: {node} applied index {index}, but nothing beyond {_committed} is committed";

    private static string? CommittedIsKept(ObservedNode node, Term term, LogIndex from) => from <= node.Committed
        ? $"state machine safety: {node} removed entries from {from} on in term {term}, " +
            $"although it had counted those up to {node.Committed} as committed"
        : null;

    private ObservedNode Find(NodeId node) => _nodes.At(node) ??= new ObservedNode(node, _initial);

    /// <summary>The lowest index that a node may still report. Called only when a window is full.</summary>
    private LogIndex LowestNeeded()
    {
        LogIndex lowest = new(long.MaxValue - 1);
        foreach (ObservedNode node in _nodes.Values())
            lowest = LogIndex.Min(lowest, node.Applied);
        return lowest.Next;
    }
}
