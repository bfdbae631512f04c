using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>The designs that a search may try. Each axis is a list of options whose first changes nothing, and a design takes one
/// option of each. Hardware, windows and buffers are no axes: <see cref="Repair"/> sizes them.</summary>
internal sealed class DesignSpace
{
    private const int OfValidators = 1;

    private static readonly int[] DelaysMs = [50, 30, 20, 10, 5, 2, 1];
    private static readonly int[] AdmittingCounts = [4, 1, 2, 3, 5, 6, 7, 8, 10, 12, 16, 24, 32, 48, 64];
    private static readonly int[] OfLayout = [0, 1, 2, 3, 7];

    /// <summary>The keys with their values in the scenario.</summary>
    private readonly (DesignKey Key, string Now)[] _keys, _fixed;
    private readonly KeptParts _kept;

    /// <summary>The options of each axis, with the place of each among all that other rules or another workload would leave.</summary>
    private readonly (int Place, Func<Design, Design> Apply)[][] _axes;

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
        (int, Func<Design, Design>)[][] shapes =
        [
            Axis(States()), ValidatorAxis(), Axis(Counts(NodeRole.Business)), Axis(Densities(NodeRole.Business)),
            Axis(Counts(NodeRole.Slim)), Axis(Densities(NodeRole.Slim)),
        ];
        _axes = [.. shapes, .. Settings(target).Select(Axis)];
        Lean = [.. _axes.Select((options, axis) => axis < shapes.Length && options.Length > 1 ? 1 : 0)];
    }

    /// <summary>The scenario.</summary>
    public Design Now { get; }

    public PlanTarget Target { get; }

    public PlanRules Rules { get; }

    /// <summary>The parts that <see cref="Repair"/> buys.</summary>
    public PriceTable Parts => Rules.Machines is null ? Rules.Prices : PriceTable.Boundless;

    /// <summary>The keys that a design may change.</summary>
    public IEnumerable<string> FreeKeys => _keys.Except(_fixed).Select(k => k.Key.Path);

    /// <summary>The number of options of each axis.</summary>
    public IReadOnlyList<int> Sizes => [.. _axes.Select(a => a.Length)];

    /// <summary>A choice far from the scenario, with few nodes and the other place for accounts, to start a search from.</summary>
    public int[] Lean { get; }

    private ExperimentDefinition Scenario => Now.Experiment;

    /// <summary>Whether an axis is about the numbers of business or slim nodes.</summary>
    public static bool IsOfFollowers(int axis) => axis is >= 2 and <= 5;

    /// <summary>Whether two choices have the same place for accounts, validators, business nodes and dissemination. Choices that differ
    /// only elsewhere behave so much alike that simulating both would only try another seed.</summary>
    public static bool IsSameLayout(int[] one, int[] other) => OfLayout.All(axis => one[axis] == other[axis]);

    /// <summary>Whether a choice has at most eight admitting containers, or twice those of a design. The work for a ceiling grows with the
    /// square of their number, so a search adds them in steps.</summary>
    public bool IsNear(int[] choice, Design design)
    {
        int Admitting(Design of) => of.Experiment.Deployment.Containers.Count(c => c.Role == Scenario.Workload.SubmitTo);
        return Admitting(Chosen(choice)) <= Math.Max(8, 2 * Admitting(design));
    }

    /// <summary>A choice with each pair of the first few options for validators and for the number of business containers.</summary>
    public IEnumerable<int[]> WithOtherCounts(int[] choice) =>
        from validators in Enumerable.Range(0, Math.Min(5, _axes[OfValidators].Length))
        from business in Enumerable.Range(0, Math.Min(6, _axes[2].Length))
        select (int[])[choice[0], validators, business, .. choice[3..]];

    /// <summary>Whether a host of a design, by index, is a server that the user has.</summary>
    public bool OwnsHost(int index) => index < Now.Hosts.Count && Rules.OwnsHost(index);

    /// <summary>The choice that has the same options as one of another space around the same deployment, as far as there are
    /// such.</summary>
    public int[] Translated(int[] choice, DesignSpace from) =>
        [.. _axes.Select((options, axis) => Math.Max(0, Array.FindIndex(options, o => o.Place == from._axes[axis][choice[axis]].Place)))];

    /// <summary>The design of a choice; null if it tolerates too little, or lacks a node that a link names.</summary>
    /// <param name="choice">The index of an option for each axis.</param>
    public Design? At(int[] choice)
    {
        Design design = Held(choice);
        IEnumerable<NodeId> linked = Scenario.Network.Links.SelectMany(l => new[] { l.From, l.To })
            .SelectMany(name => NodeId.TryParse(name, out NodeId node) ? [node] : Array.Empty<NodeId>());
        return Intolerance(design.Experiment) is null && _kept.AreIn(design.Experiment)
            && !linked.Except(design.Experiment.Deployment.AllNodes).Any() ? design : null;
    }

    /// <summary>Whether the scenario, or a design with few nodes, tolerates enough.</summary>
    public bool HasTolerantDesign() => At(new int[_axes.Length]) is not null || At(Lean) is not null;

    /// <summary>Why even a design that is shaped for it tolerates too little; null if it tolerates enough.</summary>
    public string? LeanIntolerance() => Intolerance(Held(Lean).Experiment);

    /// <summary>Gives the fixed keys the values of the scenario.</summary>
    public Design Hold(Design design) =>
        _fixed.Aggregate(design, (held, k) => k.Key.Text(held) == k.Now ? held : k.Key.Copy(Now, held));

    /// <summary>Gives disks room for the horizon: all those of a recommendation, and otherwise those too small for a stated one.</summary>
    public Design WithRoom(Design design) => Rules is { IsForOrder: false, Horizon: null } ? design
        : _fixed.Where(k => k.Key.Path.EndsWith("disk.size", StringComparison.Ordinal)).Aggregate(
            new DiskNeeds(design.Experiment, Target.Tps, Rules).Provide(design, Rules.IsForOrder), (held, k) => k.Key.Copy(Now, held));

    /// <summary>The keys in which a design differs from the scenario.</summary>
    public IReadOnlyList<PlanChange> Changes(Design design)
    {
        List<PlanChange> changes = [];
        foreach ((DesignKey key, string now) in _keys)
        {
            if (key.Text(design) is var text && text != now && text != DesignKey.Unused)
                changes.Add(new PlanChange(key.Path, now, text));
        }
        return design.Bought.IsEmpty ? changes :
        [
            .. DeploymentText.Changes(Scenario, design.Experiment),
            .. changes.Where(change => !change.Path.StartsWith("deployment.", StringComparison.Ordinal)),
        ];
    }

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

    /// <summary>The design as it must carry the target: whole, and after each kind of loss that it must survive.</summary>
    public IEnumerable<ExperimentDefinition> Conditions(ExperimentDefinition design) => Rules.Survive is not { } unit ? [design]
        : Tolerance.Kinds(design, unit).Select(u => Tolerance.Without(design, u)).Prepend(design);

    private Design Held(int[] choice) => Hold(Rules.Survive is null || Scenario.Workload.ToLeader ? Chosen(choice)
        : Chosen(choice).With(e => e with { Workload = e.Workload with { FailsOver = true } }));

    /// <summary>Validators come last, because one of their options depends on the other nodes.</summary>
    private Design Chosen(int[] choice) => _axes.Index().OrderBy(axis => axis.Index == OfValidators)
        .Aggregate(Now, (changed, axis) => axis.Item[choice[axis.Index]].Apply(changed));

    /// <summary>No role needs to outlast the quorum, but one that had a spare unit keeps one.</summary>
    private bool IsAsTolerant(ExperimentDefinition design, LossUnit unit)
    {
        int losses = _lossesNow[unit];
        return Tolerance.OfQuorum(design, unit) >= losses && Enum.GetValues<NodeRole>().Where(r => r != NodeRole.Validator).All(role =>
            Tolerance.Holding(design, unit, role)
                >= Math.Min(Tolerance.Holding(Scenario, unit, role), role == Scenario.Workload.SubmitTo ? Math.Max(2, losses + 1) : 2));
    }

    /// <summary>An option that changes nothing, such as one of fixed keys, is left out.</summary>
    private (int, Func<Design, Design>)[] Axis(IEnumerable<Func<Design, Design>> options) =>
    [
        .. options.Prepend(d => d).Index().Select(option => (Option: option, Design: Hold(option.Item(Now))))
            .Where(o => _kept.AreIn(o.Design.Experiment)).DistinctBy(o => (string.Join(' ', Changes(o.Design)), o.Design.Sharing))
            .Select(o => o.Option),
    ];

    /// <summary>After a loss, other validators take over its subscribers. So a recommendation may need a follower for each subscriber,
    /// and as an option of its own, that number moves together with theirs.</summary>
    private (int, Func<Design, Design>)[] ValidatorAxis()
    {
        List<(int, Func<Design, Design>)> options = [.. Axis(ValidatorShapes())];
        static int Subscribers(Design design) => design.Experiment.Deployment.Containers
            .Where(c => c.Role != NodeRole.Validator && c.Follow == StreamContent.Full).Sum(c => c.Nodes.Count);
        if (Rules is { IsForOrder: true, Survive: not null } && options.Count > 1)
            options.Insert(2, (-1, design => Shape(design, NodeRole.Validator, Subscribers(design) + 1, 1)));
        return [.. options];
    }

    private IEnumerable<Func<Design, Design>> States()
    {
        if (Scenario.Storage is { Engine: StateEngine.Memory } or { Nonces: NonceRule.Ordered })
            yield break;
        yield return d => d.WithState(StateMode.Memory, Design.CheckpointIntervalFor(Scenario));
        yield return d => d.WithState(StateMode.Memory, null);
        yield return d => d.WithState(StateMode.Disk, null);
        // A cache that holds every account also saves CPU time, which buying for one resource after the other does not see.
        yield return d => d.WithState(StateMode.Disk, null).WithContainers(c => c.Role == NodeRole.Slim ? c : c with
        {
            StateCache = Sizing.Memory(Math.Max(c.StateCache.Bytes, 1.3 * Scenario.Storage.DataSize.Bytes * c.Nodes.Count / c.Processes)),
        });
    }

    /// <summary>For each number of validators in a container: the fewest containers that tolerate enough, and more of them, which share
    /// the committed stream.</summary>
    private IEnumerable<Func<Design, Design>> ValidatorShapes()
    {
        const NodeRole Role = NodeRole.Validator;
        int all = Scenario.Deployment.Nodes(Role).Count(), containers = ContainersOf(Role);
        int densest = Now.Entries.Where(c => c.Role == Role).Max(c => c.Nodes.Count);
        int[] more = Scenario.Workload.SubmitTo == Role || Rules.IsForOrder ? [0, 1, 2, 4, 8] : [0, 1, 2];
        foreach (int nodes in new[] { 1, 2, 3, densest }.Distinct())
        {
            int fewest = Enumerable.Range(1, all + 4).FirstOrDefault(n => HasQuorums(Hold(Shape(Now, Role, n, nodes)).Experiment));
            foreach (int count in fewest == 0 ? [] : more.Select(m => fewest + m).Append(containers).Where(n => n >= fewest))
                yield return d => Shape(d, Role, count, nodes);
        }
        // For organisations that keep their validators: the same ones in more containers, and twice as many.
        if (Now.Entries.Any(c => (c.Organisation ?? c.Region) is not null))
        {
            yield return d => d.Shaped(i => d.Entry(i) is { Role: Role } entry ? (d.Counts[i] * entry.Nodes.Count, 1)
                : (d.Counts[i], d.Entry(i).Nodes.Count));
            yield return d => d.Shaped(i => (d.Counts[i] * (d.Entry(i).Role == Role ? 2 : 1), d.Entry(i).Nodes.Count));
        }
    }

    private bool HasQuorums(ExperimentDefinition design) => Rules.Survive is { } unit ? Tolerance.OfQuorum(design, unit) > 0
        : _lossesNow.Keys.All(u => Tolerance.OfQuorum(design, u) >= _lossesNow[u]);

    private IEnumerable<Func<Design, Design>> Counts(NodeRole role)
    {
        int least = Rules.Survive is null ? _lossesNow[LossUnit.Node] + 1 : 2;
        IEnumerable<int> counts = ContainersOf(role) == 0 ? []
            : role == Scenario.Workload.SubmitTo ? [Math.Max(4, least), .. AdmittingCounts, least, 2 * ContainersOf(role)] : [2, 1];
        return counts.Select<int, Func<Design, Design>>(count => d => Shape(d, role, count, null));
    }

    private IEnumerable<Func<Design, Design>> Densities(NodeRole role) => Enumerable.Range(1, role == Scenario.Workload.SubmitTo ? 3 : 2)
        .Select<int, Func<Design, Design>>(nodes => d => Shape(d, role, null, nodes));

    private IEnumerable<IEnumerable<Func<Design, Design>>> Settings(PlanTarget target)
    {
        static Func<Design, Design> Set(Func<ExperimentDefinition, ExperimentDefinition> change) => d => d.With(change);
        yield return [d => d.WithContainers(c => c is { Role: NodeRole.Slim, Follow: StreamContent.Full }
            ? c with { Follow = StreamContent.Headers } : c)];
        yield return Enum.GetValues<DisseminationMode>()
            .Select(mode => Set(e => e with { Consensus = e.Consensus with { Dissemination = mode } }));
        yield return [Set(e => e with { Crypto = e.Crypto with { Verify = VerifyAt.Ingress } })];
        yield return [Set(e => e with { Consensus = e.Consensus with { AppendDelay = Duration.Zero } })];
        yield return [Set(e => e with { Batching = e.Batching with { MaxTransactions = Math.Max(e.Batching.MaxTransactions, 100_000) } })];
        // Without a limit on finality, nothing would say when a batch has waited too long.
        yield return DelaysMs.Select(ms => Duration.FromMilliseconds(ms))
            .Where(delay => delay < Scenario.Batching.MaxDelay || target.FinalityLimits.Any())
            .Select(delay => Set(e => e with { Batching = e.Batching with { MaxDelay = delay } }));
        if (!Rules.IsForOrder)
            yield break;
        // Fewer writes, for disks with slow syncs.
        yield return [Set(e => e with
        {
            Consensus = e.Consensus with { Dissemination = DisseminationMode.Leader, AppendDelay = Duration.FromMilliseconds(10) },
        })];
        yield return [Set(e => e with { Observers = e.Observers with { MaxDelay = ObserverSettings.Tree.MaxDelay } })];
        yield return Enum.GetValues<Sharing>().Where(_ => Rules.Machines is not null)
            .Select<Sharing, Func<Design, Design>>(sharing => d => d with { Sharing = sharing });
    }

    private int ContainersOf(NodeRole role) => Scenario.Deployment.Containers.Count(c => c.Role == role);

    /// <summary>Spreads a number of containers evenly over the entries of a role. Each entry keeps one, and so its host and its region.
    /// Null keeps what the design has.</summary>
    private static Design Shape(Design design, NodeRole role, int? count, int? nodes)
    {
        int[] entries = [.. design.Entries.Index().Where(e => e.Item.Role == role).Select(e => e.Index)];
        return design.Shaped(i => Array.IndexOf(entries, i) is >= 0 and int place
            ? (count is { } all ? Math.Max(1, (all + entries.Length - 1 - place) / entries.Length) : design.Counts[i],
                nodes ?? design.Entry(i).Nodes.Count)
            : (design.Counts[i], design.Entry(i).Nodes.Count));
    }
}
