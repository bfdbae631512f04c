using System.Text.Json.Nodes;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.Runs.Tests;
using static Aurigraph.Calibration.Tests.Monitoring.HistoryReaderTests;

namespace Aurigraph.Calibration.Tests.Monitoring;

public sealed class TargetsTests
{
    private const string Last = "10.0.0.11:2379";

    private const string Least = """
        nodes: etcd_server_is_leader
        cpu: { query: process_cpu_seconds_total, unit: seconds }
        transactions: { query: etcd_server_proposals_committed_total, unit: count
        """;

    [Fact]
    public void The_same_counter_on_all_nodes_gets_both_loads_and_the_key()
    {
        string? doubt = ReadWith(Etcd(), Least + " }").LoadDoubt;

        Assert.Contains("All 3 nodes have the same counter `etcd_server_proposals_committed_total`", doubt);
        Assert.Matches(@"added up to 6\.0+K a second.* it is 2\.0+K: add `combine: median` to `transactions`.*`combine: sum`", doubt);
    }

    [Theory]
    [InlineData("sum", 6_000)]
    [InlineData("median", 2_000)]
    public void A_stated_combination_settles_it(string combine, double tps)
    {
        NetworkHistory history = ReadWith(Etcd(), $"{Least}, combine: {combine} }}");

        Assert.Null(history.LoadDoubt);
        Assert.Equal($"the {combine} of `etcd_server_proposals_committed_total` over 3 nodes", history.LoadCounter);
        Assert.Equal(tps, history.Steps.First(s => s.IsSteady).Tps!.Value, 3);
    }

    [Fact]
    public void Different_counters_are_added_without_a_doubt() => Assert.Null(ReadWith(Etcd(),
        "base: etcd\ntransactions: { query: etcd_disk_wal_fsync_duration_seconds_count, unit: count }").LoadDoubt);

    [Theory]
    [InlineData("prometheus_replica")]
    [InlineData("replica")]
    [InlineData("__replica__")]
    [InlineData("service")]
    [InlineData("service", "job")]
    public void A_node_that_is_scraped_twice_counts_once(params string[] labels)
    {
        NetworkHistory history = ReadWith(Copies(Etcd(), labels));

        AssertExact(history);
        Assert.Equal(MadeUpNetwork.Memory, history.Steps.First(s => s.IsSteady).Containers[0].MemoryBytes);
        Assert.Contains(history.Notes, note => note.Contains("3 nodes are scraped more than once") && note.Contains($"`{labels[0]}`"));
    }

    [Fact]
    public void One_replica_fills_the_gap_of_the_other()
    {
        MadeUpNetwork network = Copies(new MadeUpNetwork().WithLedger(), "replica");
        foreach (MadeUpNetwork.Series series in network.All)
        {
            (int from, int to) = series.Labels["replica"] == "a" ? (50, 90) : (200, 300);
            series.Samples.RemoveAll(s => s.Time > network.Start + from && s.Time < network.Start + to);
        }

        NetworkHistory history = Read(network);

        AssertExact(history);
        Assert.All(history.Steps, step => Assert.True(step.IsSteady));
    }

    [Fact]
    public void A_query_that_adds_up_the_replicas_is_refused()
    {
        MadeUpNetwork network = Copies(Etcd(), "replica");
        network.All.RemoveAll(s => s.Name == "process_cpu_seconds_total" && s.Labels["replica"] == "b");
        network.All.FindAll(s => s.Name == "process_cpu_seconds_total").ForEach(s => s.Labels.Remove("replica"));

        Assert.Contains("differ in `replica`. Keep that label", Assert.Throws<MonitoringException>(() => ReadWith(network)).Message);
    }

    [Theory]
    [InlineData("cluster", true)]
    [InlineData("cluster", false)]
    [InlineData("namespace", false)]
    [InlineData("site", true)]
    public void Two_clusters_are_refused_with_the_line_that_selects_one_in_every_query(string label, bool haveSameAddresses)
    {
        MadeUpNetwork both = Copies(TwoClusters(label), "replica");
        foreach (MadeUpNetwork.Series series in both.All.Where(s => !haveSameAddresses && s.Labels[label] == "b"))
            series.Labels["instance"] += "0";
        string line = $"nodes: etcd_server_is_leader{{{label}=\"a\"}}";

        Assert.Contains($"`{line}`", Assert.Throws<MonitoringException>(() => ReadWith(both)).Message);
        AssertExact(ReadWith(both, $"base: etcd\n{line}"));
    }

