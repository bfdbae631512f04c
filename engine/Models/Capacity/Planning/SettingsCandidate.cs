namespace Aurigraph.Capacity.Planning;

/// <summary>One combination of a <see cref="SettingsSpace"/>, judged by formulas.</summary>
/// <param name="Choice">The index of an option for each axis.</param>
/// <param name="Changes">The keys that differ from the scenario.</param>
/// <param name="CeilingTps">The lowest ceiling, transactions per second; finite and above 0.</param>
/// <param name="Score">The highest load that meets the limits on finality, less a deduction for each resource that is nearly full.</param>
internal sealed record SettingsCandidate(int[] Choice, IReadOnlyList<PlanChange> Changes, double CeilingTps, double Score)
{
    /// <summary>The ceiling, halved until it meets the limits on finality; transactions per second.</summary>
    public double TimelyTps { get; init; }

    /// <summary>Equal for candidates with the same settings.</summary>
    public string Id => string.Join(' ', Changes.Select(change => change.Setting));
}
