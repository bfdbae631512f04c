namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>What a step of a transaction does with a key.</summary>
public enum TransactionFunction
{
    /// <summary>Returns the value.</summary>
    Read,

    /// <summary>Replaces the value.</summary>
    Write,

    /// <summary>Appends an element to the list that the key holds.</summary>
    Append,
}
