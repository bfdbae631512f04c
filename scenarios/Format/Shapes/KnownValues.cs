using System.Runtime.CompilerServices;
using Aurigraph.Scenarios.Uncertainty;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>What one reading made of each node of a tree, for later readings of variants of that tree. An override copies only the nodes
/// on its path, so all others are the same objects as before, and need not be read again. Warnings are not repeated.</summary>
/// <remarks>It learns until <see cref="Close"/>. From then on it does not change, and is thread-safe.</remarks>
internal sealed class KnownValues
{
    private readonly Dictionary<Place, Known> _values = [];
    private bool _isClosed;

    /// <summary>Ends the first reading.</summary>
    public void Close() => _isClosed = true;

    /// <summary>Reads a value, unless it is known. The caller gets its own copy of all groups, because builders change them.</summary>
    public bool TryRead(Shape shape, SourceNode node, string path, ReadContext context, out object? value)
    {
        Place place = new(node, shape, path);
        if (_values.TryGetValue(place, out Known? known))
        {
            foreach (DrawnInput input in known.Inputs)
                context.Inputs.Add(input);
            value = shape.Copy(known.Value);
            return true;
        }
        int inputsBefore = context.Inputs.Inputs.Count;
        bool isValid = shape.TryReadAny(node, path, context, out value);
        if (isValid && !_isClosed)
            _values[place] = new Known(shape.Copy(value), [.. context.Inputs.Inputs.Skip(inputsBefore)]);
        return isValid;
    }

    /// <summary>Reads a file of measurements, unless it is known.</summary>
    /// <param name="stated">The node that names the file and says how to read it.</param>
    /// <param name="key">The key that names the file.</param>
    /// <param name="read">Returns the content, which must be immutable; null on errors.</param>
    public T? ContentOf<T>(SourceNode stated, Key key, Func<T?> read)
        where T : class
    {
        Place place = new(stated, key, "");
        if (_values.TryGetValue(place, out Known? known))
            return (T?)known.Value;
        T? content = read();
        if (content is not null && !_isClosed)
            _values[place] = new Known(content, []);
        return content;
    }

    /// <summary>A valid value, with the uncertain inputs that it states.</summary>
    private sealed record Known(object? Value, DrawnInput[] Inputs);

    /// <summary>Compares nodes by reference. Keys share the nodes of their defaults, so a node can have several paths.</summary>
    private readonly record struct Place(SourceNode Node, object Reader, string Path)
    {
        public bool Equals(Place other) => ReferenceEquals(Node, other.Node) && ReferenceEquals(Reader, other.Reader) && Path == other.Path;

        public override int GetHashCode() => HashCode.Combine(RuntimeHelpers.GetHashCode(Node), Path);
    }
}
