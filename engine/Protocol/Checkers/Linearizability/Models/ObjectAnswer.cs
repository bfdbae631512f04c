namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>An answer of a lock, set or list.</summary>
/// <param name="Text">What a read returned in EDN, <c>ok</c> or <c>fail</c>.</param>
public readonly record struct ObjectAnswer(string Text)
{
    /// <summary>The answer to an operation that took place and returns nothing.</summary>
    public static ObjectAnswer Done => new("ok");

    /// <summary>The answer to an operation that did not take place.</summary>
    public static ObjectAnswer Refused => new("fail");

    /// <summary>Whether the set or list that a read returned can have an element. Also true if a part of another element has the same
    /// text.</summary>
    /// <param name="element">The element in EDN.</param>
    public bool Shows(string element)
    {
        for (int at = Text?.IndexOf(element, StringComparison.Ordinal) ?? -1; at > 0;
            at = Text!.IndexOf(element, at + 1, StringComparison.Ordinal))
        {
            if (Text![at - 1] is ' ' or '[' or '{' && Text[at + element.Length] is ' ' or ']' or '}')
                return true;
        }
        return false;
    }

    /// <inheritdoc cref="ObjectAnswer(string)"/>
    public override string ToString() => Text;
}
