using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>The designs that the rules allow around a scenario: what they must keep, and which losses they must tolerate.</summary>
internal sealed class DesignSpace
{
    /// <summary>The keys with their values in the scenario.</summary>
    private readonly (DesignKey Key, string Now)[] _keys, _fixed;
    private readonly KeptParts _kept;

    /// <summary>How many units of each kind the quorum of the scenario may lose.</summary>
    private readonly Dictionary<LossUnit, int> _lossesNow;

    /// <summary>Creates the space around a scenario. Its faults are left out, because they name nodes that a design may lack.</summary>
    public DesignSpace(Design now, PlanTarget target, PlanRules rules)
    {
        (Now, Target, Rules) = (now.With(e => e with { Faults = [] }), target, rules);
        IReadOnlyList<DesignKey> keys = DesignKey.AllOf(Now);
        _kept = new KeptParts(Now, rules);
        _keys = [.. keys.Select(key => (key, key.Text(Now)))];
        _fixed = [.. _kept.Among(keys).Select(key => (key, key.Text(Now)))];
        _lossesNow = Tolerance.Stated(Scenario).ToDictionary(unit => unit, unit => Tolerance.OfQuorum(Scenario, unit));
    }

    /// <summary>The scenario.</summary>
    public Design Now { get; }

    public PlanTarget Target { get; }

    public PlanRules Rules { get; }

    /// <summary>The parts that <see cref="PartChoice"/> buys.</summary>
    public PriceTable Parts => Rules.Machines is null ? Rules.Prices : PriceTable.Boundless;

    /// <summary>The keys that a design may change.</summary>
    public IEnumerable<string> FreeKeys => _keys.Except(_fixed).Select(k => k.Key.Path);

    private ExperimentDefinition Scenario => Now.Experiment;

    /// <summary>The factor on the target with which an order passes its simulations in spite of bursts; at least 1. A burst may use up
    /// the headroom, except for what the slower cores of those simulations take.</summary>
    public double GrowthForBursts(double headroom) => !Rules.IsForOrder || Scenario.Workload.Burst is null ? 1 : Math.Max(1,
        BurstPeak.Factor(Scenario, Target) * SearchConstants.SlowerCores * (1 + SearchConstants.Headroom) / (1 + headroom));

    /// <summary>The design with slower calls, if the search is for an order. No listed machine shortens a call, so an order must meet
    /// its limits on finality with the slower cores of its harder simulation.</summary>
    public ExperimentDefinition WithSlowCalls(ExperimentDefinition design) => !Rules.IsForOrder || design.Workload.Mix is not { } mix
        ? design : design with { Workload = design.Workload with { Mix = mix.OnCoresOfSpeed(1 / SearchConstants.SlowerCores) } };

    /// <summary>Whether a host of a design, by index, is a server that the user has.</summary>
    public bool OwnsHost(int index) => index < Now.Hosts.Count && Rules.OwnsHost(index);

    /// <summary>Changes the scenario as far as its fixed keys allow. Clients of a design that must survive a loss fail over.</summary>
    public Design Held(Change change) => Hold(Rules.Survive is null || Scenario.Workload.ToLeader ? change(Now)
        : change(Now).With(e => e with { Workload = e.Workload with { FailsOver = true } }));

    /// <summary>Gives the fixed keys the values of the scenario.</summary>
    public Design Hold(Design design) =>
        _fixed.Aggregate(design, (held, k) => k.Key.Text(held) == k.Now ? held : k.Key.Copy(Now, held));

    /// <summary>Whether a design tolerates enough, keeps what it must, and has all nodes that links name.</summary>
    public bool Allows(ExperimentDefinition design) => _kept.AreIn(design) && Intolerance(design) is null && HasLinkedNodes(design);

