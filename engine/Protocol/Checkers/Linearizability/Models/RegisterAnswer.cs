namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>An answer of a register.</summary>
/// <param name="TookPlace">Whether the operation took place; false for a compare-and-set that found another value.</param>
/// <param name="Held">The value that a read returned, or that a refused compare-and-set found; otherwise null.</param>
public readonly record struct RegisterAnswer(bool TookPlace, RegisterValue? Held)
{
    /// <summary>The answer to a write, or to a compare-and-set that took place.</summary>
    public static RegisterAnswer Done => new(true, null);

    /// <summary>The answer to a read.</summary>
    public static RegisterAnswer Read(RegisterValue value) => new(true, value);

    /// <summary>The answer to a compare-and-set that did not find the expected value.</summary>
    public static RegisterAnswer Refused(RegisterValue held) => new(false, held);

    /// <summary><c>ok</c>, the value read, or <c>fail (it held 3)</c>.</summary>
    public override string ToString() => !TookPlace ? $"fail (it held {Held})" : Held is { } value ? value.ToString() : "ok";
}
