namespace Aurigraph.Capacity.Draws;

/// <summary>The number of draws in which a scenario sustains the most of all compared scenarios.</summary>
/// <param name="Scenario">Name of the scenario.</param>
/// <param name="Best">Draws in which no other scenario sustains more. Equal results count for each scenario.</param>
/// <param name="Draws">Draws that are valid for all compared scenarios.</param>
public sealed record DesignShare(string Scenario, int Best, int Draws)
{
    /// <summary>Compares several scenarios draw by draw; empty for fewer than two.</summary>
    /// <param name="designs">Names and draws. All scenarios must use the same dimensions and seed.</param>
    public static IReadOnlyList<DesignShare> Of(IReadOnlyList<(string Name, DrawnCapacity Drawn)> designs)
    {
        if (designs.Count < 2)
            return [];
        int[] common =
            [.. Enumerable.Range(0, designs.Min(d => d.Drawn.Values.Count)).Where(i => designs.All(d => !double.IsNaN(d.Drawn.Values[i])))];
        return [.. designs.Select(d =>
            new DesignShare(d.Name, common.Count(i => designs.All(other => other.Drawn.Values[i] <= d.Drawn.Values[i])), common.Length))];
    }
}
