using Aurigraph.Experiment;
using Aurigraph.Rollout.Text;
using static System.FormattableString;

namespace Aurigraph.Rollout.Monitoring;

/// <summary>The alert rules of Prometheus. A threshold of the scenario replaces the default limit of its figure. The defaults for
/// finality, CPU, memory and elections are the plan's (see the catalog's claims); the share of rejections, the limits for disks and
/// all waiting times are guesses.</summary>
internal static class AlertRules
{
    /// <summary>Name of the file, which lies beside the configuration of Prometheus.</summary>
    public const string Name = "alerts.yml";

    /// <summary>A disk with less free space is almost full.</summary>
    public const int DiskFreePercentMin = 10;

    /// <summary>Path within the rollout.</summary>
    public const string Path = "prometheus/" + Name;

    private const string CpuShare = "container:aurigraph_cpu:ratio";
    private const string MemoryShare = "container:aurigraph_memory:ratio";
    private const string FreeShare = $"min by (container) ({MetricNames.DiskFree} / {MetricNames.DiskSize})";
    private const string Elections = $"round(max(increase({MetricNames.Elections}[1h])))";
    private const string Committed = $"sum(rate({MetricNames.Committed}[1m]))";
    private const string Admitted = $"sum(rate({MetricNames.Admitted}[1m]))";
    private const string Rejected = $"sum(rate({MetricNames.Rejected}[1m]))";

    private const string Clocks = "Nodes measure finality wrongly for the transactions of a driver on another machine.";

    private enum Figure { Finality, Throughput, Cpu, Memory, Elections }

    /// <summary>The content of the file.</summary>
    public static string Text(ExperimentDefinition experiment)
    {
        List<Rule> rules = [];
        List<string> comments = [];
        Shares(rules, experiment.Deployment, CpuShare, $"rate({MetricNames.ProcessCpu}", "[1m])", c => c.Cores);
        Shares(rules, experiment.Deployment, MemoryShare, MetricNames.ContainerMemory, "", c => c.Memory.Bytes);
        Alert(rules, "NoLeader", $"(max({MetricNames.IsLeader}) or vector(0)) < 1", "30s", "critical", "No node is known to lead.");
        Alert(rules, "NodeDown", "up{node!=\"\"} == 0", "1m", "critical", "{{ $labels.node }} does not answer.");
        Alert(rules, "GatewayDown", $"up{{job=\"{PrometheusConfiguration.GatewayJob}\"}} == 0", "1m", "critical",
            "The gateway {{ $labels.gateway }} does not answer.");
        Alert(rules, "ThroughputBehind", $"{Committed} < 0.9 * {Admitted}", "2m", "critical",
            "Less than 90 % of the admitted transactions are committed.");
        Alert(rules, "Rejections", $"{Rejected} > 0.01 * ({Rejected} + {Admitted})", "2m", "warning",
            "More than 1 % of the transactions are rejected.");
        Alert(rules, "MemoryHigh", $"{MemoryShare} >= 0.9", "2m", "warning", "{{ $labels.container }} uses 90 % of its memory or more.");
        Disks(rules);
        History(rules);
        HashSet<Figure> stated = Thresholds(rules, comments, experiment.Thresholds);
        if (!stated.Contains(Figure.Finality))
            Alert(rules, "FinalitySlow", $"{Quantile("0.95")} > 0.3", "2m", "warning", $"Finality p95 is above 300 ms. {Clocks}");
        if (!stated.Contains(Figure.Cpu))
            Alert(rules, "CpuHigh", $"{CpuShare} >= 0.85", "5m", "warning", "{{ $labels.container }} uses 85 % of its cores or more.");
        if (!stated.Contains(Figure.Elections))
            Alert(rules, "FrequentElections", $"{Elections} >= 2", "0s", "warning", "Two or more leaders were elected within an hour.");
        return YamlText.ForPrometheus(new Document([new RuleGroup("aurigraph", rules)]), comments);
    }

    /// <summary>Logs and archives grow fast until their retention begins to delete, so the trend counts only on a half-full disk.</summary>
    private static void Disks(List<Rule> rules)
    {
        const string FreeIn12Hours = $"min by (container) (predict_linear({MetricNames.DiskFree}[1h], 12 * 3600))";
        Alert(rules, "DiskFilling", $"{FreeIn12Hours} < 0 and {FreeShare} < 0.5", "5m", "warning",
            "At the rate of the last hour, the disk of {{ $labels.container }} is full within 12 hours.");
        Alert(rules, "DiskAlmostFull", FormattableString.Invariant($"{FreeShare} < {DiskFreePercentMin / 100.0}"), "2m", "critical",
            "Less than 10 % of the disk of {{ $labels.container }} is free. Its nodes stop when it is full.");
    }

