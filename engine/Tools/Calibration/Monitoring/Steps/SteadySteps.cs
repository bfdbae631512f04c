using Aurigraph.Calibration.Monitoring.Sources;
using Aurigraph.Scenarios.Mappings;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Steps;

/// <summary>Finds the steps that can be fitted, and says why the others cannot.</summary>
/// <param name="nodes">The nodes, after all their counters were read.</param>
/// <param name="grid">The times.</param>
/// <param name="range">The indices of the steps; none is 0.</param>
internal sealed class SteadySteps(NodeSeries nodes, TimeGrid grid, IReadOnlyList<int> range)
{
    /// <summary>The time to settle is cut if it leaves fewer steps than this, and fewer than half.</summary>
    private const int Enough = 12;

    /// <summary>Whether a step had a new leader, or none, or several.</summary>
    public required Func<int, bool> HasElection { get; init; }

    /// <summary>A required query that has no value in a step; null if all have one.</summary>
    public required Func<int, string?> LacksValue { get; init; }

    /// <summary>The indices of the steady steps. Adds sentences on the others to the notes.</summary>
    /// <exception cref="MonitoringException">There is none.</exception>
    public HashSet<int> Find(MetricMapping mapping, List<string> notes)
    {
        List<int> left = [.. range];
        List<string> reasons = [];
        Remove((node, k) => nodes.Restarts[node][k], "a restart of");
        Remove((node, k) => !nodes.IsWhole[node][k], "a gap in the scrapes of");
        Remove((node, k) => nodes.Resets[node][k], "a counter that was reset on");
        Drop([.. left.Where(HasElection)], "an election, or not exactly one leader"
            + (mapping.Queries.TryGetValue(MappedFigure.Leader, out MappedQuery? leader) ? $" in `{leader.Query}`" : ""));
        foreach (IGrouping<string?, int> lacking in left.GroupBy(LacksValue).Where(g => g.Key is not null).ToList())
            Drop([.. lacking], $"no value of `{lacking.Key}`");
        if (left.Count == 0)
        {
            throw new MonitoringException($"The query `{mapping.Nodes}` has no steady step {grid}. "
                + string.Concat(reasons.Select(reason => reason + " "))
                + "Give a range in which all nodes ran and were scraped (--from, --to).");
        }
        double[] ages = Ages();
        double settle = mapping.Settle.Seconds;
        int wanted = Math.Min(Enough, (left.Count + 1) / 2);
        while (settle > 0 && left.Count(k => ages[k] >= settle) < wanted)
            settle = Math.Floor(settle / 2);
        if (settle < mapping.Settle.Seconds)
        {
            reasons.Add($"The range is short, so the nodes got {settle} s to settle after a start, not {mapping.Settle.Seconds} s. The "
                + "costs may include their warm-up.");
        }
        Drop([.. left.Where(k => ages[k] < settle)], $"a node that had run for less than {settle} s");
        notes.AddRange(reasons);
        return [.. left];

        void Remove(Func<int, int, bool> applies, string what)
        {
            int[] affected = [.. Enumerable.Range(0, nodes.Count).Where(node => left.Exists(k => applies(node, k)))];
            Drop([.. left.Where(k => affected.Any(node => applies(node, k)))],
                $"{what} {(affected.Length == nodes.Count ? "all nodes" : NodeMatch.Some(affected.Select(n => nodes.Match.Names[n])))}");
        }

        void Drop(HashSet<int> steps, string what)
        {
            if (left.RemoveAll(steps.Contains) > 0)
            {
                reasons.Add($"{Counted.With(steps.Count, "step", "is", "are")} left out for {what}, "
                    + $"{(steps.Count == 1 ? "at" : "first at")} {MomentText.Of(grid[steps.Min()])}.");
            }
        }
    }

    /// <summary>For how many seconds the youngest node had run when each step began; at least 0.</summary>
    private double[] Ages()
    {
        double[] ages = [.. Enumerable.Repeat(double.PositiveInfinity, grid.Count)];
        for (int node = 0; node < nodes.Count; node++)
        {
            double start = double.NegativeInfinity;
            for (int k = 1; k < grid.Count; k++)
            {
                if (!double.IsNaN(nodes.Started[node][k - 1]))
                    start = nodes.Started[node][k - 1];
                else if (nodes.Restarts[node][k - 1] || nodes.Resets[node][k - 1])
                    start = grid[k - 1];
                if (nodes.IsWhole[node][k])
                    ages[k] = Math.Clamp(nodes.ScrapedAt(node, k - 1) - start, 0, ages[k]);
            }
        }
        return ages;
    }
}
