using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Nodes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>The shape of a value: how it is read, written, described in messages and represented in the JSON Schema.</summary>
internal abstract class Shape
{
    /// <summary>Description of valid values for messages, such as "a duration such as `40ms`".</summary>
    public abstract string Expected { get; }

    /// <summary>One or two words for the type column in the table of keys.</summary>
    public abstract string Term { get; }

    /// <summary>The JSON Schema of the value.</summary>
    public abstract JsonObject Schema();

    /// <summary>The groups of keys within the value. The table of keys puts the suffix between the path and the key.</summary>
    public virtual IEnumerable<(string Suffix, GroupShape Group)> Groups => [];

    /// <summary>Reads a value. Adds an error for each problem, and returns whether there were none.</summary>
    public abstract bool TryReadAny(SourceNode node, string path, ReadContext context, out object? value);

    /// <summary>Writes a value of this shape.</summary>
    public abstract OutputNode WriteAny(object? value);

    /// <summary>Returns a valid value of this shape with copies of all groups in it. Nothing else in a value is mutable.</summary>
    public virtual object? Copy(object? value) => value is KeyValues group ? group.Copy() : value;
}

/// <summary>The shape of values of one type.</summary>
internal abstract class Shape<T> : Shape
{
    /// <summary>Reads a value. Adds an error for each problem, and returns whether there were none.</summary>
    public abstract bool TryRead(SourceNode node, string path, ReadContext context, [MaybeNull] out T value);

    /// <summary>Writes a value of this shape.</summary>
    public abstract OutputNode Write(T value);

    /// <inheritdoc/>
    public sealed override bool TryReadAny(SourceNode node, string path, ReadContext context, out object? value)
    {
        bool read = TryRead(node, path, context, out T? typed);
        value = typed;
        return read;
    }

    /// <inheritdoc/>
    public sealed override OutputNode WriteAny(object? value) => Write((T)value!);

    /// <summary>Adds the error that something else was expected, and returns false.</summary>
    protected bool Refuse(SourceNode node, string path, ReadContext context)
    {
        context.Errors.Add(node, path, $"{node.Kind} was found where {Expected} was expected");
        return false;
    }
}
