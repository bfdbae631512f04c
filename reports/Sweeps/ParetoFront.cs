using Aurigraph.Experiment.Sweeps;

namespace Aurigraph.Reports.Sweeps;

/// <summary>The trade-off between two figures.</summary>
/// <param name="All">The combinations that can be compared: all their runs are safe, and measured both figures exactly.</param>
/// <param name="Best">Those for which no other one is better in one figure and as good in the other; the best first figure first.</param>
/// <param name="LeftOut">How many combinations cannot be compared.</param>
internal sealed record ParetoFront(IReadOnlyList<ParetoPoint> All, IReadOnlyList<ParetoPoint> Best, int LeftOut)
{
    public static ParetoFront Of(SweepResult result)
    {
        (SweepGoal x, SweepGoal y) = (result.Plan.Pareto[0], result.Plan.Pareto[1]);
        ILookup<int, SweptRun> combinations = result.Runs.ToLookup(r => r.Run.Combination);
        ParetoPoint[] all = [.. combinations.Where(c => c.All(r => r.Violations.Count == 0 && IsExact(r, x) && IsExact(r, y)))
            .Select(c => new ParetoPoint(c.First().Run, c.Average(r => r.Figure(x.Metric)!.Value),
                c.Average(r => r.Figure(y.Metric)!.Value), c.All(r => r.FailedThresholds == 0)))];
        List<ParetoPoint> best = [];
        foreach (ParetoPoint point in all.OrderBy(p => Cost(x, p.X)).ThenBy(p => Cost(y, p.Y)))
        {
            if (best is not [.., var last] || Cost(y, point.Y) < Cost(y, last.Y) || (point.X, point.Y) == (last.X, last.Y))
                best.Add(point);
        }
        return new ParetoFront(all, best, combinations.Count - all.Length);
    }

    private static bool IsExact(SweptRun run, SweepGoal goal) => run.Figure(goal.Metric) is not null && !run.IsAtLeast(goal.Metric);

    private static double Cost(SweepGoal goal, double value) => goal.IsMaximised ? -value : value;
}

/// <summary>A combination: its first run, the means of both figures over its seeds, and whether the thresholds hold in all runs.</summary>
internal sealed record ParetoPoint(PlannedRun Run, double X, double Y, bool Holds);
