namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>Whether the values of a history begin with a key.</summary>
public enum KeyPlace
{
    /// <summary>The operations tell it. A history that can be read in both ways is refused.</summary>
    Found,

    /// <summary>Each value begins with its key.</summary>
    Values,

    /// <summary>No value has a key: a pair is a value like any other.</summary>
    None,
}
