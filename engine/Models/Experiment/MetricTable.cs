using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>All metrics, and how their names are read. Thresholds, service levels, plans, comparisons, accuracy ledgers and reports use
/// this table.</summary>
public static class MetricTable
{
    /// <summary>Followed by a reason, the number of transactions that were rejected for it.</summary>
    public const string RejectionPrefix = "throughput.rejections.";

    /// <summary>The start of the metrics of what the nodes spend on each transaction.</summary>
    public const string CpuPrefix = "cpu.";

    /// <summary>Messages shorten longer names.</summary>
    private const int ShownMax = 60;

    private static readonly string[] Aggregates = ["min", "mean", "max", "sum"];

    /// <summary>All metrics, in the order of the summary. In addition, <c>throughput.rejections.REASON</c> is a count for every
    /// reason.</summary>
    public static IReadOnlyList<Metric> All { get; } = Make();

    /// <summary>The figures of each scenario of a capacity study that comparisons can refer to, by their path in capacity.json.</summary>
    public static IReadOnlyList<Metric> OfStudy { get; } = MakeOfStudy();

    /// <summary>Finds the metric that a threshold names.</summary>
    /// <param name="text">A path in summary.json (<c>finality.p95</c>), its end if that is unique (<c>committedTps</c>), or an
    /// aggregate over nodes, containers or hosts (<c>node.memoryPeak.max</c>). An aggregate over nodes or containers can select a role
    /// (<c>container[validator].cpuUtilisation.mean</c>).</param>
    /// <returns>The metric; null if there is none, or if several end like this. <see cref="Fault"/> then says what is
    /// wrong.</returns>
    public static MetricReference? Find(string text)
    {
        if (FindAggregate(text) is { } aggregate)
            return aggregate;
        Metric? found = All.FirstOrDefault(m => m.Scope == MetricScope.Run && m.Path == text) ?? Rejections(text) ?? KindMetrics.Find(text);
        if (found is null && EndingWith(text) is [{ } only])
            found = only;
        return found is null ? null : new MetricReference(found, null, null);
    }

    /// <summary>Finds a figure of a capacity study.</summary>
    /// <param name="text">A path in <see cref="OfStudy"/>, its end if that is unique, or <c>knee</c> for the middle of the knee's
    /// interval.</param>
    /// <returns>The metric; null if there is none, or if several end like this.</returns>
    public static Metric? FindOfStudy(string text)
    {
        string path = text switch { "knee" => "kneeTps.mid", "knee.low" => "kneeTps.low", "knee.high" => "kneeTps.high", _ => text };
        return OfStudy.FirstOrDefault(m => m.Path == path)
            ?? (OfStudy.Where(m => m.Path.EndsWith("." + path, StringComparison.Ordinal)).ToList() is [var only] ? only : null);
    }

    /// <summary>The unit of a metric of a run or of a capacity study; a plain number if there is none with this name.</summary>
    public static MetricUnit UnitOf(string text) =>
        Find(text)?.Metric.Unit ?? OfStudy.FirstOrDefault(m => m.Path == text)?.Unit ?? MetricUnit.Count;

    /// <summary>Says what is wrong with a name that <see cref="Find"/> does not know, without a full stop.</summary>
    public static string Fault(string text)
    {
        if (text.StartsWith(KindMetrics.Prefix, StringComparison.Ordinal) || text.StartsWith("mix.", StringComparison.Ordinal))
            return "the metrics of a kind are `kinds.NAME.committedTps` and its finality, such as `kinds.NAME.finality.p95`";
        IReadOnlyList<Metric> several = EndingWith(text);
        if (several.Count > 1)
            return $"`{text}` matches several metrics: {NearestName.List(several.Select(m => m.Path))}; write one of them";
        Metric? perItem = All.FirstOrDefault(m => m.Scope != MetricScope.Run
            && (text.EndsWith("." + m.Path, StringComparison.Ordinal) || text == m.Path));
        if (perItem is not null)
        {
            string scope = text.StartsWith("container", StringComparison.Ordinal)
                ? "container" : text.StartsWith("host", StringComparison.Ordinal) ? "host" : NameOf(perItem.Scope);
            return $"`{text}` is measured for each {scope}; write an aggregate such as `{scope}.{perItem.Path}.max` or " +
                $"`{scope}{(scope == "host" ? "" : "[validator]")}.{perItem.Path}.mean`";
        }
        string near = NearestName.Hint(text, Names);
        return $"`{(text.Length <= ShownMax ? text : text[..(ShownMax - 3)] + "...")}` is not a metric" +
            $"{(near.Length > 0 ? $"{near} Metrics" : "; metrics")} are the numbers of summary.json by path (`throughput.committedTps`) " +
            "or last name (`committedTps`), and `min`, `mean`, `max`, `sum` over `node` or `container`";
    }

