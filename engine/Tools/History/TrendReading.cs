using Aurigraph.Experiment;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Trends;

namespace Aurigraph.History;

/// <summary>Reads the trend of a figure from a history.</summary>
public static class TrendReading
{
    private const string Separator = ", ";

    /// <summary>Reads a trend. It leaves out results that were cut short. Of repeated simulations with one seed and one value, it
    /// takes the newest: the others would make noise look like a level.</summary>
    /// <param name="history">The history.</param>
    /// <param name="figure">The name of a metric of runs or of capacity studies.</param>
    /// <param name="scenario">The scenario; null for that of the newest result that has the figure.</param>
    /// <param name="last">At most this many results, the newest ones.</param>
    /// <exception cref="HistoryException">There is no such figure, no result has it, or the history cannot be read.</exception>
    public static Trend Read(ResultHistory history, string figure, string? scenario, int last)
    {
        ArgumentNullException.ThrowIfNull(history);
        Metric? ofStudy = MetricTable.FindOfStudy(figure);
        bool isOfRuns = MetricTable.Find(figure) is not null;
        if (ofStudy is null && !isOfRuns)
            throw new HistoryException($"{MetricTable.Fault(figure)} (For capacity studies, try `knee`.)");
        string metric = isOfRuns ? figure : ofStudy!.Path;
        IReadOnlyList<RecordedResult> results = history.List(ResultHistory.ListMax, scenario);
        HashSet<(ulong Seed, double Value)> seen = [];
        ResultFacts? later = null;
        List<TrendPoint> points = [];
        List<Caveats> caveats = [];
        string? mode = null;
        foreach (RecordedResult result in results.Where(r => r.Facts.IsStudy != isOfRuns && !r.Facts.IsPartial))
        {
            scenario ??= result.Facts.Scenario.Split(Separator)[0];
            mode ??= result.Facts.Mode;
            if (points.Count == last)
                break;
            if (!result.Facts.Scenario.Split(Separator).Contains(scenario) || result.Facts.Mode != mode)
                continue;
            if (later?.Repeats(result.Facts) == false)
                seen.Clear();
            later = result.Facts;
            var document = ResultFile.Of($"result {result.Id}", $"{result.Id}", history.DocumentOf(result.Id));
            if (document.Figure(metric, scenario) is { } value && (!later.IsSimulated || seen.Add((later.Seed, value))))
            {
                points.Add(new TrendPoint(result.Id, result.At, result.Facts.Version, result.Facts.Build, result.Facts.ScenarioHash,
                    result.Facts.Seed, value, document.IsAtLeast(metric)));
                caveats.Add(document.Caveats);
            }
        }
        points.Reverse();
        return points.Count > 0 ? new Trend(scenario!, metric, points, Caveats.Joined(caveats))
            : throw new HistoryException($"No result{(scenario is null ? "" : $" of {scenario}")} has the figure {metric}.");
    }
}
