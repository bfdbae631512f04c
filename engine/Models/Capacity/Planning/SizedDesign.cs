namespace Aurigraph.Capacity.Planning;

/// <summary>A design with all that could be bought for it.</summary>
/// <param name="Design">The design.</param>
/// <param name="Lacks">The resources that are still overloaded, with the share of each that it needs; all above 1.</param>
internal sealed record SizedDesign(Design Design, IReadOnlyDictionary<string, double> Lacks)
{
    /// <summary>What no machine of the list has, as a clause; null if that is not what it lacks.</summary>
    public string? Misfit { get; init; }

    public bool Reaches => Lacks.Count == 0;

    /// <summary>The share that it needs of its scarcest resource; 1 if it lacks nothing.</summary>
    public double Excess => Lacks.Values.DefaultIfEmpty(1).Max();
}
