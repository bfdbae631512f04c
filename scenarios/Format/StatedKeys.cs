using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios;

/// <summary>Reads values back from the text of a scenario, each on one line, as an override takes them. A path has names with dots between
/// them, and no indexes.</summary>
public sealed class StatedKeys
{
    private readonly SourceNode _root;

    /// <summary>Parses a text.</summary>
    /// <param name="yaml">One of the texts of a valid <see cref="ScenarioReading"/>.</param>
    /// <exception cref="ArgumentException">The text is not YAML.</exception>
    public StatedKeys(string yaml) => _root = YamlTree.Load(yaml, new SourceFile("scenario", null), new ScenarioErrors())
        ?? throw new ArgumentException("The text of a valid scenario was expected.", nameof(yaml));

    /// <summary>The value at a path; null if the text has none.</summary>
    public string? Value(string path) => At(path) is { } node ? SourceText.Inline(node) : null;

    /// <summary>The keys of the group at a path, with their values; empty if there is no group.</summary>
    public IReadOnlyList<(string Key, string Value)> Entries(string path) =>
        At(path) is MappingNode group ? [.. group.Entries.Select(entry => (entry.Key.Text, SourceText.Inline(entry.Value)))] : [];

    /// <summary>The items of the list at a path; empty if there is no list.</summary>
    public IReadOnlyList<string> Items(string path) => At(path) is SequenceNode list ? [.. list.Items.Select(SourceText.Inline)] : [];

    private SourceNode? At(string path) =>
        path.Split('.').Aggregate((SourceNode?)_root, (node, name) => (node as MappingNode)?.Find(name));
}
