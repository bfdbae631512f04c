using System.Globalization;

namespace Aurigraph.Checkers.Linearizability.Models;

/// <summary>The value of a register.</summary>
/// <param name="Text">The value in EDN, for example <c>3</c>; null if the register is unset.</param>
public readonly record struct RegisterValue(string? Text)
{
    /// <summary>A number; null for the value of an unset register.</summary>
    public RegisterValue(long? number)
        : this(number?.ToString(CultureInfo.InvariantCulture))
    {
    }

    /// <summary>The value of a register that was never written.</summary>
    public static RegisterValue Unset => default;

    /// <summary>The value, or <c>nil</c>.</summary>
    public override string ToString() => Text ?? "nil";
}
