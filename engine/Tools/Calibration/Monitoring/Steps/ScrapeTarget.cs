using Aurigraph.Calibration.Monitoring.Sources;
using Aurigraph.Scenarios.Mappings;

namespace Aurigraph.Calibration.Monitoring.Steps;

/// <summary>One address of a node as one Prometheus scrapes it. A node has several if it moves, or is scraped more than once.</summary>
internal sealed class ScrapeTarget
{
    /// <summary>When a node moves, its old and its new address may both be scraped in so many steps.</summary>
    private const int HandoverSteps = 2;

    private readonly RangeSeries _series;

    private ScrapeTarget(RangeSeries series, IReadOnlyList<string> labels, double[] times)
    {
        (_series, Labels, Times) = (series, labels, times);
        First = Array.FindIndex(times, double.IsFinite);
        Last = Enumerable.Range(1, times.Length - 1).LastOrDefault(IsScrapedIn, First);
    }

    /// <summary>The names of the labels that tell targets apart; the same for all targets.</summary>
    public IReadOnlyList<string> Labels { get; }

    /// <summary>When it was last scraped, at each time of the grid; NaN if that is unknown.</summary>
    public double[] Times { get; }

    /// <summary>The index of the first time that has a scrape.</summary>
    public int First { get; }

    /// <summary>The index of the last time that has a new scrape.</summary>
    public int Last { get; }

    /// <summary>See <see cref="RangeSeries.Target"/>.</summary>
    public (string Job, string Instance, string Node) Address => _series.Target;

    /// <summary>Its address, for messages.</summary>
    public string Name => Joined(Address.Job, Address.Instance, Address.Node);

    /// <summary>The name of its pod; empty if it has none.</summary>
    public string Pod => TargetLabels.Pods.Select(Label).FirstOrDefault(pod => pod.Length > 0, "");

    /// <summary>Where it runs. Two targets in different places are different processes.</summary>
    public string Place => Joined(Pod, Address.Instance, Address.Node);

    /// <summary>The targets of <c>nodes</c> that were scraped in the range.</summary>
    public static List<ScrapeTarget> AllOf(AnswerSet answers, MetricMapping mapping)
    {
        TimeGrid grid = answers.Grid;
        // Prometheus repeats the last sample of a series for five minutes, also into a range that starts after it.
        List<RangeSeries> series =
            [.. answers.Series(AnswerSet.ScrapeTimes(mapping)).Where(s => grid.Values(s).Any(time => time > grid.Start))];
        // A label that the CPU time lacks belongs to the metric, and not to its target.
        HashSet<string> ofCpu = [.. answers.Series(mapping.Queries[MappedFigure.Cpu].Query).SelectMany(s => s.Metric.Keys)];
        string[] labels = [.. series.SelectMany(s => s.Metric.Keys)
            .Where(label => label != "__name__" && (ofCpu.Contains(label) || TargetLabels.IsUsual(label) || label == mapping.NodeLabel))
            .Union(new NodeSelector(mapping.Nodes).Labels, StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        return [.. series.GroupBy(s => string.Join('\0', labels.Select(s.Label)), StringComparer.Ordinal)
            .OrderBy(same => same.Key, StringComparer.Ordinal)
            .Select(same => new ScrapeTarget(same.First(), labels,
                same.Select(s => grid.Values(s)).Aggregate((a, b) => [.. a.Zip(b, double.MaxNumber)])))];
    }

    /// <summary>The value of a label; empty if there is none.</summary>
    public string Label(string name) => _series.Label(name);

    /// <summary>Whether both were scraped side by side, for longer than a move takes.</summary>
    public bool Overlaps(ScrapeTarget other) => Enumerable.Range(1, Times.Length - 1).Count(k => IsScrapedIn(k) && other.IsScrapedIn(k))
        > Math.Min(HandoverSteps, (Times.Length - 1) / 2);

    /// <summary>The labels in which they differ.</summary>
    public IEnumerable<string> Differences(ScrapeTarget other) => Labels.Where(label => Label(label) != other.Label(label));

    /// <summary>Whether both are one process, seen by two replicas of Prometheus or through two services.</summary>
    public bool IsCopyOf(ScrapeTarget other)
    {
        List<string> differences = [.. Differences(other).Where(label => !TargetLabels.IsReplica(label))];
        // A job is often named after its service.
        return differences.RemoveAll(label => TargetLabels.Services.Contains(label, StringComparer.Ordinal)) > 0
            ? differences is [] or ["job"] : differences.Count == 0;
    }

    private static string Joined(params string[] labels) => string.Join('/', labels.Where(label => label.Length > 0));

    private bool IsScrapedIn(int step) => Times[step] > Times[step - 1];
}
