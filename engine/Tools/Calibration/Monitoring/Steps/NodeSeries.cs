using Aurigraph.Calibration.Monitoring.Sources;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Mappings;

namespace Aurigraph.Calibration.Monitoring.Steps;

/// <summary>Turns answers into values and rates of each node. Results are indexed by node, then by time; NaN is unknown.</summary>
/// <remarks>A rate is the difference of a counter between two scrapes, divided by the time between them. So all rates of a node cover
/// the same time, and none is extrapolated as by <c>rate()</c>.</remarks>
internal sealed class NodeSeries
{
    /// <summary>Some programs compute their start from the clock at each scrape, so that it wavers by a second.</summary>
    private const double StartSlack = 2;

    private readonly NodeAnswers _answers;
    private readonly TimeGrid _grid;
    private readonly double[][] _scraped;

    /// <summary>Finds the nodes, their scrapes and their restarts.</summary>
    /// <exception cref="MonitoringException">The range has no nodes, or others than the scenario.</exception>
    public NodeSeries(AnswerSet answers, MetricMapping mapping, Deployment deployment)
    {
        _grid = answers.Grid;
        Match = new NodeMatch(answers, mapping, deployment);
        _answers = new NodeAnswers(answers, mapping, Match);
        _scraped = [.. _answers.Latest.Select(node => node.Select((target, k) => target?.Times[k] ?? double.NaN).ToArray())];
        IsWhole = Flags();
        double[][] counts = Joined(_answers.ScrapeCounts(), Math.Max);
        for (int node = 0; node < Count; node++)
            FindGaps(_scraped[node], counts[node], IsWhole[node]);
        Started = mapping.Queries.TryGetValue(MappedFigure.Started, out MappedQuery? started) ? Gauge(started) : Unknown();
        Restarts = Flags();
        Resets = Flags();
        FindRestarts(mapping.Queries[MappedFigure.Cpu]);
    }

    /// <summary>Which series belong to which node.</summary>
    public NodeMatch Match { get; }

    /// <summary>Sentences on how the series were matched to the nodes.</summary>
    public IEnumerable<string> Notes => Match.Notes.Concat(_answers.Notes);

    /// <summary>The number of nodes.</summary>
    public int Count => Match.Nodes.Count;

    /// <summary>Whether a node was scraped at both ends of a step, and for most of the time between them.</summary>
    public bool[][] IsWhole { get; }

    /// <summary>Whether a node has restarted since its last scrape before a step.</summary>
    public bool[][] Restarts { get; }

    /// <summary>Whether one of the counters read so far fell in a step.</summary>
    public bool[][] Resets { get; }

    /// <summary>When the process of a node started, in seconds since 1970.</summary>
    public double[][] Started { get; }

    /// <summary>When a node was last scraped; NaN if that is too long ago.</summary>
    public double ScrapedAt(int node, int time) => _scraped[node][time];

    /// <summary>Whether a query has a value in the range: for one node, or for any.</summary>
    public bool Has(string query, int? node = null) => _answers.Of(query, null).Any(s => node is null || s.Node == node);

    /// <summary>The sum of each node's series of a gauge, in seconds, bytes or as it is.</summary>
    public double[][] Gauge(MappedQuery query, Func<double, double, double>? withinStep = null)
    {
        double[][] sums = Joined(_answers.Of(query.Query, withinStep), (a, b) => a + b);
        for (int node = 0; node < Count; node++)
        {
            for (int k = 0; k < _grid.Count; k++)
                sums[node][k] *= double.IsNaN(_scraped[node][k]) ? double.NaN : query.Factor;
        }
        return sums;
    }

