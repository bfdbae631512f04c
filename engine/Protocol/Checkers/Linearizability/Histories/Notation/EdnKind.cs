namespace Aurigraph.Checkers.Linearizability.Histories.Notation;

/// <summary>The kinds of <see cref="EdnValue"/>.</summary>
internal enum EdnKind
{
    /// <summary>A number, symbol, character, <c>true</c>, <c>false</c> or <c>nil</c>.</summary>
    Atom,

    /// <summary>A keyword such as <c>:ok</c>.</summary>
    Keyword,

    /// <summary>A string.</summary>
    Text,

    /// <summary>A vector or list.</summary>
    Vector,

    /// <summary>A set.</summary>
    Set,

    /// <summary>A map. Its items are keys and values by turns.</summary>
    Map,
}
