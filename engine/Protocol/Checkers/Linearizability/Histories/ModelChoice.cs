using Aurigraph.Checkers.Linearizability.Histories.Notation;
using Aurigraph.Checkers.Linearizability.Histories.Vocabularies;

namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>What the user says about the model of a history.</summary>
public sealed class ModelChoice
{
    private ModelChoice(string? name, EdnValue? initial, KeyPlace keys)
    {
        Name = name;
        Initial = initial;
        Keys = keys;
    }

    /// <summary>The model is found from the operations, and its objects are empty at first.</summary>
    public static ModelChoice Found { get; } = new(null, null, KeyPlace.Found);

    /// <summary>The names of all models.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. Vocabulary.All.Select(v => v.Model)];

    /// <summary>The name of the model; null to find it from the operations.</summary>
    internal string? Name { get; }

    /// <summary>What each object holds at first; null for nothing.</summary>
    internal EdnValue? Initial { get; }

    /// <summary>Whether the values begin with a key.</summary>
    internal KeyPlace Keys { get; }

    /// <summary>Creates a choice.</summary>
    /// <param name="name">One of <see cref="Names"/>; null to find the model from the operations.</param>
    /// <param name="initial">What each object holds at first, in EDN; null for nothing.</param>
    /// <param name="keys">Whether the values begin with a key.</param>
    /// <returns>The choice, or null if the first value is not a value in EDN.</returns>
    public static ModelChoice? Of(string? name, string? initial, KeyPlace keys = KeyPlace.Found)
    {
        if (initial is null)
            return new ModelChoice(name, null, keys);
        var reader = new EdnReader(new SourceText(initial), 0, initial.Length);
        try
        {
            return reader.Next() is { } value && reader.Next() is null ? new ModelChoice(name, value, keys) : null;
        }
        catch (HistoryFormatException)
        {
            return null;
        }
    }
}
