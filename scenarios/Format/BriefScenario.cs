using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios;

/// <summary>Shortens a generated scenario for a reader who will edit it. Parts of the catalog get their names back, containers lose the
/// keys that only repeat a default, and long lines are wrapped. Each step is kept only if the text still means the same.</summary>
public static class BriefScenario
{
    private const int LineMax = 140;
    private const string Base = "base";

    private static readonly Key[] Parts = [ScenarioKeys.Network, ScenarioKeys.Costs];

    private static readonly string[][] Defaulted =
    [
        ["count"], ["nodes"], ["follow"], ["storage", "cache"], ["storage", "writeBuffer"], ["storage", "writeBuffers"],
        ["runtime", "base"], ["node", "threads"], ["node", "threadStack"],
    ];

    /// <summary>The short text.</summary>
    /// <param name="yaml">A valid scenario without comments.</param>
    /// <param name="origin">The scenario that it was made from, which names the parts.</param>
    /// <param name="path">The file that will have the text.</param>
    public static string Of(string yaml, string origin, string path)
    {
        ScenarioReading Read(MappingNode tree) => ScenarioReader.ReadText(SourceText.Write(tree), path);
        (MappingNode root, MappingNode first) = (Tree(yaml, path), Tree(origin, path));
        ScenarioReading meant = Read(root);
        foreach (Key part in Parts)
        {
            if (Named(root, first, part, path) is { } named && Read(named).ResolvedYaml == meant.ResolvedYaml)
                root = named;
        }
        foreach (string[] key in Defaulted)
        {
            // Most defaults hold for all roles, which takes one reading to find out.
            foreach (string? role in (string?[])[null, "validator", "business", "slim"])
            {
                MappingNode without = WithContainers(root, c => role is null || RoleOf(c) == role ? Without(c, key) : c);
                if (SourceText.Inline(without) != SourceText.Inline(root) && HaveSameContainers(Read(without), meant))
                    root = without;
            }
        }
        return string.Join('\n', SourceText.Write(root).Split('\n').Select(Wrapped));
    }

    private static MappingNode Tree(string yaml, string path) =>
        (MappingNode)YamlTree.Load(yaml, new SourceFile(path, Path.GetDirectoryName(path)), new ScenarioErrors())!;

    private static string? RoleOf(MappingNode container) => (container.Find("role") as ScalarNode)?.Text;

    private static bool HaveSameContainers(ScenarioReading one, ScenarioReading other)
    {
        static IEnumerable<(Container, int)> Of(ScenarioReading reading) =>
            reading.Experiment!.Deployment.Containers.Select(c => (c with { Nodes = [] }, c.Nodes.Count));
        return one.IsValid && Of(one).SequenceEqual(Of(other));
    }

    private static MappingNode With(MappingNode map, string key, SourceNode value) =>
        map with { Entries = [.. map.Entries.Select(entry => entry.Key.Text == key ? entry with { Value = value } : entry)] };

    private static MappingNode WithContainers(MappingNode root, Func<MappingNode, MappingNode> change) =>
        root.Find("deployment") is MappingNode deployment && deployment.Find("containers") is SequenceNode list
            ? With(root, "deployment",
                With(deployment, "containers", list with { Items = [.. list.Items.Cast<MappingNode>().Select(change)] }))
            : root;

    /// <summary>Removes a key, and the groups that it leaves empty.</summary>
    private static MappingNode Without(MappingNode map, string[] path)
    {
        if (path.Length > 1 && map.Find(path[0]) is MappingNode inner && Without(inner, path[1..]) is { Entries.Count: > 0 } rest)
            return With(map, path[0], rest);
        return map with { Entries = [.. map.Entries.Where(entry => entry.Key.Text != path[0])] };
    }

    /// <summary>The scenario with a part as its name in the catalog and the keys that differ; null if the origin names no such
    /// part.</summary>
    private static MappingNode? Named(MappingNode root, MappingNode origin, Key part, string path)
    {
        SourceNode? stated = origin.Find(part.Name);
        ScalarNode? name = stated is null ? new ScalarNode(new SourceFile(path, null), 1, 1, part.Default!, Plain: true)
            : stated as ScalarNode ?? (stated as MappingNode)?.Find(Base) as ScalarNode;
        var context = new ReadContext(new ScenarioErrors(), new PartFiles(Catalog.BuiltIn, isClosed: true));
        if (name is null || root.Find(part.Name) is not MappingNode written
            || ((PartShape)part.Form).Load(name, part.Name, context, out _) is not MappingNode original)
            return null;
        MappingEntry[] own = [.. Differing(written, original, mergesGroups: part == ScenarioKeys.Network).Where(e => e.Key.Text != Base)];
        MappingEntry based = new(name with { Text = Base }, name);
        return With(root, part.Name, own.All(entry => entry.Key.Text == "name") ? name : written with { Entries = [based, .. own] });
    }

    private static IEnumerable<MappingEntry> Differing(MappingNode written, MappingNode original, bool mergesGroups) =>
        from entry in written.Entries
        let before = original.Find(entry.Key.Text)
        where before is null || entry.Key.Text == "name" || SourceText.Inline(before) != SourceText.Inline(entry.Value)
        select mergesGroups && (entry.Value, before) is (MappingNode inner, MappingNode old)
            ? entry with { Value = inner with { Entries = [.. Differing(inner, old, mergesGroups: false)] } } : entry;

    /// <summary>Breaks an item of a list between its keys, but never within a value that has a range.</summary>
    private static string Wrapped(string line)
    {
        int indent = line.IndexOf("- { ", StringComparison.Ordinal);
        if (line.Length <= LineMax || indent < 0 || !string.IsNullOrWhiteSpace(line[..indent]))
            return line;
        var text = new StringBuilder();
        (int start, int column, int depth) = (0, 0, 0);
        for (int at = 0; at < line.Length; at++)
        {
            if (line[at] == '"')
                at = EndOfQuote(line, at);
            depth += line[at] switch { '{' or '[' => 1, '}' or ']' => -1, _ => 0 };
            if (at < line.Length - 1 && !(line[at] == ',' && depth <= 2))
                continue;
            string piece = line[start..(at + 1)];
            bool breaks = start > 0 && (column + piece.Length > LineMax || piece.Contains("size:", StringComparison.Ordinal));
            text.Append(breaks ? $"\n{new string(' ', indent + 3)}" : "").Append(piece);
            (start, column) = (at + 1, piece.Length + (breaks ? indent + 3 : column));
        }
        return text.ToString();
    }

    private static int EndOfQuote(string line, int start)
    {
        int at = start + 1;
        while (line[at] != '"')
            at += line[at] == '\\' ? 2 : 1;
        return at;
    }
}
