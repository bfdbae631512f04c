namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>A request to a key.</summary>
/// <param name="Function">The operation.</param>
/// <param name="Text">The text to put or append; empty for a get.</param>
/// <param name="Expected">The text that a compare-and-set expects; otherwise empty.</param>
public readonly record struct KeyValueInput(KeyValueFunction Function, string Text, string Expected)
{
    /// <summary>Returns the value.</summary>
    public static KeyValueInput Get => new(KeyValueFunction.Get, "", "");

    /// <summary>Replaces the value.</summary>
    public static KeyValueInput Put(string text) => new(KeyValueFunction.Put, text, "");

    /// <summary>Appends to the value.</summary>
    public static KeyValueInput Append(string text) => new(KeyValueFunction.Append, text, "");

    /// <summary>Replaces the value if the key holds the expected one.</summary>
    public static KeyValueInput CompareAndSet(string expected, string text) => new(KeyValueFunction.CompareAndSet, text, expected);

    /// <summary><c>get</c>, <c>put "a"</c>, <c>append "a"</c> or <c>cas ["a" "b"]</c>.</summary>
    public override string ToString() => Function switch
    {
        KeyValueFunction.Get => "get",
        KeyValueFunction.Put => $"put \"{Text}\"",
        KeyValueFunction.Append => $"append \"{Text}\"",
        _ => $"cas [\"{Expected}\" \"{Text}\"]",
    };
}
