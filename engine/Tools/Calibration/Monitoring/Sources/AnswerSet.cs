using Aurigraph.Scenarios.Mappings;

namespace Aurigraph.Calibration.Monitoring.Sources;

/// <summary>The answers to the queries of a mapping, from a server or from an export.</summary>
/// <param name="Grid">The times at which to read them.</param>
/// <param name="ByQuery">The answers, by the query as the mapping has it. An export may lack some.</param>
/// <param name="Notes">Sentences on how they were read.</param>
internal sealed record AnswerSet(TimeGrid Grid, IReadOnlyDictionary<string, RangeAnswer> ByQuery, IReadOnlyList<string> Notes)
{
    /// <summary>Stands for the length of a step in a query.</summary>
    public const string StepMark = "$step";

    /// <summary>The query for the time of each node's last scrape. All values of the node at a step are from that scrape.</summary>
    public static string ScrapeTimes(MetricMapping mapping) => $"timestamp({mapping.Nodes})";

    /// <summary>The query for the number of each node's scrapes in a step.</summary>
    public static string ScrapeCounts(MetricMapping mapping) => $"count_over_time({mapping.Nodes}[{StepMark}])";

    /// <summary>The queries of the figures, each once.</summary>
    public static IEnumerable<string> FigureQueries(MetricMapping mapping) =>
        mapping.Queries.Values.SelectMany(q => new[] { q.Query, q.Count }).OfType<string>().Distinct();

    /// <summary>A query without the series of other jobs, which would fill the answer and the export.</summary>
    public static string OfNodes(string query, MetricMapping mapping) => $"({query}) and on (job, instance, node) {mapping.Nodes}";

    /// <summary>The series of a query; none if it has no answer.</summary>
    public IEnumerable<RangeSeries> Series(string query) => ByQuery.GetValueOrDefault(query)?.Series ?? [];
}
