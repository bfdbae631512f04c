using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Nodes;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>One of several words.</summary>
internal sealed class ChoiceShape<T> : ScalarShape<T>
{
    private readonly (string Name, T Value)[] _choices;

    /// <summary>Declares the words.</summary>
    /// <param name="choices">Words and their values.</param>
    public ChoiceShape(params (string Name, T Value)[] choices) => _choices = choices;

    /// <summary>A word that belongs to another key or has another name here, and what to write instead; null if there is none.
    /// It also applies to a value that contains the word.</summary>
    public (string Word, string Remedy)? Misplaced { get; init; }

    /// <inheritdoc/>
    public override string Expected => _choices.Length == 1
        ? $"`{_choices[0].Name}`" : "one of " + NearestName.List(_choices.Select(c => c.Name));

    /// <inheritdoc/>
    public override string Term => string.Join(" or ", _choices.Select(c => $"`{c.Name}`"));

    /// <inheritdoc/>
    public override bool TryReadValue(SourceNode node, string path, ReadContext context, [MaybeNull] out T value)
    {
        value = default;
        if (node is not ScalarNode scalar || scalar.IsNull)
            return Refuse(node, path, context);
        foreach ((string name, T meaning) in _choices)
        {
            if (name == scalar.Text)
            {
                value = meaning;
                return true;
            }
        }
        string hint = Misplaced is var (word, remedy) && scalar.Text.Contains(word, StringComparison.OrdinalIgnoreCase)
            ? $"; {remedy}"
            : NearestName.Hint(scalar.Text, _choices.Select(c => c.Name));
        context.Errors.Add(node, path, $"{node.Kind} was found where {Expected} was expected{hint}");
        return false;
    }

    /// <inheritdoc/>
    public override OutputNode Write(T value)
    {
        // No LINQ and no EqualityComparer: each start would compile them again for every enumeration.
        foreach ((string name, T meaning) in _choices)
        {
            if (Equals(meaning, value))
                return new OutputScalar(name, false);
        }
        throw new ArgumentOutOfRangeException(nameof(value), value, $"Expected the value of {Expected}.");
    }

    /// <inheritdoc/>
    public override JsonObject ValueSchema() => new() { ["enum"] = new JsonArray([.. _choices.Select(c => (JsonNode)c.Name)]) };
}
