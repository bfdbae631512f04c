using Aurigraph.Capacity.Hardware;

namespace Aurigraph.Scenarios.Machines;

/// <summary>What the user says about lists of machines, apart from their names.</summary>
public sealed record ListChoices
{
    /// <summary>The user says nothing.</summary>
    public static ListChoices None { get; } = new();

    /// <summary>The traits that machines may have.</summary>
    public IReadOnlyList<MachineTrait> Allowed { get; init; } = [];

    /// <summary>For some of the <see cref="ColumnKeys"/>, the header of the column; empty to use none. A unit in brackets may follow the
    /// header.</summary>
    public IReadOnlyDictionary<string, string> Columns { get; init; } = new Dictionary<string, string>();

    /// <summary>The conditions that a row of machines must meet.</summary>
    public IReadOnlyList<RowFilter> Filters { get; init; } = [];

    /// <summary>The names for what a column may say.</summary>
    public static IReadOnlyList<string> ColumnKeys => MachineColumns.Keys;

    /// <summary>The word for a trait after <c>--allow</c>.</summary>
    public static string Word(MachineTrait trait) => trait switch
    {
        MachineTrait.Bursting => "bursting",
        MachineTrait.Arm => "arm",
        _ => "erased-disks",
    };

    /// <summary>The value of an option as a shell takes it, for a message that suggests the option.</summary>
    internal static string Quoted(string value) => value.All(c => char.IsAsciiLetterOrDigit(c) || c is '=' or '-' or '_' or '.') ? value
        : $"'{value.Replace("'", "'\\''", StringComparison.Ordinal)}'";
}
