using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Calibration.Tests.Monitoring;

/// <summary>The scrapes of a network whose rates are known. Times in arguments are seconds after <see cref="Start"/>.</summary>
internal sealed class MadeUpNetwork
{
    public const double Tps = 2_000, Batches = 100, Memory = 200e6;

    /// <summary>Two to four hours ago, at a multiple of all steps of the reader. So the time of day changes no result.</summary>
    public static double UsualStart { get; } = (DateTimeOffset.UtcNow.ToUnixTimeSeconds() / 7_200 * 7_200) - 7_200;

    public double Start { get; init; } = UsualStart;

    public int Seconds { get; init; } = 300;

    public int Interval { get; init; } = 1;

    /// <summary>When the process of a node started, given the node's index and the time.</summary>
    public Func<int, double, double> Started { get; init; } = (_, _) => -1_000;

    public Func<int, double, bool> IsScraped { get; init; } = (_, _) => true;

    public Func<double, int> Leader { get; init; } = _ => 0;

    public List<Series> All { get; } = [];

    /// <summary>Three validators in a container each, and two business nodes that share a process.</summary>
    public static ExperimentDefinition Ledger { get; } = Scenario(
        "{ role: validator, count: 3, cores: 2, memory: 1GB }, { role: business, nodes: 2, cores: 2, memory: 1GB }");

    public static ExperimentDefinition Members(int count) => Scenario($"{{ role: validator, count: {count}, cores: 2, memory: 1GB }}");

    /// <summary>The cores that the container with an index uses.</summary>
    public static double Cores(int container) => 0.1 * (container + 1);

    /// <summary>Adds the nodes of <see cref="Ledger"/>, and a series of Prometheus itself.</summary>
    public MadeUpNetwork WithLedger(string job = "ledger")
    {
        foreach ((int index, string node) in new[] { "validator-1", "validator-2", "validator-3", "business-1", "business-2" }.Index())
        {
            string labels = $"job={job},instance=10.0.0.{9 - index}:9000,node={node}";
            double share = index < 3 ? 0 : Tps / 2;
            Counter(index, "aurigraph_transactions_committed_total", labels, share);
            Counter(index, "aurigraph_finality_seconds_count", labels, share);
            Counter(index, "aurigraph_finality_seconds_sum", labels, share * 0.025);
            Counter(index, "aurigraph_network_sent_bytes_total", labels + ",class=bulk", 9_000);
            Counter(index, "aurigraph_network_sent_bytes_total", labels + ",class=control", 1_000);
            Counter(index, "aurigraph_network_sent_messages_total", labels, 40);
            Counter(index, "aurigraph_disk_syncs_total", labels, 100);
            Counter(index, "aurigraph_disk_sync_seconds_total", labels, 0.15);
            Counter(index, "process_cpu_seconds_total", labels, Cores(Math.Min(index, 3)));
            Add(index, "aurigraph_consensus_elections_total", labels, _ => 1);
            Add(index, "aurigraph_consensus_commit_index", labels, t => (t + 1_000) * Batches);
            Add(index, "aurigraph_container_memory_bytes", labels, _ => Memory);
            Add(index, "aurigraph_consensus_is_leader", labels, t => Leader(t) == index ? 1 : 0);
            Add(index, "process_start_time_seconds", labels, t => Start + Started(index, t));
        }
        Counter(0, "process_cpu_seconds_total", "job=prometheus,instance=10.0.0.9:9000", 1);
        return this;
    }

    /// <summary>Adds three members of etcd, whose addresses sort otherwise as text.</summary>
    public MadeUpNetwork WithEtcd(string job = "etcd")
    {
        for (int member = 0; member < 3; member++)
        {
            int index = member;
            string labels = $"job={job},instance=10.0.0.{9 + index}:2379";
            Add(index, "etcd_server_proposals_committed_total", labels, t => (t + 5_000) * Tps);
            Counter(index, "etcd_disk_wal_fsync_duration_seconds_count", labels, Batches * (index + 1));
            // The syncs of the first member include pauses at its quota.
            Counter(index, "etcd_disk_wal_fsync_duration_seconds_sum", labels, Batches * (index + 1) * (index == 0 ? 0.009 : 0.002));
            Counter(index, "etcd_network_client_grpc_received_bytes_total", labels, index == 1 ? Tps * 300 : 0);
            Counter(index, "process_cpu_seconds_total", labels, Cores(index));
            Add(index, "process_resident_memory_bytes", labels, _ => Memory);
            Add(index, "etcd_server_is_leader", labels, t => Leader(t) == index ? 1 : 0);
            Add(index, "process_start_time_seconds", labels, t => Start + Started(index, t));
        }
        return this;
    }

    /// <summary>Adds a counter that starts at 0 with the process.</summary>
    public void Counter(int node, string name, string labels, double rate) => Add(node, name, labels, t => (t - Started(node, t)) * rate);

    /// <summary>Adds a series with labels such as <c>a=1,b=2</c>. Each node is scraped at another moment.</summary>
    public void Add(int node, string name, string labels, Func<double, double> value) => All.Add(new Series(
        name,
        labels.Split(',').Select(label => label.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]),
        [.. Enumerable.Range(0, Seconds / Interval).Select(i => (i + node * 0.125) * Interval)
            .Where(t => IsScraped(node, t)).Select(t => (Start + t, value(t)))]));

    /// <summary>Changes the values of a metric.</summary>
    public MadeUpNetwork Change(string name, Func<double, double, double> byTimeAndValue)
    {
        foreach (Series series in All.Where(s => s.Name == name))
        {
            for (int i = 0; i < series.Samples.Count; i++)
                series.Samples[i] = (series.Samples[i].Time, byTimeAndValue(series.Samples[i].Time - Start, series.Samples[i].Value));
        }
        return this;
    }

    public MadeUpNetwork Without(string name)
    {
        All.RemoveAll(s => s.Name == name);
        return this;
    }

    /// <summary>The text from which promtool makes blocks.</summary>
    public string OpenMetrics()
    {
        StringBuilder text = new();
        foreach (Series series in All.OrderBy(s => s.Name, StringComparer.Ordinal))
        {
            string labels = string.Join(',', series.Labels.Select(label => $"{label.Key}=\"{label.Value}\""));
            foreach ((double time, double value) in series.Samples)
                text.Append($"{series.Name}{{{labels}}} {value} {time}\n");
        }
        return text.Append("# EOF\n").ToString();
    }

    private static ExperimentDefinition Scenario(string containers)
    {
        ScenarioReading reading = ScenarioReader.ReadText($$"""
            schema: aurigraph.sim/1
            name: watched
            deployment: { process: container, containers: [ {{containers}} ] }
            workload: { submitTo: validator, stages: [ { rate: 1K/s, for: rest } ] }
            """, "watched.yaml");
        return reading.Experiment ?? throw new InvalidOperationException(string.Join('\n', reading.Errors));
    }

    internal sealed record Series(string Name, Dictionary<string, string> Labels, List<(double Time, double Value)> Samples);
}
