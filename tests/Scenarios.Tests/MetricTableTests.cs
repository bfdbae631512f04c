using System.Reflection;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Scenarios.Tests;

/// <summary>Compares the hand-written table of metrics with the records of a result.</summary>
public sealed class MetricTableTests
{
    // Excluded: inputs, values that only show whether a run had settled, the comparison of a live run with its projection, and the clocks
    // of its hosts. The metrics of kinds have no fixed names.
    private static readonly string[] NotMeasured =
        ["seed", "slowdown", "applicationVersion", "operations.clients", "steadiness", "projectedBottleneck", "projectionBasis", "delays",
            "modelIntervals", "cluster", "kinds", "queries.firstHalfMaxMs"];

    // Series are written to separate files.
    private static readonly Type[] Series = [typeof(TimelineRow), typeof(PercentilePoint), typeof(ElectionRow), typeof(LeaderSpan),
        typeof(FaultSpan), typeof(MemoryShortage), typeof(FullDisk), typeof(Warning), typeof(ThresholdOutcome), typeof(ProjectedFigure),
        typeof(StandstillSpan), typeof(RunEvent), typeof(ResourceSeries), typeof(string), typeof(SnapshotTransfer),
        typeof(LostGateway), typeof(SpeedRow), typeof(Aurigraph.Units.NodeId)];

    [Fact]
    public void Metrics_are_exactly_the_numbers_of_a_result()
    {
        // The election rate may be named without choosing one of its figures.
        string[] table = [.. MetricTable.All.Where(m => m.Path != "consensus.electionsPerHour").Select(m => $"{m.Scope} {m.Path}")
            .Order(StringComparer.Ordinal)];
        // Only finality and queries have a number for what is unfinished; elsewhere it marks a percentile as a lower bound.
        string[] records = [.. Numbers(typeof(RunResult), MetricScope.Run, "")
            .Where(n => !n.EndsWith(".unfinished", StringComparison.Ordinal) && !n.EndsWith(".waitedMs", StringComparison.Ordinal))
            .Append("Run finality.notFinal").Append("Run finality.waitedMax")
            .Append("Run throughput.firstAttemptTps").Append("Run throughput.retries")
            .Append("Run queries.unanswered").Append("Run queries.answeredShare").Order(StringComparer.Ordinal)];
        Assert.Equal(records, table);
    }

    [Fact]
    public void Units_match_metric_names()
    {
        foreach (Metric metric in MetricTable.All)
        {
            string last = metric.Path[(metric.Path.LastIndexOf('.') + 1)..];
            Assert.True(!last.EndsWith("Ms", StringComparison.Ordinal) || metric.Unit == MetricUnit.Milliseconds, metric.Path);
            Assert.True(!last.EndsWith("Tps", StringComparison.Ordinal) || metric.Unit == MetricUnit.Rate, metric.Path);
            Assert.True(last is not ("egressBytes" or "ingressBytes" or "memoryPeak" or "memoryLimit") ||
                metric.Unit == MetricUnit.Bytes, metric.Path);
            Assert.True(!last.Contains("tilisation", StringComparison.Ordinal) || metric.Unit == MetricUnit.Ratio, metric.Path);
        }
    }

    private static IEnumerable<string> Numbers(Type type, MetricScope scope, string path)
    {
        foreach (PropertyInfo property in type.GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(p => p.CanWrite))
        {
            string name = char.ToLowerInvariant(property.Name[0]) + property.Name[1..];
            string full = path.Length == 0 ? name : $"{path}.{name}";
            Type inner = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;
            if (NotMeasured.Contains(full) || inner == typeof(bool) || inner == typeof(string) || inner == typeof(Aurigraph.Units.NodeId))
                continue;
            if (inner.IsPrimitive)
            {
                yield return $"{scope} {full}";
                continue;
            }
            Type? item = inner.IsGenericType && inner.GetGenericTypeDefinition() == typeof(IReadOnlyList<>)
                ? inner.GetGenericArguments()[0] : null;
            // The outcomes of all kinds are added up.
            if ((item is null && !inner.IsGenericType) || item == typeof(KindOutcomes))
            {
                foreach (string number in Numbers(item ?? inner, scope, full))
                    yield return number;
            }
            else if (item is not null && !Series.Contains(item))
            {
                foreach (string number in Numbers(item, item == typeof(NodeFigures) ? MetricScope.Node : item == typeof(HostFigures)
                    ? MetricScope.Host : MetricScope.Container, ""))
                    yield return number;
            }
        }
    }
}
