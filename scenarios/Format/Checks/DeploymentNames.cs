using Aurigraph.Experiment;
using Aurigraph.Scenarios.Building;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Checks;

/// <summary>The names that stand for nodes of a deployment: nodes, containers, hosts, regions, zones and organisations.</summary>
internal sealed class DeploymentNames
{
    /// <summary>Most names that an unknown one is compared with.</summary>
    private const int ComparedMax = 500;

    private readonly Dictionary<string, IReadOnlyList<string>> _nodes = [];
    private readonly List<string> _names = [];
    private readonly (string Role, int Nodes, int Containers)[] _roles;
    private int _hints;

    /// <summary>Collects the names of a deployment.</summary>
    public DeploymentNames(Deployment deployment)
    {
        foreach (Container container in deployment.Containers)
        {
            string[] nodes = [.. container.Nodes.Select(n => n.ToString())];
            Add(container.Id, nodes);
            foreach (string node in nodes)
                Add(node, [node]);
        }
        IEnumerable<IGrouping<string, Container>> places = deployment.Containers
            .SelectMany(c => c.Places(), (container, place) => (container, place))
            .GroupBy(p => p.place, p => p.container);
        foreach (IGrouping<string, Container> place in places)
        {
            _nodes.TryAdd(place.Key, NodeId.TryParse(place.Key, out NodeId node)
                ? [node.ToString()] : [.. place.SelectMany(c => c.Nodes).Select(n => n.ToString())]);
        }
        _roles = [.. new[] { NodeRole.Validator, NodeRole.Business, NodeRole.Slim }
            .Select(role => (DeploymentBuilder.RoleName(role), deployment.Nodes(role).Count(),
                deployment.Containers.Count(c => c.Role == role)))
            .Where(r => r.Item2 > 0)];
    }

    /// <summary>Whether something has this name.</summary>
    public bool Has(string name) => _nodes.ContainsKey(name);

    /// <summary>The nodes that a name stands for. Other names are returned as they
    /// are.</summary>
    public IReadOnlyList<string> NodesOf(string name) => _nodes.GetValueOrDefault(name, [name]);

    /// <summary>Help for an unknown name: the nearest name, and the range of valid names of its role, or of all roles.</summary>
    public string Hint(string name)
    {
        (string Role, int Nodes, int Containers)[] roles = [.. _roles.Where(r => name.StartsWith(r.Role, StringComparison.Ordinal))];
        string near = roles.Length > 0 || ++_hints > ScenarioErrors.Limit ? "" : NearestName.Hint(name, Candidates(name));
        IEnumerable<string> ranges = (roles.Length > 0 ? roles : _roles)
            .Select(r => $"{Range(r.Role, r.Nodes)}, {Range(r.Role + "-container", r.Containers)}");
        return $"{near} (it has {string.Join(", ", ranges)})";

        static string Range(string prefix, int count) => count == 1 ? $"`{prefix}-1`" : $"`{prefix}-1` to `{prefix}-{count}`";
    }

    /// <summary>The names that an unknown one may mean; in a large deployment, only those with its number.</summary>
    private IEnumerable<string> Candidates(string name)
    {
        string number = name[(name.LastIndexOf('-') + 1)..];
        return _names.Count <= ComparedMax ? _names
            : _roles.SelectMany(r => new[] { $"{r.Role}-{number}", $"{r.Role}-container-{number}" }).Where(Has);
    }

    private void Add(string name, IReadOnlyList<string> nodes)
    {
        _nodes[name] = nodes;
        _names.Add(name);
    }
}
