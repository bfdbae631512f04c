using System.Text.RegularExpressions;
using Aurigraph.Calibration.Monitoring.Sources;
using Aurigraph.Scenarios.Mappings;

namespace Aurigraph.Calibration.Monitoring.Steps;

/// <summary>Finds the series of each node in an answer. At each time, a node has the values of the one target that was scraped last. So
/// copies count once, a replica fills the gaps of another, and a node goes on at its new address.</summary>
internal sealed partial class NodeAnswers
{
    private readonly AnswerSet _answers;
    private readonly MetricMapping _mapping;
    private readonly NodeMatch _match;
    private readonly ILookup<(string Job, string Instance, string Node), ScrapeTarget> _byAddress;
    private readonly string[] _selecting;

    /// <summary>Chooses the target of each node at each time.</summary>
    public NodeAnswers(AnswerSet answers, MetricMapping mapping, NodeMatch match)
    {
        (_answers, _mapping, _match) = (answers, mapping, match);
        _byAddress = match.Targets.ToLookup(t => t.Address);
        _selecting = [.. new NodeSelector(mapping.Nodes).Labels.Except(TargetLabels.Address, StringComparer.Ordinal)];
        Latest = [.. match.Targets.GroupBy(match.IndexOf).OrderBy(node => node.Key).Select(node => Enumerable.Range(0, answers.Grid.Count)
            .Select(k => node.Where(t => !double.IsNaN(t.Times[k])).MaxBy(t => t.Times[k])).ToArray())];
    }

    /// <summary>The target that was scraped last, by node and time; null for none.</summary>
    public ScrapeTarget?[][] Latest { get; }

    /// <summary>Sentences on queries that join series before the labels of <c>nodes</c> can select among them.</summary>
    public IEnumerable<string> Notes => AnswerSet.FigureQueries(_mapping).Where(query => Grouping().IsMatch(query)).SelectMany(query =>
        _selecting.Where(label => !query.Contains(label, StringComparison.Ordinal) && _answers.Series(query).Any()
                && _answers.Series(query).All(s => s.Label(label).Length == 0))
            .Select(label => $"The query `{query}` drops the label `{label}`, by which `nodes` selects. Keep that label in it, or it "
                + "includes other series with the same address."));

    /// <summary>The series of a query that have a value in the range, with their nodes.</summary>
    /// <param name="query">The query as the mapping has it.</param>
    /// <param name="withinStep">See <see cref="TimeGrid.Values"/>.</param>
    /// <exception cref="MonitoringException">The query adds up several targets.</exception>
    public IEnumerable<(int Node, double[] Values)> Of(string query, Func<double, double, double>? withinStep)
    {
        Dictionary<(int Node, string Name), double[]> joined = [];
        foreach ((RangeSeries series, ScrapeTarget target, string name) in Owned(query))
        {
            int node = _match.IndexOf(target);
            double[] values = _answers.Grid.Values(series, withinStep);
            if (!joined.TryGetValue((node, name), out double[]? row))
                joined[(node, name)] = row = [.. values.Select(_ => double.NaN)];
            for (int k = 0; k < row.Length; k++)
                row[k] = Latest[node][k] == target && !double.IsNaN(values[k]) ? values[k] : row[k];
        }
        return joined.Where(s => s.Value.Any(double.IsFinite)).Select(s => (s.Key.Node, s.Value));
    }

    /// <summary>For each target of each node, the number of its scrapes in each step.</summary>
    public IEnumerable<(int Node, double[] Values)> ScrapeCounts() => Owned(AnswerSet.ScrapeCounts(_mapping))
        .Select(owned => (_match.IndexOf(owned.Target), _answers.Grid.Values(owned.Series, (a, b) => a + b)));

    [GeneratedRegex(@"\b(?:by|without)\s*\(", RegexOptions.IgnoreCase, Timeout.Infinite)]
    private static partial Regex Grouping();

    /// <summary>Such a query gives the value of one copy, and not the sum of all.</summary>
    [GeneratedRegex(@"^(?:max|min|avg)\b", RegexOptions.IgnoreCase, Timeout.Infinite)]
    private static partial Regex OneOfMany();

    /// <summary>Each series with its target, and with a name that the same series of the node's other targets has too.</summary>
    private IEnumerable<(RangeSeries Series, ScrapeTarget Target, string Name)> Owned(string query)
    {
        List<RangeSeries> all = [.. _answers.Series(query).Where(s => _byAddress.Contains(s.Target))];
        // A label in which no series agrees with its target is that of another exporter, whose series the query relabels.
        string[] labels = [.. _match.Targets[0].Labels.Where(label => all.Exists(s => s.Label(label) is { Length: > 0 } value
            && (_selecting.Contains(label, StringComparer.Ordinal) || _byAddress[s.Target].Any(t => t.Label(label) == value))))];
        foreach (RangeSeries series in all)
        {
            List<ScrapeTarget> owners = [.. _byAddress[series.Target].Where(t => labels.All(l => t.Label(l) == series.Label(l)))];
            if (owners.Skip(1).FirstOrDefault(t => t.Overlaps(owners[0])) is { } other
                && !(other.IsCopyOf(owners[0]) && OneOfMany().IsMatch(query)))
            {
                throw new MonitoringException($"The query `{NodeMatch.Some([query])}` joins series of {NodeMatch.Some([other.Name])} that "
                    + $"differ in {NodeMatch.Some(other.Differences(owners[0]).Select(label => $"`{label}`"))}. Keep that label in it.");
            }
            string name = string.Join('\0', series.Metric.Keys.Except(labels.Concat(TargetLabels.Address), StringComparer.Ordinal)
                .Order(StringComparer.Ordinal).Select(label => $"{label}={series.Label(label)}"));
            foreach (ScrapeTarget owner in owners)
                yield return (series, owner, name);
        }
    }
}
