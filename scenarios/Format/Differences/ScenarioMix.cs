using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Differences;

/// <summary>Two resolved scenarios, A and B, and the scenarios between them: A with some keys of B.</summary>
/// <remarks>A key has at most two parts, such as <c>consensus.electionTimeout</c>, and is taken whole. Containers are split into their
/// <see cref="Shape"/> and their settings, which pass between containers of the same role. A setting that also exists for the whole
/// scenario, such as <c>storage.cache</c>, is one key in both places.</remarks>
internal sealed class ScenarioMix(string resolvedA, string resolvedB)
{
    /// <summary>The key for roles, numbers and places of containers and nodes, with the hosts.</summary>
    public const string Shape = "deployment.containers";

    private const string EachContainer = Shape + "[*].";

    private static readonly SourceFile Mixed = new("compared scenario", null);
    private static readonly string[] ShapeOfContainer =
        ["role", "count", "nodes", "region", "zone", "organisation", "host", "networkHost"];
    private static readonly string[] ShapeOfDeployment = [Shape, "deployment.hosts", "deployment.infrastructure"];

    /// <summary>Labels and judgements, which do not change a run. The caller chooses the seed.</summary>
    private static readonly string[] Ignored =
    [
        "name", "description", "seed", "thresholds", "deployment.name", "costs.name", "costs.date", "costs.machine", "costs.version",
        "costs.software",
    ];

    private readonly MappingNode _a = Load(resolvedA), _b = Load(resolvedB);

    /// <summary>The keys that differ.</summary>
    public IReadOnlyList<string> Differing()
    {
        // Two cost tables differ in dozens of costs, and nobody chooses those one by one.
        bool isOtherTable = Text(At(_a, "costs.name")) != Text(At(_b, "costs.name"));
        IEnumerable<string> own = Containers(_a).Concat(Containers(_b)).SelectMany(Paths).Except(ShapeOfContainer).Select(KeyOf);
        IEnumerable<string> general = Paths(_a).Union(Paths(_b)).Except(Ignored).Except(ShapeOfDeployment)
            .Select(p => p.Split('.')[0] is var top && (top == "chaos" || (top == "costs" && isOtherTable)) ? top : p);
        string a = Text(Tree([])), otherShape = Text(Tree([Shape]));
        string[] settings = [.. own.Union(general)
            .Where(key => Text(Tree([key])) != a || Text(Tree([Shape, key])) != otherShape)];
        return otherShape == a ? settings : [Shape, .. settings];
    }

    /// <summary>A with these keys of B, as the text of a scenario.</summary>
    public string With(IReadOnlyCollection<string> keys) => SourceText.Write(Tree(keys));

    /// <summary>The values of a key in A and in B. Values of containers are listed by role. Of two similar groups or lists, only the parts
    /// that differ are shown.</summary>
    public (string From, string To) Values(string key)
    {
        if (key == Shape)
        {
            static string Size(MappingNode container) => $"{Text(container.Find("count"))}×{Text(container.Find("nodes"))}";
            (string from, string to) = (ByRole(_a, Size, "+"), ByRole(_b, Size, "+"));
            return (from, from == to ? $"{to}, placed otherwise" : to);
        }
        if (key == "costs")
            return (Text(At(_a, "costs.name")), Text(At(_b, "costs.name")));
        string path = PathOf(key);
        if (Containers(_a).Concat(Containers(_b)).Any(c => Paths(c).Contains(path) && KeyOf(path) == key))
        {
            string Own(MappingNode root) => ByRole(root, c => Text(At(c, path) ?? At(root, key)), ",");
            if (Own(_a) != Own(_b))
                return (Own(_a), Own(_b));
        }
        (string Name, string Value)[] a = [.. Leaves("", At(_a, key))], b = [.. Leaves("", At(_b, key))];
        static string Listed(IEnumerable<(string Name, string Value)> leaves) =>
            string.Join(", ", leaves.Select(l => $"{l.Name} {l.Value}".TrimStart()));
        return a.Length > 0 && a.Select(l => l.Name).SequenceEqual(b.Select(l => l.Name))
            ? (Listed(a.Where((l, i) => l != b[i])), Listed(b.Where((l, i) => l != a[i]))) : (Text(At(_a, key)), Text(At(_b, key)));
    }

