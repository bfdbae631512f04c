namespace Aurigraph.Fuzzing.Drawing;

/// <summary>A group of scenario keys that is being filled, in the order in which they were first set.</summary>
internal sealed class KeyTree
{
    // A value is a text in YAML, a group, or a list of either.
    private readonly OrderedDictionary<string, object> _entries = new(StringComparer.Ordinal);

    /// <summary>Sets the key at a path such as <c>storage.cache</c>, and creates the groups on the way.</summary>
    public void Set(string path, object value)
    {
        if (path.Split('.', 2) is not [var group, var rest])
        {
            _entries[path] = value;
            return;
        }
        _entries.TryAdd(group, new KeyTree());
        ((KeyTree)_entries[group]).Set(rest, value);
    }

    /// <summary>The keys as a YAML file, with a line for each of the outermost.</summary>
    public string ToYaml() => string.Join('\n', Lines());

    private IEnumerable<string> Lines() => _entries.Select(e => $"{e.Key}: {Text(e.Value)}");

    private static string Text(object value) => value switch
    {
        KeyTree group => $"{{ {string.Join(", ", group.Lines())} }}",
        IEnumerable<object> items => $"[{string.Join(", ", items.Select(Text))}]",
        bool isOn => isOn ? "true" : "false",
        _ => FormattableString.Invariant($"{value}"),
    };
}
