using Aurigraph.Scenarios.Mappings;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Sources;

/// <summary>Finds where a server has data, chooses the step, and asks the queries of a mapping.</summary>
internal static class ServerAnswers
{
    private const double DefaultRange = 48 * 3_600;

    /// <summary>Prometheus ends a query after two minutes.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(130);

    /// <summary>Reads the part of a range that has data. Times are seconds since 1970.</summary>
    /// <exception cref="MonitoringException">The server does not answer, or has too little data.</exception>
    public static AnswerSet Read(
        PrometheusClient client, MetricMapping mapping, double? from, double to, double now, TimeSpan firstPatience)
    {
        double start = from ?? to - DefaultRange;
        if (start >= to)
            throw new MonitoringException($"The range from {MomentText.Of(start)} is empty: it lies ahead. Give an earlier --from.");
        client.Ask(mapping.Nodes, new TimeGrid(Math.Floor(to), 1, 1), mapping.Nodes, firstPatience);
        (double first, double last, double? interval) = Extent(client, mapping, start, to);
        // A scrape under way has its time already, but its values arrive later: between two of our queries, perhaps.
        last = Math.Min(last, now - 1 - Math.Min(interval ?? 0, 15));
        TimeGrid? grid = interval is { } known ? TimeGrid.Within(first, last, TimeGrid.StepFor(last - first, known)) : null;
        if (grid is not { Count: >= 3 })
        {
            throw new MonitoringException($"{client.Address}: the query `{mapping.Nodes}` has too few scrapes from {MomentText.Of(start)} "
                + $"to {MomentText.Of(to)}. Give a longer range with --from and --to, or let the network run longer.");
        }
        Dictionary<string, RangeAnswer> answers = [];
        foreach (string query in new[] { AnswerSet.ScrapeTimes(mapping), AnswerSet.ScrapeCounts(mapping) })
            answers[query] = client.Ask(query, grid, query, Patience);
        foreach (string query in AnswerSet.FigureQueries(mapping))
            answers[query] = client.Ask(AnswerSet.OfNodes(query, mapping), grid, PrintableText.Of(query), Patience);
        return new AnswerSet(grid, answers, client.SendsSecretInClear ? ["The credentials were sent without encryption: use https."] : []);
    }

    /// <summary>Counts scrapes in ever finer steps until the data fills the range.</summary>
    private static (double First, double Last, double? Interval) Extent(
        PrometheusClient client, MetricMapping mapping, double from, double to)
    {
        while (true)
        {
            double step = Math.Ceiling((to - from) / TimeGrid.StepsMax);
            var grid = TimeGrid.Within(from, to + step, step);
            // Before version 3, a window includes both its ends, and would count a scrape twice.
            string query = $"count_over_time({mapping.Nodes}[{(long)step * 1_000 - 1}ms])";
            List<RangeSeries> counts = [.. client.Ask(query, grid, mapping.Nodes, Patience).Series];
            double first = counts.Count == 0 ? to : Math.Max(from, counts.Min(s => s.Values[0].Time) - step);
            double last = counts.Count == 0 ? from : Math.Min(to, counts.Max(s => s.Values[^1].Time));
            if (last <= first)
            {
                throw new MonitoringException($"{client.Address}: the query `{mapping.Nodes}` has no series from {MomentText.Of(from)} to "
                    + $"{MomentText.Of(to)}. Check --from and --to, that Prometheus scrapes the nodes, and that the mapping "
                    + $"`{mapping.Name}` is the one for their software: --mapping takes {string.Join(", ", MappingFile.Names)} or a file."
                    + (client.HasHeaders ? " Check the tenant in --header too." : ""));
            }
            if (step <= 1 || last - first > (to - from) / 2)
                return (first, last, TimeGrid.ScrapeInterval(counts));
            (from, to) = (first, last);
        }
    }
}