    /// <summary>All names of metrics except aggregates of single roles, for suggestions.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. MakeNames()];

    private static IReadOnlyList<Metric> EndingWith(string text) =>
        [.. All.Where(m => m.Scope == MetricScope.Run && m.Path.EndsWith("." + text, StringComparison.Ordinal))];

    /// <summary>The rejections for one reason; null if the text names something else.</summary>
    private static Metric? Rejections(string text)
    {
        string path = text.StartsWith("rejections.", StringComparison.Ordinal) ? "throughput." + text : text;
        return path.StartsWith(RejectionPrefix, StringComparison.Ordinal) && path.Length > RejectionPrefix.Length
            && path.Skip(RejectionPrefix.Length).All(c => char.IsAsciiLetterOrDigit(c) || c == '-')
            ? new Metric(path, MetricUnit.Count, MetricScope.Run) : null;
    }

    private static MetricReference? FindAggregate(string text)
    {
        int first = text.IndexOf('.', StringComparison.Ordinal);
        int last = text.LastIndexOf('.');
        if (first < 0 || first == last)
            return null;
        int aggregate = Array.IndexOf(Aggregates, text[(last + 1)..]);
        string scope = text[..first];
        NodeRole? role = null;
        int bracket = scope.IndexOf('[', StringComparison.Ordinal);
        if (bracket > 0)
        {
            role = scope[bracket..] switch
            {
                "[validator]" => NodeRole.Validator,
                "[business]" => NodeRole.Business,
                "[slim]" => NodeRole.Slim,
                _ => null,
            };
            if (role is null)
                return null;
            scope = scope[..bracket];
        }
        if (aggregate < 0 || scope is not ("node" or "container" or "host") || (scope == "host" && role is not null))
            return null;
        string path = text[(first + 1)..last];
        MetricScope wanted = scope switch { "node" => MetricScope.Node, "container" => MetricScope.Container, _ => MetricScope.Host };
        return All.FirstOrDefault(m => m.Scope == wanted && m.Path == path) is { } metric
            ? new MetricReference(metric, (MetricAggregate)aggregate, role) : null;
    }