    /// <summary>How fast the counters of each node grew in each step, per second. Null for a node that never has one.</summary>
    /// <exception cref="MonitoringException">The values fall too often for a counter.</exception>
    public double[]?[] Rates(MappedQuery entry, string query, double factor)
    {
        double[]?[] rates = new double[Count][];
        bool[] isAnswered = new bool[_grid.Count];
        int falls = 0, rises = 0;
        foreach ((int node, double[] values) in _answers.Of(query, null))
        {
            double[] sums = rates[node] ??= [.. IsWhole[node].Select((whole, k) => whole && !Restarts[node][k] ? 0 : double.NaN)];
            // Programs make some counters only at their first event. But one that is missing later in the same process is lost data.
            bool isExpected = false;
            for (int k = 1; k < values.Length; k++)
            {
                isExpected = !Restarts[node][k] && (isExpected || !double.IsNaN(values[k - 1]));
                if (!isExpected && double.IsNaN(values[k]))
                    continue;
                isAnswered[k] = true;
                double growth = values[k] - values[k - 1];
                if (growth < 0 && !Restarts[node][k])
                {
                    Resets[node][k] = true;
                    falls++;
                }
                rises += growth > 0 ? 1 : 0;
                sums[k] += growth >= 0 ? growth * factor / (_scraped[node][k] - _scraped[node][k - 1]) : double.NaN;
            }
        }
        RefuseGauge(entry, query, falls, rises);
        foreach (double[] sums in rates.OfType<double[]>())
        {
            for (int k = 0; k < sums.Length; k++)
                sums[k] = isAnswered[k] ? sums[k] : double.NaN;
        }
        return rates;
    }

    private static void RefuseGauge(MappedQuery entry, string query, int falls, int rises)
    {
        if (falls >= 5 && falls > rises / 3)
        {
            throw new MonitoringException($"{entry.Place}: {entry.Key}: the query `{query}` fell {falls} times and rose {rises} times, so "
                + "it is no counter. Give one that only grows while its process runs.");
        }
    }

    private void FindGaps(double[] scraped, double[] counts, bool[] isWhole)
    {
        double usual = TimeGrid.Median(counts);
        double oldest = Math.Min(_grid.Step, 2.5 * _grid.Step / usual);
        for (int k = 0; k < scraped.Length; k++)
        {
            if (!(_grid[k] - scraped[k] <= oldest))
                scraped[k] = double.NaN;
            isWhole[k] = k > 0 && scraped[k] - scraped[k - 1] >= _grid.Step / 3 && counts[k] >= Math.Min(0.7 * usual, usual - 1);
        }
    }

    /// <summary>A move or the start time shows a restart even if the counters have passed their old values. Without these, CPU time must
    /// do.</summary>
    private void FindRestarts(MappedQuery cpu)
    {
        double[][] used = cpu.Unit == MappedQuery.Cores ? Unknown() : Gauge(cpu);
        int falls = 0, rises = 0;
        for (int node = 0; node < Count; node++)
        {
            double start = double.NaN, seconds = double.NaN;
            string? place = null;
            for (int k = 0; k < _grid.Count; k++)
            {
                string? here = _answers.Latest[node][k]?.Place ?? place;
                bool isNew = Math.Abs(Started[node][k] - start) > StartSlack || (place is not null && here != place);
                place = here;
                Restarts[node][k] = isNew || used[node][k] < seconds;
                falls += Restarts[node][k] && !isNew ? 1 : 0;
                rises += used[node][k] > seconds ? 1 : 0;
                start = double.IsNaN(Started[node][k]) ? start : Started[node][k];
                seconds = double.IsNaN(used[node][k]) && !isNew ? seconds : used[node][k];
            }
        }
        RefuseGauge(cpu, cpu.Query, falls, rises);
    }

    private double[][] Joined(IEnumerable<(int Node, double[] Values)> series, Func<double, double, double> join)
    {
        double[][] all = Unknown();
        foreach ((int node, double[] values) in series)
        {
            for (int k = 0; k < values.Length; k++)
            {
                if (!double.IsNaN(values[k]))
                    all[node][k] = double.IsNaN(all[node][k]) ? values[k] : join(all[node][k], values[k]);
            }
        }
        return all;
    }

    private double[][] Unknown() => [.. Match.Nodes.Select(_ => Enumerable.Repeat(double.NaN, _grid.Count).ToArray())];

    private bool[][] Flags() => [.. Match.Nodes.Select(_ => new bool[_grid.Count])];
}