    [Theory]
    [InlineData("cluster=\"a\"")]
    [InlineData("job='etcd', cluster!=\"b\"")]
    [InlineData("cluster=~\"a|c\"")]
    [InlineData("cluster!~`b.*`")]
    public void A_mapping_selects_among_the_clusters_of_an_export(string labels)
    {
        MadeUpNetwork both = TwoClusters("cluster");
        using FakePrometheus server = new(both);
        using var folder = ScenarioFolder.With("one.yaml", $"base: etcd\nnodes: etcd_server_is_leader{{{labels}}}");
        JsonObject answers = [];
        foreach (string query in both.All.Select(s => s.Name).Distinct(StringComparer.Ordinal)
            .Concat(["timestamp(etcd_server_is_leader)", "count_over_time(etcd_server_is_leader[$step])"]))
            answers[query] = JsonNode.Parse(server.Answer(query.Replace("$step", "5s"), both.Start + 0.9, both.Start + 299, 5));
        File.WriteAllText(folder["m.json"],
            new JsonObject { ["schema"] = "aurigraph.sim/metrics/1", ["answers"] = answers }.ToJsonString());

        AssertExact(Read(new HistoryRequest(folder["m.json"]) { Mapping = folder["one.yaml"] }, MadeUpNetwork.Members(3)));
    }

    [Theory]
    [InlineData("pod", "m-2", "", "they have the same pod")]
    [InlineData("pod", "m-9", "", "each began when the one before had ended")]
    [InlineData("zone", "m-9", "", "each began when the one before had ended")]
    [InlineData("member", "m-2", "nodeLabel: member", "count as one node.")]
    public void A_node_that_moves_stays_one_node(string label, string newName, string line, string finding)
    {
        NetworkHistory history = ReadWith(Copies(Moved(label, newName), "replica"), $"base: etcd\n{line}");

        AssertExact(history);
        Assert.InRange(history.Steps.Count(s => s.IsSteady), 54, 59);
        Assert.Contains(history.Notes, note => note.StartsWith("1 node moved", StringComparison.Ordinal) && note.Contains(finding));
    }

    [Fact]
    public void A_label_that_the_nodes_lack_is_refused() => Assert.Contains(
        "without the label `pod`. Give `nodeLabel` one that all nodes have",
        Assert.Throws<MonitoringException>(() => ReadWith(Etcd(), "base: etcd\nnodeLabel: pod")).Message);

    /// <summary>Has each series twice, with the values <c>a</c> and <c>b</c> of some labels.</summary>
    internal static MadeUpNetwork Copies(MadeUpNetwork network, params string[] labels)
    {
        List<MadeUpNetwork.Series> all = [.. network.All];
        network.All.Clear();
        foreach (string value in "a b".Split(' '))
            network.All.AddRange(all.Select(series => Relabelled(series, [.. labels.Select(label => (label, value))])));
        return network;
    }

    /// <summary>Two clusters with the same addresses. The counters of <c>b</c> grow three times as fast.</summary>
    internal static MadeUpNetwork TwoClusters(string label)
    {
        MadeUpNetwork both = Copies(Etcd(), label);
        foreach (MadeUpNetwork.Series series in both.All.Where(s => s.Labels[label] == "b" && s.Name.Contains("_total")))
        {
            for (int i = 0; i < series.Samples.Count; i++)
                series.Samples[i] = (series.Samples[i].Time, 3 * series.Samples[i].Value);
        }
        return both;
    }

    private static MadeUpNetwork Etcd() => new MadeUpNetwork().WithEtcd();

    /// <summary>The last member restarts at 152 s at an address that sorts first.</summary>
    private static MadeUpNetwork Moved(string label, string newName)
    {
        MadeUpNetwork network = new MadeUpNetwork { Started = (node, t) => node == 2 && t >= 152 ? 152 : -1_000 }.WithEtcd();
        foreach (MadeUpNetwork.Series series in network.All.ToList())
        {
            series.Labels[label] = series.Labels["instance"] switch { Last => "m-2", "10.0.0.9:2379" => "m-0", _ => "m-1" };
            if (series.Labels["instance"] != Last)
                continue;
            MadeUpNetwork.Series later = Relabelled(series, [("instance", "10.0.0.1:2379"), (label, newName)]);
            later.Samples.RemoveAll(s => s.Time < network.Start + 152);
            series.Samples.RemoveAll(s => s.Time >= network.Start + 152);
            network.All.Add(later);
        }
        return network;
    }

    private static MadeUpNetwork.Series Relabelled(MadeUpNetwork.Series series, (string Name, string Value)[] labels)
    {
        MadeUpNetwork.Series copy =
            new(series.Name, new Dictionary<string, string>(series.Labels, StringComparer.Ordinal), [.. series.Samples]);
        foreach ((string name, string value) in labels)
            copy.Labels[name] = value;
        return copy;
    }

    private static NetworkHistory ReadWith(MadeUpNetwork network, string mapping = "base: etcd")
    {
        using var folder = ScenarioFolder.With("mine.yaml", mapping);
        return Read(network, folder["mine.yaml"], MadeUpNetwork.Members(3));
    }
}
