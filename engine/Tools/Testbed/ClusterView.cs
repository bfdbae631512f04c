using Aurigraph.Live.Journal;
using Aurigraph.Node.Events;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed;

/// <summary>Follows a running cluster through its journals: who leads, what is committed, what each node has applied, what is in flight. It
/// serves to control the run; measurements are read from the journals afterwards.</summary>
internal sealed class ClusterView : IDisposable
{
    private readonly SortedDictionary<NodeId, NodeState> _nodes = [];

    /// <summary>Opens the journals of the nodes.</summary>
    /// <param name="journals">Folder of each node's journal.</param>
    /// <param name="voters">The voters at the beginning.</param>
    /// <param name="rule">Defines how many voters are a quorum.</param>
    public ClusterView(IReadOnlyDictionary<NodeId, string> journals, IReadOnlyList<NodeId> voters, QuorumRule rule)
    {
        Members = new MembershipRecorder(voters, rule);
        foreach ((NodeId node, string folder) in journals)
            _nodes[node] = new NodeState(new JournalTail(folder));
    }

    /// <summary>The leader that a quorum follows; none when there is none.</summary>
    public NodeId Leader
    {
        get
        {
            foreach ((NodeId node, NodeState state) in _nodes)
            {
                if (state.Leader == node
                    && _nodes.Count(n => Members.Counts(n.Key) && n.Value.Term == state.Term && n.Value.Leader == node) >= Members.Quorum)
                    return node;
            }
            return NodeId.None;
        }
    }

    /// <summary>Whether the cluster can commit: a quorum follows a member that orders proposals.</summary>
    public bool CanCommit => !Leader.IsNone;

    /// <summary>The voters and members of the cluster.</summary>
    public MembershipRecorder Members { get; }

    /// <summary>Highest index that is known to be committed.</summary>
    public long Committed { get; private set; }

    /// <summary>Transactions admitted and not final, on nodes that are up.</summary>
    public long InFlight => _nodes.Values.Sum(n => n.Admitted - n.Final);

    /// <summary>Transactions that became final so far.</summary>
    public long Final { get; private set; }

    /// <summary>Failures that nodes reported.</summary>
    public List<string> Failures { get; } = [];

    /// <summary>Returns the given nodes that have not applied everything that any node has.</summary>
    public IEnumerable<NodeId> Lagging(IEnumerable<NodeId> nodes) => nodes.Where(n => _nodes[n].Applied < Committed);

    /// <summary>Returns the given nodes that are members but do not vote yet: they lost their disk, or have not reported their disk
    /// generation since they started.</summary>
    public IEnumerable<NodeId> Rejoining(IEnumerable<NodeId> nodes) => nodes.Intersect(Members.Members).Except(Members.Counted);

    /// <summary>Returns the last index that a node applied.</summary>
    public long AppliedBy(NodeId node) => _nodes[node].Applied;

    /// <summary>Reads what was added to the journals.</summary>
    public void Update()
    {
        foreach ((NodeId node, NodeState state) in _nodes)
        {
            foreach (JournalRecord record in state.Tail.Read())
                Apply(node, state, record);
        }
    }

    /// <summary>Resets a node that died: it has nothing in flight and knows no leader. What it has applied is known again after its next
    /// start.</summary>
    public void Died(NodeId node)
    {
        NodeState state = _nodes[node];
        // Read to the end: records that are left over would count for the next start of the node.
        foreach (JournalRecord record in state.Tail.ReadToEnd())
            Apply(node, state, record);
        (state.Leader, state.Admitted, state.Final, state.Applied) = (NodeId.None, 0, 0, 0);
        Members.OnDied(node);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (NodeState state in _nodes.Values)
            state.Tail.Dispose();
    }

    private void Apply(NodeId node, NodeState state, JournalRecord record)
    {
        // Journals contain every step of every entry, so events that do not matter here are skipped unread.
        if (!IsOfInterest(record))
            return;
        switch (record.Event(VirtualTime.Zero))
        {
            case Admitted admitted:
                state.Admitted += admitted.Transactions;
                break;
            case BatchFinal { Batch.Count: var count }:
                state.Final += count;
                Final += count;
                break;
            case LeaderChanged view:
                (state.Term, state.Leader) = (view.Term, view.Leader);
                break;
            case ConfigurationAdopted adopted:
                Members.OnConfigurationAdopted(adopted.Index, adopted.Configuration);
                Members.OnReached(node, adopted.Index);
                break;
            case DiskGenerationBegan began:
                Members.OnDiskGeneration(node, began.DiskGeneration);
                break;
            case Applied applied:
                state.Applied = applied.Index.Value;
                Committed = Math.Max(Committed, state.Applied);
                break;
            case Restarted restarted:
                state.Applied = restarted.State.Applied.Value;
                break;
            case SnapshotRestored restored:
                state.Applied = restored.State.Applied.Value;
                Members.OnReached(node, restored.State.Applied);
                break;
            case NodeFailed failed:
                Failures.Add($"{node}: {failed.Cause.Message}");
                break;
            default:
                break;
        }
    }

    private static bool IsOfInterest(JournalRecord record) =>
        record.Is<Admitted>() || record.Is<BatchFinal>() || record.Is<Applied>() || record.Is<LeaderChanged>()
        || record.Is<ConfigurationAdopted>() || record.Is<DiskGenerationBegan>() || record.Is<Restarted>()
        || record.Is<SnapshotRestored>() || record.Is<NodeFailed>();

    private sealed class NodeState(JournalTail tail)
    {
        public JournalTail Tail { get; } = tail;

        public Term Term { get; set; }

        public NodeId Leader { get; set; }

        public long Applied { get; set; }

        public long Admitted { get; set; }

        public long Final { get; set; }
    }
}
