namespace Aurigraph.Units;

/// <summary>The constants that a simulation has lowered, so that a small run takes the paths of a large network. A live node always has
/// <see cref="Usual"/>.</summary>
/// <param name="Lowered">Each constant at most once, with a value that has no <see cref="ProblemOf"/>.</param>
public sealed record NodeConstants(IReadOnlyList<LoweredConstant> Lowered)
{
    /// <summary>No constant is lowered.</summary>
    public static NodeConstants Usual { get; } = new([]);

    /// <summary>Says which values a constant needs, as a phrase; null if this one fits.</summary>
    public static string? ProblemOf(LoweredConstant lowered) => lowered switch
    {
        { Value: < 1 } => "at least 1",
        { Constant: NodeConstant.RecentTransfers } when !int.IsPow2(lowered.Value) => "a power of two",
        { Constant: NodeConstant.AccountBlockWords } when lowered.Value % 64 != 0 => "a multiple of 64",
        { Constant: NodeConstant.RewriteBytes } when lowered.Value % 4_096 != 0 => "a multiple of 4096",
        _ => null,
    };

    /// <summary>Returns the value of a constant, which is never above the usual one.</summary>
    public long Of(NodeConstant constant, long usual)
    {
        for (int i = 0; i < Lowered.Count; i++)
        {
            if (Lowered[i].Constant == constant)
                return Math.Min(usual, Lowered[i].Value);
        }
        return usual;
    }

    /// <inheritdoc cref="Of(NodeConstant, long)"/>
    public int Of(NodeConstant constant, int usual) => (int)Of(constant, (long)usual);

    /// <summary>Returns a time limit, whose lowered value is in milliseconds. It is never above the usual one.</summary>
    public Duration Of(NodeConstant constant, Duration usual) =>
        Duration.Min(usual, Duration.FromMilliseconds(Of(constant, int.MaxValue)));
}

/// <summary>A constant with a lower value than usual.</summary>
/// <param name="Constant">The constant.</param>
/// <param name="Value">Its value, in the unit that its name ends with.</param>
public readonly record struct LoweredConstant(NodeConstant Constant, int Value)
{
    /// <summary>The name of a constant in a scenario.</summary>
    public static string NameOf(NodeConstant constant) => char.ToLowerInvariant(constant.ToString()[0]) + constant.ToString()[1..];

    /// <summary>The constant as a scenario states it.</summary>
    public override string ToString() => FormattableString.Invariant($"{NameOf(Constant)}={Value}");
}
