using System.Globalization;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios;

/// <summary>Applies an override <c>path=value</c> to a tree, as if the file contained it. The item <c>[*]</c> in a path stands for all
/// items of a list.</summary>
internal sealed class ScenarioOverride
{
    private readonly string _text;
    private readonly ScalarNode _written;
    private readonly ReadContext _context;
    private string[] _segments = [];

    /// <summary>Creates an override.</summary>
    /// <param name="text">The override as written.</param>
    /// <param name="written">Where it is written, for messages; null for the command line.</param>
    /// <param name="context">Receives errors.</param>
    private ScenarioOverride(string text, ScalarNode? written, ReadContext context)
    {
        (_text, _context) = (text, context);
        // Paths start at the current folder, where the user types them, not at the folder of the scenario.
        _written = written ?? new ScalarNode(new SourceFile($"--set {ScalarNode.Shorten(text)}", null, null, true), 1, 1, text, true);
    }

    /// <summary>Applies an override. Returns the tree unchanged if the override has errors.</summary>
    public static SourceNode Apply(SourceNode root, string text, ReadContext context) =>
        new ScenarioOverride(text, null, context).Apply(root);

    /// <summary>Sets the value at a path.</summary>
    public static SourceNode Apply(SourceNode root, string path, SourceNode value, ReadContext context) =>
        new ScenarioOverride(path, null, context) { _segments = Segments(path) }.Set(root, 0, value) ?? root;

    /// <summary>Sets the value at a path that a file names. Errors have their position in that file. Returns the tree unchanged if the path
    /// has errors.</summary>
    public static SourceNode Apply(SourceNode root, MappingEntry change, ReadContext context)
    {
        ScenarioOverride applied = new(change.Key.Text, change.Key, context);
        return applied.TakesPath(change.Key.Text) ? applied.SetAndNote(root, change.Value) : root;
    }

    private SourceNode Apply(SourceNode root)
    {
        int equals = _text.IndexOf('=', StringComparison.Ordinal);
        if (equals < 1)
        {
            Refuse("", "PATH=VALUE was expected, such as `consensus.heartbeat=20ms`");
            return root;
        }
        if (!TakesPath(_text[..equals].Trim()))
            return root;
        string written = _text[(equals + 1)..];
        // As a whole document, a null would count as an empty file.
        SourceNode? value = Scalar(written.Trim()) is { IsNull: true } none ? none : YamlTree.Load(written, _written.File, _context.Errors);
        return value is null ? root : SetAndNote(root, value);
    }

    private SourceNode SetAndNote(SourceNode root, SourceNode value)
    {
        string path = string.Join('.', _segments).Replace(".[", "[", StringComparison.Ordinal);
        _context.Overrides.Add((path, value));
        return Set(root, 0, value) ?? root;
    }

    private bool TakesPath(string path)
    {
        _segments = Segments(path);
        if (_segments.All(s => s.Length is > 0 and <= 100) && _segments.Length <= YamlTree.MaxDepth)
            return true;
        Refuse("", "the path is invalid; separate names with dots and count items from 0, such as `workload.stages[0].rate`");
        return false;
    }

    /// <summary>A text at the position of the override.</summary>
    private ScalarNode Scalar(string text) => _written with { Text = text, Plain = true };

    private static string[] Segments(string path) => path.Replace("[", ".[", StringComparison.Ordinal).Split('.');

    private SourceNode? Set(SourceNode? node, int depth, SourceNode value)
    {
        if (depth == _segments.Length)
            return value;
        string segment = _segments[depth];
        if (segment[0] == '[')
            return SetItem(node, depth, value);
        MappingNode? map = AsMapping(node, depth);
        if (map is null)
            return null;
        List<MappingEntry> entries = [.. map.Entries];
        int index = entries.FindIndex(e => e.Key.Text == segment);
        SourceNode? inner = Set(index < 0 ? null : map.Entries[index].Value, depth + 1, value);
        if (inner is null)
            return null;
        if (index < 0)
            entries.Add(new MappingEntry(Scalar(segment), inner));
        else
            entries[index] = entries[index] with { Value = inner };
        return map with { Entries = entries };
    }

    private SequenceNode? SetItem(SourceNode? node, int depth, SourceNode value)
    {
        string segment = _segments[depth];
        string path = string.Join('.', _segments[..depth]);
        if (segment == "[*]")
            return SetAllItems(node, path, depth, value);
        if (!segment.EndsWith(']') || !int.TryParse(segment[1..^1], NumberStyles.None, CultureInfo.InvariantCulture, out int index))
        {
            Refuse(path, $"`{segment}` is not an item; count items from 0, such as `[0]`");
            return null;
        }
        List<SourceNode> items = node is SequenceNode list ? [.. list.Items] : [];
        if (index > items.Count)
        {
            Refuse(path, $"there is no item {index}; use `[{items.Count}]` to append one");
            return null;
        }
        SourceNode? inner = Set(index < items.Count ? items[index] : null, depth + 1, value);
        if (inner is null)
            return null;
        if (index == items.Count)
            items.Add(inner);
        else
            items[index] = inner;
        SourceNode at = node ?? _written;
        return new SequenceNode(at.File, at.Line, at.Column, items);
    }

    private SequenceNode? SetAllItems(SourceNode? node, string path, int depth, SourceNode value)
    {
        if (node is not SequenceNode { Items.Count: > 0 } list)
        {
            Refuse(path, "`[*]` stands for all items of a list, but there are none here; check the path, or use `[0]` to add an item");
            return null;
        }
        List<SourceNode> items = [.. list.Items.Select(item => Set(item, depth + 1, value)).TakeWhile(i => i is not null).Select(i => i!)];
        return items.Count == list.Items.Count ? list with { Items = items } : null;
    }

    /// <summary>Returns a node as a group of keys. If the node refers to a part by name, the part is loaded; any other value is
    /// replaced.</summary>
    private MappingNode? AsMapping(SourceNode? node, int depth)
    {
        Key? part = depth == 1 ? ScenarioKeys.Root.Keys.FirstOrDefault(k => k.Name == _segments[0] && k.Form is PartShape) : null;
        if (node is MappingNode map)
            return part?.Form is PartShape shape && _segments[1] != shape.Base?.Name ? shape.WithBase(map, part.Name, _context) : map;
        if (part is null)
            return Empty();
        ScalarNode? reference = node as ScalarNode ?? (part.Default is null ? null : Scalar(part.Default));
        if (reference is null)
            return Empty();
        if (_segments[1] == ((PartShape)part.Form).Base?.Name)
            return Empty();
        if (((PartShape)part.Form).Load(reference, part.Name, _context, out string name) is not MappingNode loaded
            || ((PartShape)part.Form).WithBase(loaded, part.Name, _context) is not { } content)
            return null;
        bool named = ((PartShape)part.Form).HasName && content.Find("name") is null;
        return named
            ? content with { Entries = [.. content.Entries,
            new MappingEntry(Scalar("name"), Scalar(name))] } : content;
    }

    private MappingNode Empty() => new(_written.File, _written.Line, _written.Column, []);

    private void Refuse(string path, string message) =>
        _context.Errors.Add(_written.File, _written.Line, _written.Column, path, message);
}