    private static List<Metric> Make()
    {
        List<Metric> all = [];
        Add(all, MetricScope.Run, "environment", MetricUnit.Count, "cores");
        Add(all, MetricScope.Run, "wall", MetricUnit.Count, "seconds", "events", "eventsPerSecond", "virtualSeconds", "committedBatches");
        Add(all, MetricScope.Run, "throughput", MetricUnit.Rate, "offeredTps", "firstAttemptTps", "admittedTps", "committedTps",
            "goodputTps");
        Add(all, MetricScope.Run, "throughput", MetricUnit.Count, "submitted", "retries", "admitted", "final", "committed", "rejected",
            "abandoned", "committedUnacknowledged", "inFlight", "lost");
        Add(all, MetricScope.Run, "outcomes", MetricUnit.Count, "applied", "declined", "invalid");
        Distribution(all, "finality");
        Add(all, MetricScope.Run, "finality", MetricUnit.Count, "notFinal");
        Add(all, MetricScope.Run, "finality", MetricUnit.Milliseconds, "waitedMax");
        Distribution(all, "finalityCorrected");
        Distribution(all, "intervals.submitToCommit");
        Distribution(all, "intervals.submitToApplied");
        Distribution(all, "intervals.proposeToCommit");
        foreach (string phase in new[] { "admission", "batching", "dissemination", "ordering", "apply" })
            Add(all, MetricScope.Run, $"phases.{phase}", MetricUnit.Milliseconds, "mean", "p95");
        Add(all, MetricScope.Run, "batches", MetricUnit.Count, "count", "meanTransactions");
        Add(all, MetricScope.Run, "batches.closedBy", MetricUnit.Count, "transactions", "bytes", "delay", "waiting");
        Add(all, MetricScope.Run, "consensus", MetricUnit.Count, "elections", "electionsPerHour");
        Add(all, MetricScope.Run, "consensus.electionsPerHour", MetricUnit.Count, "estimate", "low", "high");
        Add(all, MetricScope.Run, "consensus", MetricUnit.Count, "leaderChanges", "finalTerm", "voters", "committedEntries");
        Add(all, MetricScope.Run, "consensus", MetricUnit.Milliseconds, "leaderlessMs", "standstillMs", "longestStandstillMs");
        Add(all, MetricScope.Run, "consensus.commitToQuorumMs", MetricUnit.Milliseconds, "p50", "p95");
        Nodes(all);
        Containers(all);
        Hosts(all);
        Add(all, MetricScope.Run, "cpu", MetricUnit.Milliseconds, "perTransactionMs", "collectionPerTransactionMs");
        Add(all, MetricScope.Run, "cpu", MetricUnit.Bytes, "allocatedPerTransaction");
        Add(all, MetricScope.Run, "lostHistory", MetricUnit.Count, "entries", "first", "last");
        Add(all, MetricScope.Run, "machineSpeed", MetricUnit.Ratio, "relative", "slowest", "fastest", "stolenShare");
        Add(all, MetricScope.Run, "storage", MetricUnit.Ratio, "cacheHitRatio");
        Add(all, MetricScope.Run, "storage", MetricUnit.Count, "writeAmplification", "readsPerTransaction");
        Add(all, MetricScope.Run, "storage", MetricUnit.Milliseconds, "stallMs");
        Add(all, MetricScope.Run, "storage", MetricUnit.BytesPerSecond, "writtenBytesPerSecond");
        Add(all, MetricScope.Run, "traffic", MetricUnit.BytesPerSecond, "betweenZones", "betweenRegions");
        Add(all, MetricScope.Run, "storage", MetricUnit.Bytes, "stateBytes", "archiveBytes");
        Add(all, MetricScope.Run, "health", MetricUnit.Ratio, "passRate");
        Add(all, MetricScope.Run, "health", MetricUnit.Count, "restarts");
        Add(all, MetricScope.Run, "health", MetricUnit.Milliseconds, "startupMs");
        Add(all, MetricScope.Run, "bottleneck", MetricUnit.Ratio, "utilisation");
        Add(all, MetricScope.Run, "operations", MetricUnit.Count, "invoked", "completed", "failed", "unknown",
            "readsByLeaders", "readsByFollowers");
        Queries(all);
        return all;
    }

    private static List<Metric> MakeOfStudy()
    {
        List<Metric> all = [];
        Add(all, MetricScope.Study, "kneeTps", MetricUnit.Rate, "mid", "low", "high");
        Add(all, MetricScope.Study, "finality.at70", MetricUnit.Milliseconds, "p50", "p95", "p99");
        Add(all, MetricScope.Study, "finality.at100", MetricUnit.Milliseconds, "p50", "p95", "p99");
        Add(all, MetricScope.Study, "memoryPeak", MetricUnit.Bytes, "validator", "business", "slim");
        Add(all, MetricScope.Study, "", MetricUnit.Milliseconds, "containerLossGapMs");
        Add(all, MetricScope.Study, "", MetricUnit.Rate, "highestSustainedTps", "plannedTps");
        Add(all, MetricScope.Study, "seedSpread", MetricUnit.Rate, "low", "high");
        Add(all, MetricScope.Study, "bottleneck", MetricUnit.Ratio, "utilisation");
        return all;
    }