    /// <summary>Validators keep a few entries for a moment whenever a confirmation is late, so the first alert waits.</summary>
    private static void History(List<Rule> rules)
    {
        const string Keeps = $"{MetricNames.Unarchived} > 0";
        Alert(rules, "ArchivesBehind", Keeps, "5m", "warning", "{{ $labels.node }} keeps old entries, because no archive has them.");
        Alert(rules, "HistoryAtRisk", $"{MetricNames.UnarchivedBytes} > {MetricNames.UnarchivedRoom} and {Keeps}", "30s", "critical",
            "{{ $labels.node }} has used half of its room for entries that no archive has. Start an archive, or enlarge the disk.");
        Alert(rules, "HistoryDropped", $"increase({MetricNames.UnarchivedDropped}[1h]) > 0", "0s", "critical",
            "{{ $labels.node }} has dropped entries that no archive had confirmed, because its disk is down to its reserve.");
    }

    /// <summary>Records the share of its limit that each container uses. Nodes do not report limits, so each limit has a rule.</summary>
    private static void Shares(
        List<Rule> rules, Deployment deployment, string name, string before, string after, Func<Container, double> limitOf)
    {
        foreach (IGrouping<double, Container> alike in deployment.Containers.GroupBy(limitOf))
        {
            string selector = $"{{container=~\"{string.Join('|', alike.Select(c => c.Id))}\"}}";
            string query = Invariant($"max by (role, container) ({before}{selector}{after}) / {alike.Key}");
            rules.Add(new Rule(Record: name, Alert: null, query, For: null, new Pairs { ["limit"] = Invariant($"{alike.Key}") }, []));
        }
    }

    /// <summary>Adds an alert for each threshold that metrics can decide, and a comment for each other one.</summary>
    /// <returns>The figures that now have an upper limit.</returns>
    private static HashSet<Figure> Thresholds(List<Rule> rules, List<string> comments, IEnumerable<Threshold> thresholds)
    {
        HashSet<Figure> stated = [];
        foreach (Threshold threshold in thresholds.DistinctBy(t => QuotedText.OneLine(t.Expression)))
        {
            string written = QuotedText.OneLine(threshold.Expression);
            // A measured rate or time never equals a limit exactly.
            string? missed = threshold.Comparison switch { "<" => ">=", "<=" => ">", ">" => "<=", ">=" => "<", _ => null };
            if (missed is null || MetricTable.Find(threshold.Metric) is not { } metric || QueryOf(metric) is not var (figure, query))
            {
                comments.Add($"The metrics of nodes cannot decide this threshold: {written}");
                continue;
            }
            if (missed[0] == '>')
                stated.Add(figure);
            double limit = figure == Figure.Finality ? threshold.Limit / 1_000 : threshold.Limit;
            // A network without load has not missed its throughput.
            string rule = Invariant($"{query} {missed} {limit}") + (figure == Figure.Throughput ? $" and {Admitted} > 0" : "");
            Alert(rules, $"{figure}Threshold", rule, "2m", "warning",
                $"The threshold {written} does not hold." + (figure == Figure.Finality ? $" {Clocks}" : ""), written);
        }
        return stated;
    }

    private static (Figure Figure, string Query)? QueryOf(MetricReference reference)
    {
        string over = reference.Aggregate switch
        {
            MetricAggregate.Min => "min",
            MetricAggregate.Mean => "avg",
            MetricAggregate.Max => "max",
            _ => "sum",
        };
        string role = reference.Role is { } only ? $"{{role=\"{RoleName.Of(only)}\"}}" : "";
        return (reference.Metric.Scope, reference.Metric.Path) switch
        {
            (MetricScope.Run, "finality.p50" or "finality.p90" or "finality.p95" or "finality.p99" or "finality.p999") =>
                (Figure.Finality, Quantile("0." + reference.Metric.Name[1..])),
            (MetricScope.Run, "finality.mean") =>
                (Figure.Finality, $"sum(rate({MetricNames.Finality}_sum[1m])) / sum(rate({MetricNames.Finality}_count[1m]))"),
            (MetricScope.Run, "throughput.committedTps") => (Figure.Throughput, Committed),
            (MetricScope.Run, "throughput.admittedTps") => (Figure.Throughput, Admitted),
            (MetricScope.Run, "consensus.electionsPerHour" or "consensus.electionsPerHour.estimate") => (Figure.Elections, Elections),
            (MetricScope.Container, "cpuUtilisation") => (Figure.Cpu, $"{over}({CpuShare}{role})"),
            (MetricScope.Container, "memoryPeak") => (Figure.Memory, $"{over}(max by (container) ({MetricNames.ContainerMemory}{role}))"),
            _ => null,
        };
    }

    private static string Quantile(string quantile) =>
        $"histogram_quantile({quantile}, sum by (le) (rate({MetricNames.Finality}_bucket[1m])))";

    private static void Alert(
        List<Rule> rules, string name, string rule, string lasting, string severity, string summary, string? threshold = null)
    {
        Pairs labels = new() { ["severity"] = severity };
        if (threshold is not null)
            labels.Add("threshold", threshold);
        rules.Add(new Rule(Record: null, Alert: name, rule, lasting, labels, new Pairs { ["summary"] = summary }));
    }

    private sealed record Document(IReadOnlyList<RuleGroup> Groups);

    private sealed record RuleGroup(string Name, IReadOnlyList<Rule> Rules);

    private sealed record Rule(string? Record, string? Alert, string Expr, string? For, Pairs Labels, Pairs Annotations);
}
