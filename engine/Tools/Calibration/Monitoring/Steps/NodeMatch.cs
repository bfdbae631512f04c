using System.Text.RegularExpressions;
using Aurigraph.Calibration.Monitoring.Sources;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Steps;

/// <summary>Says which node of a scenario each target of Prometheus is.</summary>
internal sealed partial class NodeMatch
{
    private readonly Dictionary<(string Job, string Instance, string Node), int> _indices = [];
    private readonly string _source;

    /// <summary>Matches by the label <c>node</c> if all targets have one such as <c>validator-3</c>; else in sorted order.</summary>
    /// <param name="scrapeTimes">The series of the nodes in the range.</param>
    /// <param name="deployment">The nodes of the scenario.</param>
    /// <param name="source">The query and its range, for messages.</param>
    /// <exception cref="MonitoringException">The network has other nodes than the scenario.</exception>
    public NodeMatch(IReadOnlyList<RangeSeries> scrapeTimes, Deployment deployment, string source)
    {
        _source = source;
        List<NodeId> nodes = [.. deployment.AllNodes];
        Nodes = nodes;
        List<RangeSeries> targets = [.. scrapeTimes.DistinctBy(s => s.Target)
            .OrderBy(s => Digits().Replace(NameOf(s), number => number.Value.PadLeft(20, '0')), StringComparer.Ordinal)];
        bool isNamed = targets.All(t => !IdOf(t).IsNone);
        List<string> names = [.. isNamed ? targets.Select(IdOf).Distinct().Order().Select(id => id.ToString()) : targets.Select(NameOf)];
        if (names.Count != nodes.Count)
            throw Refusal($"finds {Counted.Of(names.Count, "node")} ({Some(names)}), but the scenario has {nodes.Count}");
        List<NodeId> ids = isNamed ? [.. targets.Select(IdOf)] : InOrder(targets, nodes);
        if (ids.Except(nodes).Order().ToList() is [_, ..] unknown)
        {
            throw Refusal($"finds {Some(unknown.Select(id => id.ToString()))}, where the scenario has "
                + Some(nodes.Except(ids).Select(id => id.ToString())));
        }
        foreach ((RangeSeries target, NodeId id) in targets.Zip(ids))
        {
            _indices[target.Target] = nodes.IndexOf(id);
            string container = target.Label("container"), planned = deployment.ContainerOf(id).Id;
            if (isNamed && container != planned && container.StartsWith(planned[..planned.LastIndexOf('-')], StringComparison.Ordinal))
                throw Refusal($"finds {id} in {Some([container])}, but the scenario has it in {planned}");
        }
        Names = [.. nodes.Select(id => isNamed ? id.ToString() : Some([NameOf(targets[ids.IndexOf(id)])]))];
        if (!isNamed && deployment.Containers.Select(c => (c.Role, c.Cores, c.Memory, c.Nodes.Count)).Distinct().Skip(1).Any())
        {
            Note = "The series do not name their nodes, so they were matched in sorted order: "
                + Some(nodes.Select((id, i) => $"{Names[i]} is {id}")) + ".";
        }
    }

    /// <summary>The nodes of the scenario.</summary>
    public IReadOnlyList<NodeId> Nodes { get; }

    /// <summary>What the metrics call each of <see cref="Nodes"/>.</summary>
    public IReadOnlyList<string> Names { get; }

    /// <summary>A sentence on a match that is a guess and matters; else null.</summary>
    public string? Note { get; }

    /// <summary>The first few names, for messages.</summary>
    public static string Some(IEnumerable<string> names)
    {
        List<string> all = [.. names];
        return string.Join(", ", all.Take(6).Select(name => PrintableText.Short(PrintableText.Of(name), 100)))
            + (all.Count > 6 ? $" and {all.Count - 6} more" : "");
    }

    /// <summary>The index in <see cref="Nodes"/> of the node of a series; -1 if it is of something else.</summary>
    public int IndexOf(RangeSeries series) => _indices.GetValueOrDefault(series.Target, -1);

    /// <summary>The error for nodes that are not those of the scenario.</summary>
    public MonitoringException Refusal(string finding) => new($"{_source} {finding}. Give the scenario of this network, a range in which "
        + "it had these nodes (--from, --to), or a mapping whose `nodes` selects only this network.");

    private static List<NodeId> InOrder(List<RangeSeries> targets, List<NodeId> nodes)
    {
        List<NodeId> ids = [];
        foreach (RangeSeries target in targets)
        {
            if (!NodeId.TryParse($"{target.Label("role")}-1", out NodeId first))
                return nodes;
            ids.Add(new NodeId(first.Role, ids.Count(id => id.Role == first.Role) + 1));
        }
        return ids;
    }

    /// <summary>Prometheus renames the label of a node if its target has one of the same name, as in Kubernetes.</summary>
    private static NodeId IdOf(RangeSeries series) =>
        NodeId.TryParse(series.Label("exported_node"), out NodeId id) || NodeId.TryParse(series.Label("node"), out id) ? id : NodeId.None;

    private static string NameOf(RangeSeries series) =>
        string.Join('/', new[] { series.Target.Job, series.Target.Instance, series.Target.Node }.Where(label => label.Length > 0));

    [GeneratedRegex("[0-9]+", RegexOptions.None, 10_000)]
    private static partial Regex Digits();
}