    /// <summary>Whether a design has all nodes that the links of the scenario name.</summary>
    public bool HasLinkedNodes(ExperimentDefinition design) => Scenario.Network.Links.SelectMany(link => new[] { link.From, link.To })
        .All(name => !NodeId.TryParse(name, out NodeId node) || design.Deployment.AllNodes.Contains(node));

    /// <summary>Gives disks room for the horizon: all those of a recommendation, and otherwise those too small for a stated one.</summary>
    public Design WithRoom(Design design) => Rules is { IsForOrder: false, Horizon: null } ? design
        : _fixed.Where(k => k.Key.Path.EndsWith("disk.size", StringComparison.Ordinal)).Aggregate(
            new DiskNeeds(design.Experiment, Target.Tps, Rules).Provide(design, Rules.IsForOrder), (held, k) => k.Key.Copy(Now, held));

    /// <summary>The keys in which a design differs from the scenario.</summary>
    public IReadOnlyList<PlanChange> Changes(Design design)
    {
        PlanChange[] placed = [.. DeploymentText.Changes(Scenario, design)];
        HashSet<string> replaced = [.. placed.Select(change => change.Path.Split('[')[0])];
        return [.. placed, .. KeyChanges(design).Where(change => !replaced.Contains(change.Path.Split('[')[0]))];
    }

    /// <summary>The changes of keys that the scenario has, without the machines and gateways that a design adds.</summary>
    public IEnumerable<PlanChange> KeyChanges(Design design) =>
        _keys.Select(k => new PlanChange(k.Key.Path, k.Now, k.Key.Text(design)))
            .Where(change => change.To != change.From && change.To != DesignKey.Unused);

    /// <summary>A text that equal designs share.</summary>
    public string NameOf(Design design) => string.Join(' ', Changes(design).Select(change => change.Setting).Append($"{design.Sharing}"));

    /// <summary>Why a design tolerates too little, as a clause; null if it tolerates enough.</summary>
    public string? Intolerance(ExperimentDefinition design)
    {
        if (Rules.Survive is not { } unit)
            return _lossesNow.Keys.All(u => IsAsTolerant(design, u)) ? null : "it tolerates fewer losses than the scenario";
        if (Tolerance.SinglePoint(design, unit) is { } point)
            return point;
        if (design.Workload is { ToLeader: false, FailsOver: false })
            return "clients stay with a node that is down, without `workload.client.failover`";
        return Enum.GetValues<NodeRole>().Any(r => Tolerance.Holding(design, unit, r) < Math.Min(2, Tolerance.Holding(Scenario, unit, r)))
            ? $"one {Tolerance.Word(unit)} holds all nodes of a role" : null;
    }

    /// <summary>Whether the validators of a design outlast the losses that it must tolerate.</summary>
    public bool HasQuorums(ExperimentDefinition design) => Rules.Survive is { } unit ? Tolerance.OfQuorum(design, unit) > 0
        : _lossesNow.Keys.All(u => Tolerance.OfQuorum(design, u) >= _lossesNow[u]);

    /// <summary>The design as it must carry the target: whole, and after each kind of loss that it must survive. Any loss may take a
    /// gateway with it.</summary>
    public IEnumerable<ExperimentDefinition> Conditions(ExperimentDefinition design) => Rules.Survive is not { } unit ? [design]
        : Tolerance.Kinds(design, unit).Select(lost => Gateways.WithoutOne(Tolerance.Without(design, lost))).Prepend(design);

    /// <summary>No role needs to outlast the quorum, but one that had a spare unit keeps one.</summary>
    private bool IsAsTolerant(ExperimentDefinition design, LossUnit unit)
    {
        int losses = _lossesNow[unit];
        return Tolerance.OfQuorum(design, unit) >= losses && Enum.GetValues<NodeRole>().Where(r => r != NodeRole.Validator).All(role =>
            Tolerance.Holding(design, unit, role)
                >= Math.Min(Tolerance.Holding(Scenario, unit, role), role == Scenario.Workload.SubmitTo ? Math.Max(2, losses + 1) : 2));
    }
}
