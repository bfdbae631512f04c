using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Scenarios.Building;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks the times and targets of faults. The definition of each kind adds its own checks, and <see cref="MemberChecks"/> checks
/// the validators that join and leave.</summary>
internal sealed class FaultChecks
{
    /// <summary>Most pairs of nodes between the ends of a link. A simulation keeps a path for each.</summary>
    private const long PairsMax = 1_000_000;

    private const string Rest = "rest";

    private readonly Deployment? _deployment;
    private readonly DeploymentNames? _names;
    private readonly ReadContext _context;

    private FaultChecks(Deployment? deployment, ReadContext context)
    {
        (_deployment, _names, _context) = (deployment, deployment is null ? null : new DeploymentNames(deployment), context);
    }

    /// <summary>Adds an error for each problem.</summary>
    public static void Run(KeyValues root, Deployment? deployment, ReadContext context)
    {
        FaultChecks? checks = null;
        Duration? end = root.TryGet(ScenarioKeys.Warmup, out Duration warmup) && root.TryGet(ScenarioKeys.Duration, out Duration duration)
            && root.TryGet(ScenarioKeys.Drain, out Duration drain) ? warmup + duration + drain : null;
        List<(KeyValues Entry, Fault Fault)> faults = [];
        foreach (ListItem<KeyValues> fault in root.Readable(ScenarioKeys.Faults))
        {
            checks ??= new FaultChecks(deployment, context);
            checks.Time(fault.Value, end);
            faults.Add((fault.Value, FaultBuilder.Build(fault.Value, deployment, checks)));
        }
        if (end is { } last)
            RepetitionChecks.Run(root, faults, last, context);
    }

    private void Time(KeyValues fault, Duration? end)
    {
        bool at = fault.TryGet(FaultKeys.At, out Duration once);
        bool from = fault.TryGet(FaultKeys.From, out Duration first);
        if (at == from)
        {
            Add(fault, FaultKeys.At, at
                ? "`at` and `from` exclude each other; a fault fires once with `at`, or repeatedly with `from`, `every` and `until`"
                : "the time is missing; write `at: 12s` to fire once, or `from: 5s, every: 4s, until: 60s` to fire repeatedly");
            return;
        }
        if (from && !fault.Has(FaultKeys.Every))
            Add(fault, FaultKeys.Every, "the key is missing; a fault with `from` needs it");
        if (at && (fault.Has(FaultKeys.Every) || fault.Has(FaultKeys.Until)))
            Add(fault, fault.Has(FaultKeys.Every) ? FaultKeys.Every : FaultKeys.Until, "a repeated fault needs `from` instead of `at`");
        if (from && fault.TryGet(FaultKeys.Until, out Duration until) && until <= first)
            Add(fault, FaultKeys.Until, $"`until` is {until}; it must be after `from`, which is {first}");
        if (end is { } last && (at ? once : first) >= last)
            Add(fault, at ? FaultKeys.At : FaultKeys.From,
                $"the fault fires at {(at ? once : first)}, but the run ends at {last} at the latest (warmup, duration and drain)");
    }

    /// <summary>Checks that a target exists. If the fault hits gateways, a place with only a gateway is enough.</summary>
    public void Target(KeyValues fault, Key<string> key, bool hitsGateways)
    {
        string name = fault.Get(key);
        if (name == Rest)
            Add(fault, key, "`rest` is only allowed in partitions");
        else if (IsFollower(name))
            Followers(1, fault.At(key), fault.PathOf(key));
        else if (name != Fault.Leader && !(hitsGateways && HasGateway(name)))
            Known(name, fault.At(key), fault.PathOf(key));
    }

    /// <summary>Checks that a validator exists.</summary>
    public void Validator(KeyValues fault, Key<string> key)
    {
        string name = fault.Get(key);
        if (IsFollower(name))
            Followers(1, fault.At(key), fault.PathOf(key));
        else if (!NodeId.TryParse(name, out NodeId node) || node.Role != NodeRole.Validator)
            Add(fault, key, $"`{name}` is not a validator such as `validator-1`");
        else
            Known(name, fault.At(key), fault.PathOf(key));
    }

    /// <summary>Checks that the ends of a link exist, and that there is a path between them.</summary>
    public void Link(KeyValues link)
    {
        (string from, string to) = (link.Get(FaultKeys.LinkFrom), link.Get(FaultKeys.LinkTo));
        (bool hasFrom, bool hasTo) = (End(link, FaultKeys.LinkFrom), End(link, FaultKeys.LinkTo));
        if (!hasFrom || !hasTo)
            return;
        if (IsFollower(from) || IsFollower(to))
            Followers(from == to ? 2 : 1, link.Node, link.Path);
        else if (from == to && (from == Fault.Leader || NodeId.TryParse(from, out _)))
            Add(link, FaultKeys.LinkTo, "the link connects a node to itself");
        else if (_deployment is not null && from != Fault.Leader && to != Fault.Leader)
            Paths(link, _deployment, _deployment.NodesOf(from), _deployment.NodesOf(to));
    }

