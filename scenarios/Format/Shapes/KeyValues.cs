using System.Diagnostics.CodeAnalysis;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>The values of a group of keys, with their positions in the source.</summary>
internal sealed class KeyValues
{
    private readonly Dictionary<Key, (object? Value, SourceNode? Node)> _values;
    private readonly Dictionary<Key, object> _parts = [];

    /// <summary>Creates a group without values.</summary>
    public KeyValues(GroupShape group, SourceNode node, string path)
    {
        (Group, Node, Path) = (group, node, path);
        _values = new(group.Keys.Count);
    }

    /// <summary>Shape of the group.</summary>
    public GroupShape Group { get; }

    /// <summary>Position of the group.</summary>
    public SourceNode Node { get; }

    /// <summary>Path of the group; empty for the whole file.</summary>
    public string Path { get; }

    /// <summary>Path of a key in the group.</summary>
    public string PathOf(Key key) => Join(Path, key.Name);

    /// <summary>Appends a key to a path.</summary>
    public static string Join(string path, string key) => path.Length == 0 ? key : $"{path}.{key}";

    /// <summary>Position of a key's value, or of the group if the file does not contain the key.</summary>
    public SourceNode At(Key key) => _values.TryGetValue(key, out (object? Value, SourceNode? Node) found) && found.Node is not null
        ? found.Node : Node;

    /// <summary>Whether the key has a value, from the file or by default.</summary>
    public bool Has(Key key) => _values.ContainsKey(key);

    /// <summary>Whether the file contains the key.</summary>
    public bool IsWritten(Key key) => _values.TryGetValue(key, out (object? Value, SourceNode? Node) found) && found.Node is not null;

    /// <summary>Whether the value of a key that has one is its default.</summary>
    public bool HasDefault(Key key, ReadContext context) =>
        key.Default is not null && GroupShape.IsDefault(key, Value(key), Path, context);

    /// <summary>Gets the value of a key. Returns false if it has none or its value has errors.</summary>
    public bool TryGet<T>(Key<T> key, [MaybeNullWhen(false)] out T value)
    {
        if (_values.TryGetValue(key, out (object? Value, SourceNode? Node) found))
        {
            value = (T)found.Value!;
            return true;
        }
        value = default;
        return false;
    }

    /// <summary>The value of a key that has one, untyped.</summary>
    public object? Value(Key key) => _values[key].Value;

    /// <summary>The value of a key that has one.</summary>
    /// <exception cref="InvalidOperationException">The key has no value: the group has errors, or the key is optional.</exception>
    public T Get<T>(Key<T> key) =>
        TryGet(key, out T? value) ? value : throw new InvalidOperationException($"{PathOf(key)} has no value.");

    /// <summary>The value of a key, or an alternative if it has none.</summary>
    public T? GetOr<T>(Key<T> key, T? otherwise) => TryGet(key, out T? value) ? value : otherwise;

    /// <summary>The valid items of a list, even if other items have errors; empty if there is no list.</summary>
    public IReadOnlyList<ListItem<T>> Readable<T>(Key<IReadOnlyList<ListItem<T>>> key) =>
        TryGet(key, out IReadOnlyList<ListItem<T>>? all)
            ? all : _parts.TryGetValue(key, out object? part) ? (IReadOnlyList<ListItem<T>>)part : [];

    /// <summary>Stores the valid part of a value that has errors.</summary>
    public void SetPart(Key key, object part) => _parts[key] = part;

    /// <summary>Sets the value of a key.</summary>
    public void Set(Key key, object? value, SourceNode? node) => _values[key] = (value, node);

    /// <summary>Copies a group without errors, and all groups within it.</summary>
    public KeyValues Copy()
    {
        KeyValues copy = new(Group, Node, Path);
        foreach ((Key key, (object? value, SourceNode? node)) in _values)
            copy.Set(key, key.Form.Copy(value), node);
        return copy;
    }

    /// <summary>Removes the value of a key.</summary>
    public void Remove(Key key) => _values.Remove(key);
}
