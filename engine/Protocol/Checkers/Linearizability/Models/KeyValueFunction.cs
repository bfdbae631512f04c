namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>The operations on a key of a key-value store.</summary>
public enum KeyValueFunction
{
    /// <summary>Returns the value.</summary>
    Get,

    /// <summary>Replaces the value.</summary>
    Put,

    /// <summary>Appends to the value.</summary>
    Append,

    /// <summary>Replaces the value if the key holds the expected one.</summary>
    CompareAndSet,
}
