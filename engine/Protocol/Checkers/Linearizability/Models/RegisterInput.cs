namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>A request to a register.</summary>
/// <param name="Function">The operation.</param>
/// <param name="Value">The new value; unset for a read.</param>
/// <param name="Expected">The value that a compare-and-set expects; otherwise unset.</param>
public readonly record struct RegisterInput(RegisterFunction Function, RegisterValue Value, RegisterValue Expected)
{
    /// <summary>Returns the value.</summary>
    public static RegisterInput Read => default;

    /// <summary>Replaces the value.</summary>
    public static RegisterInput Write(RegisterValue value) => new(RegisterFunction.Write, value, default);

    /// <summary>Replaces the value if the register holds the expected one.</summary>
    public static RegisterInput CompareAndSet(RegisterValue expected, RegisterValue value) =>
        new(RegisterFunction.CompareAndSet, value, expected);

    /// <summary><c>read</c>, <c>write 3</c> or <c>cas [3 4]</c>.</summary>
    public override string ToString() => Function switch
    {
        RegisterFunction.Read => "read",
        RegisterFunction.Write => $"write {Value}",
        _ => $"cas [{Expected} {Value}]",
    };
}
