using System.Text.RegularExpressions;
using Aurigraph.Calibration.Monitoring.Sources;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Mappings;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Steps;

/// <summary>Says which node of a scenario each target of Prometheus is.</summary>
internal sealed partial class NodeMatch
{
    private readonly Dictionary<ScrapeTarget, int> _indices = [];
    private readonly MetricMapping _mapping;
    private readonly string _source;

    /// <summary>Matches by the label <c>node</c> if all targets have one such as <c>validator-3</c>; else in sorted order.</summary>
    /// <param name="answers">The answers.</param>
    /// <param name="mapping">Their mapping.</param>
    /// <param name="deployment">The nodes of the scenario.</param>
    /// <exception cref="MonitoringException">The range has no nodes, or others than the scenario.</exception>
    public NodeMatch(AnswerSet answers, MetricMapping mapping, Deployment deployment)
    {
        (_mapping, _source) = (mapping, $"The query `{mapping.Nodes}` {answers.Grid}");
        List<NodeId> nodes = [.. deployment.AllNodes];
        (Nodes, Targets) = (nodes, ScrapeTarget.AllOf(answers, mapping));
        if (Targets.Count == 0)
        {
            throw new MonitoringException(
                $"The query `{mapping.Nodes}` has no series {answers.Grid}. Give other times with --from and --to.");
        }
        NodeGrouping grouping = Grouped();
        List<IGrouping<string, ScrapeTarget>> found = [.. Sorted(grouping)];
        bool isNamed = Targets.All(t => !NodeGrouping.IdOf(t, mapping.NodeLabel).IsNone);
        List<NodeId> ids = isNamed ? [.. found.Select(node => NodeGrouping.IdOf(node.First(), mapping.NodeLabel))]
            : InOrder(found.Select(node => node.First()), nodes);
        if (ids.Except(nodes).Order().ToList() is [_, ..] unknown)
        {
            throw Refusal($"finds {Some(unknown.Select(id => id.ToString()))}, where the scenario has "
                + Some(nodes.Except(ids).Select(id => id.ToString())));
        }
        foreach ((ScrapeTarget target, NodeId id) in found.Zip(ids).SelectMany(node => node.First.Select(t => (t, node.Second))))
        {
            _indices[target] = nodes.IndexOf(id);
            string container = target.Label("container"), planned = deployment.ContainerOf(id).Id;
            if (isNamed && container != planned && container.StartsWith(planned[..planned.LastIndexOf('-')], StringComparison.Ordinal))
                throw Refusal($"finds {id} in {Some([container])}, but the scenario has it in {planned}");
        }
        Names = [.. nodes.Select(id => Some([found[ids.IndexOf(id)].Key]))];
        List<string> notes = [.. NotesOn(grouping)];
        if (!isNamed && deployment.Containers.Select(c => (c.Role, c.Cores, c.Memory, c.Nodes.Count)).Distinct().Skip(1).Any())
        {
            notes.Add("The series do not name their nodes, so they were matched in sorted order: "
                + Some(nodes.Select((id, i) => $"{Names[i]} is {id}")) + ".");
        }
        Notes = notes;
    }

    /// <summary>The nodes of the scenario.</summary>
    public IReadOnlyList<NodeId> Nodes { get; }

    /// <summary>The targets of all nodes.</summary>
    public IReadOnlyList<ScrapeTarget> Targets { get; }

    /// <summary>What the metrics call each of <see cref="Nodes"/>.</summary>
    public IReadOnlyList<string> Names { get; }

    /// <summary>Sentences on what was taken for one node or one network, and on a match that is a guess and matters.</summary>
    public IReadOnlyList<string> Notes { get; }

    /// <summary>The first few names, for messages.</summary>
    public static string Some(IEnumerable<string> names)
    {
        List<string> all = [.. names];
        return string.Join(", ", all.Take(6).Select(name => PrintableText.Short(PrintableText.Of(name), 100)))
            + (all.Count > 6 ? $" and {all.Count - 6} more" : "");
    }

    /// <summary>The index in <see cref="Nodes"/> of the node of a target.</summary>
    public int IndexOf(ScrapeTarget target) => _indices[target];

    private static IEnumerable<IGrouping<string, ScrapeTarget>> Sorted(NodeGrouping grouping) =>
        grouping.Nodes.OrderBy(node => Digits().Replace(node.Key, number => number.Value.PadLeft(20, '0')), StringComparer.Ordinal);

    private static List<NodeId> InOrder(IEnumerable<ScrapeTarget> targets, List<NodeId> nodes)
    {
        List<NodeId> ids = [];
        foreach (ScrapeTarget target in targets)
        {
            if (!NodeId.TryParse($"{target.Label("role")}-1", out NodeId first))
                return nodes;
            ids.Add(new NodeId(first.Role, ids.Count(id => id.Role == first.Role) + 1));
        }
        return ids;
    }

