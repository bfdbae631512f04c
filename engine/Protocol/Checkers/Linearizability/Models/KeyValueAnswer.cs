namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>An answer of a key.</summary>
/// <param name="TookPlace">Whether the operation took place; false for a compare-and-set that found another value.</param>
/// <param name="Text">The value that a get returned, or that a refused compare-and-set found; otherwise null.</param>
public readonly record struct KeyValueAnswer(bool TookPlace, string? Text)
{
    /// <summary>The answer to a put or append, or to a compare-and-set that took place.</summary>
    public static KeyValueAnswer Done => new(true, null);

    /// <summary>The answer to a get.</summary>
    public static KeyValueAnswer Got(string text) => new(true, text);

    /// <summary>The answer to a compare-and-set that did not find the expected value.</summary>
    public static KeyValueAnswer Refused(string held) => new(false, held);

    /// <summary><c>ok</c>, the value in quotation marks, or <c>fail (it held "a")</c>.</summary>
    public override string ToString() => !TookPlace ? $"fail (it held \"{Text}\")" : Text is null ? "ok" : $"\"{Text}\"";
}