    private static void Queries(List<Metric> all)
    {
        Add(all, MetricScope.Run, "queries", MetricUnit.Rate, "offeredPerSecond", "answeredPerSecond");
        Add(all, MetricScope.Run, "queries", MetricUnit.Ratio, "answeredShare");
        Add(all, MetricScope.Run, "queries", MetricUnit.Count, "refused", "unanswered");
        Distribution(all, "queries.latency");
        Distribution(all, "queries.staleness");
    }

    private static void Nodes(List<Metric> all)
    {
        Add(all, MetricScope.Node, "", MetricUnit.Ratio, "cpuUtilisation");
        Add(all, MetricScope.Node, "", MetricUnit.Bytes, "memoryPeak");
        Memory(all, MetricScope.Node);
        Add(all, MetricScope.Node, "", MetricUnit.Bytes, "egressBytes", "ingressBytes");
        Add(all, MetricScope.Node, "", MetricUnit.Count, "appliedIndex");
        Add(all, MetricScope.Node, "lagMs", MetricUnit.Milliseconds, "p50", "p95", "max");
        Add(all, MetricScope.Node, "lagMs", MetricUnit.Count, "notApplied");
    }

    private static void Containers(List<Metric> all)
    {
        Add(all, MetricScope.Container, "", MetricUnit.Count, "cores", "nodes");
        Add(all, MetricScope.Container, "", MetricUnit.Ratio, "cpuUtilisation", "egressUtilisation", "ingressUtilisation",
            "diskUtilisation");
        Add(all, MetricScope.Container, "", MetricUnit.Milliseconds, "throttledMs");
        Add(all, MetricScope.Container, "", MetricUnit.Bytes, "memoryLimit", "memoryPeak");
        Memory(all, MetricScope.Container);
        Add(all, MetricScope.Container, "", MetricUnit.Count, "memoryKills");
    }

    private static void Hosts(List<Metric> all)
    {
        Add(all, MetricScope.Host, "", MetricUnit.Count, "cores", "containers");
        Add(all, MetricScope.Host, "", MetricUnit.Ratio, "cpuUtilisation", "egressUtilisation", "ingressUtilisation", "diskUtilisation");
        Add(all, MetricScope.Host, "", MetricUnit.Bytes, "memory", "memoryPeak");
    }

    private static void Memory(List<Metric> all, MetricScope scope) =>
        Add(all, scope, "memory", MetricUnit.Bytes, "mempool", "bodies", "log", "stateCache", "writeBuffer", "network", "runtime");

    private static void Distribution(List<Metric> all, string path)
    {
        Add(all, MetricScope.Run, path, MetricUnit.Count, "count");
        Add(all, MetricScope.Run, path, MetricUnit.Milliseconds, "mean", "p50", "p90", "p95", "p99", "p999", "max");
    }

    private static void Add(List<Metric> all, MetricScope scope, string path, MetricUnit unit, params string[] names) =>
        all.AddRange(names.Select(n => new Metric(path.Length == 0 ? n : $"{path}.{n}", unit, scope)));

    /// <summary>The name of a scope in thresholds.</summary>
    public static string NameOf(MetricScope scope) => scope switch
    {
        MetricScope.Node => "node",
        MetricScope.Container => "container",
        MetricScope.Host => "host",
        _ => "run"
    };

    private static IEnumerable<string> MakeNames()
    {
        foreach (Metric metric in All)
        {
            if (metric.Scope == MetricScope.Run)
            {
                yield return metric.Path;
                if (EndingWith(metric.Name).Count == 1)
                    yield return metric.Name;
                continue;
            }
            foreach (string aggregate in Aggregates)
                yield return $"{NameOf(metric.Scope)}.{metric.Path}.{aggregate}";
        }
    }
}
