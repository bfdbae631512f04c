using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>What the user chose for a new scenario. It wins over what files say; null leaves a value to them.</summary>
/// <param name="Name">Name of the scenario: lower-case letters, digits and hyphens.</param>
public sealed record DraftChoices(string Name)
{
    /// <summary>Number of validator containers; at least 1.</summary>
    public int? Validators { get; init; }

    /// <summary>Number of business containers; at least 1.</summary>
    public int? Business { get; init; }

    /// <summary>Cores of each container.</summary>
    public double? Cores { get; init; }

    /// <summary>Memory limit of each container.</summary>
    public ByteCount? Memory { get; init; }

    /// <summary>Offered load, transactions per second.</summary>
    public double? Rate { get; init; }

    /// <summary>The network, as a name from the catalog.</summary>
    public string? Network { get; init; }
}