    private MappingNode Tree(IReadOnlyCollection<string> keys)
    {
        MappingNode tree = _a;
        foreach (string key in keys.Where(k => !k.StartsWith(EachContainer, StringComparison.Ordinal)))
        {
            foreach (string path in key == Shape ? ShapeOfDeployment : [key])
                tree = Put(tree, path, At(_b, path));
        }
        MappingNode shaped = keys.Contains(Shape) ? _b : _a;
        string[] settings = [.. Containers(_a).Concat(Containers(_b)).SelectMany(Paths).Except(ShapeOfContainer)];
        List<SourceNode> containers = [];
        foreach ((int index, MappingNode container) in Containers(shaped).Index())
        {
            string role = Text(container.Find("role"));
            int place = Containers(shaped).Take(index).Count(c => Text(c.Find("role")) == role);
            MappingNode mixed = container with { Entries = [.. container.Entries.Where(e => ShapeOfContainer.Contains(e.Key.Text))] };
            foreach (string path in settings)
            {
                MappingNode[] peers = [.. Containers(keys.Contains(KeyOf(path)) ? _b : _a).Where(c => Text(c.Find("role")) == role)];
                mixed = Put(mixed, path, At(peers.Length == 0 ? container : peers[Math.Min(place, peers.Length - 1)], path));
            }
            containers.Add(mixed);
        }
        return Put(tree, Shape, new SequenceNode(Mixed, 1, 1, containers));
    }

    private static string KeyOf(string pathInContainer) =>
        pathInContainer.Contains('.', StringComparison.Ordinal) ? pathInContainer : EachContainer + pathInContainer;

    private static string PathOf(string key) => key.StartsWith(EachContainer, StringComparison.Ordinal) ? key[EachContainer.Length..] : key;

    private static IEnumerable<MappingNode> Containers(MappingNode root) =>
        ((SequenceNode)At(root, Shape)!).Items.Cast<MappingNode>();

    private static string ByRole(MappingNode root, Func<MappingNode, string> value, string joint)
    {
        string[] roles = [.. Containers(root).GroupBy(c => Text(c.Find("role")), value)
            .Select(role => string.Join(joint, joint == "+" ? role : role.Distinct()))];
        return joint != "+" && roles.Distinct().Count() == 1 ? roles[0] : string.Join(" / ", roles);
    }

    private static IEnumerable<string> Paths(MappingNode map) => map.Entries.SelectMany(e =>
        e.Value is MappingNode group ? group.Entries.Select(inner => $"{e.Key.Text}.{inner.Key.Text}") : [e.Key.Text]);

    private static IEnumerable<(string Name, string Value)> Leaves(string name, SourceNode? node) => node switch
    {
        MappingNode map => map.Entries.SelectMany(e => Leaves(e.Key.Text, e.Value)),
        SequenceNode list => list.Items.SelectMany(item => Leaves(name, item)),
        ScalarNode scalar => [(name, scalar.Text)],
        _ => [],
    };

    private static SourceNode? At(MappingNode map, string path) =>
        path.Split('.').Aggregate((SourceNode?)map, (node, name) => (node as MappingNode)?.Find(name));

    /// <summary>Sets a key, or removes it if the value is null. A group that loses its last key is removed, too.</summary>
    private static MappingNode Put(MappingNode map, string path, SourceNode? value)
    {
        string[] steps = path.Split('.', 2);
        if (steps.Length == 2)
        {
            MappingNode group = Put(map.Find(steps[0]) as MappingNode ?? new MappingNode(Mixed, 1, 1, []), steps[1], value);
            value = group.Entries.Count == 0 ? null : group;
        }
        List<MappingEntry> entries = [.. map.Entries];
        int index = entries.FindIndex(e => e.Key.Text == steps[0]);
        if (index >= 0)
            entries.RemoveAt(index);
        if (value is not null)
            entries.Insert(index >= 0 ? index : entries.Count, new MappingEntry(new ScalarNode(Mixed, 1, 1, steps[0], true), value));
        return map with { Entries = entries };
    }

    private static string Text(SourceNode? node) => node is null ? "not set" : SourceText.Inline(node);

    private static MappingNode Load(string resolved) => (MappingNode)Nominal(YamlTree.Load(resolved, Mixed, new ScenarioErrors())
        ?? throw new ArgumentException("A resolved scenario was expected.", nameof(resolved)));

    /// <summary>Drops ranges and sources. A run uses only the value.</summary>
    private static SourceNode Nominal(SourceNode node) => node switch
    {
        MappingNode map when map.Find(UncertainForm.Value) is { } value => value,
        MappingNode map => map with { Entries = [.. map.Entries.Select(e => e with { Value = Nominal(e.Value) })] },
        SequenceNode list => list with { Items = [.. list.Items.Select(Nominal)] },
        _ => node,
    };
}