    private void Paths(KeyValues link, Deployment deployment, IReadOnlyList<NodeId> from, IReadOnlyList<NodeId> to)
    {
        long pairs = (long)from.Count * to.Count;
        if (pairs > PairsMax)
            Add(link, FaultKeys.LinkTo, $"the link joins {NumberFormat.Count(pairs)} pairs of nodes, and the limit is " +
                $"{NumberFormat.Count(PairsMax)}; name a smaller part of the deployment at one end, such as a container");
        else if (!new LinkPaths(deployment, from, to, isOneWay: true).All.Any())
            Add(link, FaultKeys.LinkTo, "both ends are the same node, container or host, with no network between them; name another end");
    }

    /// <summary>Checks that the targets in groups exist, and that no node is in two groups.</summary>
    public void Groups(IReadOnlyList<ListItem<IReadOnlyList<ListItem<string>>>> groups)
    {
        Dictionary<string, string> seen = [];
        ListItem<string>[] members = [.. groups.SelectMany(g => g.Value)];
        if (members.Where(m => IsFollower(m.Value)).ToArray() is [.., var last] followers)
            Followers(followers.Length, last.Node, last.Path);
        foreach (ListItem<string> member in members.Where(m => !IsFollower(m.Value)))
        {
            if (member.Value is not (Fault.Leader or Rest) && !HasGateway(member.Value) && !Known(member.Value, member.Node, member.Path))
                continue;
            IReadOnlyList<string> nodes = _names?.NodesOf(member.Value) ?? [member.Value];
            string? twice = nodes.FirstOrDefault(seen.ContainsKey);
            if (twice is not null)
                _context.Errors.Add(member.Node, member.Path,
                    $"`{twice}` is in two groups, here and as `{seen[twice]}`; groups must not overlap");
            foreach (string node in nodes)
                seen.TryAdd(node, member.Value);
        }
    }

    private bool IsFollower(string name) => FaultBuilder.TargetOf(name, _deployment) == Fault.Follower;

    private bool HasGateway(string name) => _deployment?.GatewayHostsAt(name).Count > 0;

    private void Followers(int needed, SourceNode at, string path)
    {
        if (_deployment?.Nodes(NodeRole.Validator).Count() is { } validators && validators <= needed)
            _context.Errors.Add(at, path, $"the fault needs {Counted.Of(needed, "follower")} beside the leader, " +
                $"but the deployment has {Counted.Of(validators, "validator")}; add validators, or name another target");
    }

    /// <summary>Checks one end of a link. Returns whether it is valid.</summary>
    private bool End(KeyValues link, Key<string> end)
    {
        string name = link.Get(end);
        if (name == Fault.Leader || IsFollower(name))
            return true;
        if (name == Rest)
        {
            Add(link, end, "`rest` is only allowed in partitions");
            return false;
        }
        if (!Known(name, link.At(end), link.PathOf(end)))
            return false;
        IReadOnlyList<Container> all = _deployment?.Containers ?? [];
        if (!all.Any(c => c.Region == name) || !all.Any(IsMachine) || all.All(c => IsMachine(c) == (c.Region == name)))
            return true;
        Add(link, end, $"`{name}` is a region and also a container or host with other nodes; rename the region");
        return false;

        bool IsMachine(Container container) => container.Id == name || container.HostOnNetwork == name;
    }

    private bool Known(string name, SourceNode at, string path)
    {
        if (_names is null || _names.Has(name))
            return true;
        _context.Errors.Add(at, path, WhyUnknown(name, _names, _deployment!));
        return false;
    }

    private string WhyUnknown(string name, DeploymentNames names, Deployment deployment)
    {
        if (HasGateway(name))
            return $"`{name}` has only a gateway, and this fault hits only nodes; a gateway can be hit by `crash`, `restart`, `isolate` " +
                "and `partition`";
        string hint = name.StartsWith("follow", StringComparison.Ordinal)
            ? "; write `follower`, once for each validator that does not lead and is to be hit" : names.Hint(name);
        string gateways = deployment.GatewayHosts.Count == 0 ? "" : $"; gateways run on {NearestName.List(deployment.GatewayHosts)}";
        return $"the deployment has no node, container, host or region `{name}`{hint}{gateways}";
    }

    /// <summary>Adds an error at a key.</summary>
    public void Add(KeyValues values, Key key, string message) => _context.Errors.Add(values.At(key), values.PathOf(key), message);
}
