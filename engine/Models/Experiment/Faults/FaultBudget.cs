using Aurigraph.Consensus;
using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>What an ordering protocol promises to survive. Faults within the budget never disturb more validators at a time than a quorum
/// can spare, and never destroy so many copies that an acknowledged transaction could be lost. So whatever is lost within the budget is a
/// bug.</summary>
/// <param name="deployment">The nodes.</param>
/// <param name="consensus">Settings of the protocol.</param>
/// <param name="spare">Voters that a quorum can spare.</param>
/// <param name="recovery">Time that a validator may need to catch up after a fault. It still counts as disturbed then.</param>
public sealed class FaultBudget(Deployment deployment, ConsensusSettings consensus, int spare, Duration recovery)
{
    private readonly List<(Duration From, Duration To, HashSet<NodeId> Validators, int Roles)> _spent = [];
    private readonly HashSet<NodeId> _emptied = [];
    private readonly Dictionary<NodeId, Duration> _gone = [];
    private readonly List<MemoryFault> _pressures = [];
    private int _emptiedRoles;

    /// <summary>Spends the budget on a fault, unless it exceeds the budget or comes too late to have an effect.</summary>
    /// <returns>Whether the fault is within the budget.</returns>
    public bool TrySpend(Fault fault)
    {
        if (!fault.IsPromised(consensus))
            return false;
        (NodeId[] nodes, HashSet<NodeId> validators, int roles) = DisturbedBy(fault);
        if (nodes.Length > 0 && nodes.All(n => _gone.GetValueOrDefault(n, fault.At) < fault.At))
            return false; // They stay down, so the fault would have no effect.
        (Duration from, Duration to) = (fault.At, EndOf(fault));

        // A leader or follower can be any validator, and a different one each time, so it counts in addition to those that are named.
        var overlapping = _spent.Where(s => s.From < to && from < s.To).ToList();
        int disturbed = overlapping.SelectMany(s => s.Validators).Union(validators).Count() + overlapping.Sum(s => s.Roles) + roles;
        int emptied = fault.LosesData ? _emptied.Union(validators).Count() + _emptiedRoles + roles : 0;
        if (validators.Count + roles > 0 && (disturbed > spare || emptied > spare || (fault.LosesData && fault.Every is not null)))
            return false;
        Spend(fault);
        return true;
    }

    /// <summary>Counts a fault that happens in any case, even if it exceeds the budget. Later faults then have less or nothing
    /// left.</summary>
    public void Spend(Fault fault)
    {
        (NodeId[] nodes, HashSet<NodeId> validators, int roles) = DisturbedBy(fault);
        _spent.Add((fault.At, EndOf(fault), validators, roles));
        if (fault is MemoryFault pressure)
            _pressures.Add(pressure);
        foreach (NodeId node in nodes.Where(_ => fault.Length is null))
            _gone.TryAdd(node, fault.At);
        if (fault.LosesData)
        {
            _emptied.UnionWith(validators);
            _emptiedRoles += roles;
        }
    }

    private (NodeId[] Nodes, HashSet<NodeId> Validators, int Roles) DisturbedBy(Fault fault)
    {
        string[] targets = [.. fault.Disturbs(deployment)];
        NodeId[] nodes = [.. targets.SelectMany(deployment.NodesOf)];
        return (nodes, [.. nodes.Where(n => n.Role == NodeRole.Validator)], targets.Count(Fault.IsRole));
    }

    private Duration EndOf(Fault fault)
    {
        if (fault.Length is not { } length || (fault.Every is not null && fault.Until is null) || MayKill(fault))
            return new Duration(long.MaxValue);
        return Duration.Max(fault.At, fault.Until ?? Duration.Zero) + length + recovery;
    }

    /// <summary>Whether a fault may kill a container for its memory, after which it stays down. What the nodes need under load is not
    /// known in advance, so half of the free memory is reserved for them.</summary>
    private bool MayKill(Fault fault)
    {
        if (fault is not MemoryFault pressure)
            return false;
        long taken = pressure.Bytes.Bytes + _pressures.Where(p => p.Every is not null || fault.At <= p.At + p.For).Sum(p => p.Bytes.Bytes);
        IEnumerable<NodeId> nodes = Fault.IsRole(pressure.Target) ? deployment.Nodes(NodeRole.Validator) : DisturbedBy(fault).Nodes;
        return nodes.Select(deployment.ContainerOf).Any(c => 2 * taken > c.Memory.Bytes - c.FixedMemory.Bytes);
    }
}
