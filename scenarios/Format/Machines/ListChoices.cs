using Aurigraph.Capacity.Hardware;

namespace Aurigraph.Scenarios.Machines;

/// <summary>What the user says about lists of machines, apart from their names.</summary>
public sealed record ListChoices
{
    /// <summary>The user says nothing.</summary>
    public static ListChoices None { get; } = new();

    /// <summary>The traits that machines may have.</summary>
    public IReadOnlyList<MachineTrait> Allowed { get; init; } = [];

    /// <summary>The word for a trait after <c>--allow</c>.</summary>
    public static string Word(MachineTrait trait) => trait switch
    {
        MachineTrait.Bursting => "bursting",
        MachineTrait.Arm => "arm",
        _ => "erased-disks",
    };
}
