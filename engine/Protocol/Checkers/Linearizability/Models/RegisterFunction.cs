namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>The operations on a register.</summary>
public enum RegisterFunction
{
    /// <summary>Returns the value.</summary>
    Read,

    /// <summary>Replaces the value.</summary>
    Write,

    /// <summary>Replaces the value if the register holds the expected one.</summary>
    CompareAndSet,
}