    [GeneratedRegex("[0-9]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Digits();

    /// <summary>The targets of as many nodes as the scenario has.</summary>
    private NodeGrouping Grouped()
    {
        if (_mapping.NodeLabel is { } label && Targets.FirstOrDefault(t => t.Label(label).Length == 0) is { } bare)
        {
            throw new MonitoringException($"{_source} finds {Some([bare.Name])} without the label `{Some([label])}`. Give `nodeLabel` one "
                + $"that all nodes have: {Some(bare.Labels.Where(name => Targets.All(t => t.Label(name).Length > 0)))}.");
        }
        var grouping = NodeGrouping.Best(Targets, _mapping.NodeLabel, Nodes.Count);
        if (grouping.Nodes.Count != Nodes.Count)
        {
            throw Refusal($"finds {Counted.Of(grouping.Nodes.Count, "node")} ({Some(Sorted(grouping).Select(node => node.Key))}), "
                + $"but the scenario has {Nodes.Count}", Divider(grouping.Nodes.Count > Nodes.Count ? TargetLabels.Networks : []));
        }
        if (grouping.Doubles.Take(1).ToList() is [var (name, one, other)])
        {
            throw Refusal($"finds {Some([name])} more than once at the same time"
                + (one.Name == other.Name ? "" : $" ({Some([one.Name, other.Name])})"), Divider(one.Differences(other)));
        }
        return grouping;
    }

    /// <summary>A label with a value that selects the nodes of the scenario, or else one of some suspects; null for none.</summary>
    private (string Label, string Value)? Divider(IEnumerable<string> suspects)
    {
        string[] ofOneNode = ["instance", "node", .. TargetLabels.OfNode, .. TargetLabels.Pods];
        List<(string Label, string Value)> choices = [.. Targets[0].Labels.Except(ofOneNode, StringComparer.Ordinal)
            .Where(label => ValuesOf(label).Count > 1)
            .OrderBy(label => TargetLabels.Networks.Contains(label, StringComparer.Ordinal) ? 0 : label == "job" ? 1 : 2)
            .SelectMany(label => ValuesOf(label).Select(value => (label, value)))];
        return choices.Where(Selects).Concat(choices.Where(choice => suspects.Contains(choice.Label, StringComparer.Ordinal)))
            .Take(1).ToList() is [var best] ? best : null;

        bool Selects((string Label, string Value) choice) => NodeGrouping
            .Best([.. Targets.Where(t => t.Label(choice.Label) == choice.Value)], _mapping.NodeLabel, Nodes.Count).Fits(Nodes.Count);
    }

    private List<string> ValuesOf(string label) =>
        [.. Targets.Select(t => t.Label(label)).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    private string Choice(string label, string value)
    {
        string line = $"`nodes: {PrintableText.Of(new NodeSelector(_mapping.Nodes).With(label, value))}`";
        return $"The label `{Some([label])}` has the values {Some(ValuesOf(label).Select(v => $"\"{v}\""))}. To read only one, "
            + (MappingFile.Names.Contains(_mapping.Name, StringComparer.Ordinal)
                ? $"give --mapping a file with the lines `base: {_mapping.Name}` and {line}." : $"write {line} in the mapping.");
    }

    private IEnumerable<string> NotesOn(NodeGrouping grouping)
    {
        if (grouping.SideBySide.ToList() is [_, ..] copies)
        {
            IEnumerable<string> labels = copies.SelectMany(pair => pair.One.Differences(pair.Other)).Distinct(StringComparer.Ordinal);
            yield return $"{Counted.With(copies.DistinctBy(pair => pair.Node, StringComparer.Ordinal).Count(), "node", "is", "are")} "
                + $"scraped more than once, with different values of {Some(labels.Select(label => $"`{label}`"))}. Each counts once.";
        }
        if (Sorted(grouping).Where(node => node.Any(t => t.Place != node.First().Place)).ToList() is [var first, ..] moved)
        {
            yield return $"{Counted.Of(moved.Count, "node")} moved. For example, "
                + $"{Some(first.OrderBy(t => t.First).Select(t => t.Place).Distinct(StringComparer.Ordinal))} count as one node"
                + (grouping.Reason is null ? "."
                    : $", because {grouping.Reason}. If another label names the nodes, give it as `nodeLabel` in the mapping.");
        }
        if (TargetLabels.Networks.FirstOrDefault(label => ValuesOf(label).Count > 1) is { } divider)
            yield return $"All nodes were read as one network. {Choice(divider, ValuesOf(divider)[0])}";
    }

    private MonitoringException Refusal(string finding, (string Label, string Value)? divider = null) => new($"{_source} {finding}. "
        + (divider is var (label, value) ? $"{Choice(label, value)} Otherwise give" : "Give")
        + " the scenario of this network, a range in which it had these nodes (--from, --to), or a mapping whose `nodes` selects only "
        + "this network and whose `nodeLabel` is the label that names each node.");
}
