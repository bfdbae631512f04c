using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Tests.Endpoints.Prometheus;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Scrapes a live run with a real Prometheus and the configuration that <c>rollout</c> writes for the scenario. Only the addresses
/// change, from containers to loopback, and the scrape interval, because 15 s is longer than the load.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed partial class ScrapedRunTests
{
    // The load stops long before the window ends, so even a busy machine commits all of it in the window, and the last scrape sees it.
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: live
        warmup: 1s
        duration: 20s
        drain: 60s
        deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB } ] }
        consensus: { electionTimeout: 800ms, heartbeat: 150ms }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
        runtime: { base: 50MB }
        node: { threads: 16 }
        workload:
          arrival: constant
          accounts: { count: 1K, skew: none }
          stages: [ { rate: 0/s, for: 8s }, { rate: 200/s, for: 2s }, { rate: 0/s, for: rest } ]
        """;

    private const string Window = "20s"; // window of the scenario

    // Scrapes are half a second apart, so the ends of a rate may differ that much from those of the 20 s window.
    private const double Tolerance = 0.05;

    [Requires("prometheus")]
    public async Task The_commit_rate_in_Prometheus_matches_the_report()
    {
        using var folder = ScenarioFolder.With("live.yaml", Scenario);
        string ports = $"live.basePort={FreePorts.Find(4 * LiveSettings.PortsPerNode)!.Value.ToString(CultureInfo.InvariantCulture)}";
        var addresses = new AddressBook(ScenarioReader.Read(folder["live.yaml"], [ports]).Experiment!);
        (await folder.RunAsync("rollout", "live.yaml")).Exits(0);
        await using PrometheusServer prometheus = await PrometheusServer.StartAsync(
            Here(await File.ReadAllTextAsync(folder["results/live-rollout/prometheus/prometheus.yml"]), addresses));

        (await folder.RunAsProcessAsync("run", "live.yaml", "--live", "--in-process", "--set", ports)).Exits(0);

        JsonElement throughput =
            JsonDocument.Parse(await File.ReadAllTextAsync(folder["results/live/summary.json"])).RootElement.GetProperty("throughput");
        long final = throughput.GetProperty("final").GetInt64();
        double committed = throughput.GetProperty("committedTps").GetDouble();
        Assert.InRange(final, 350, 450);
        Assert.Equal(4, await prometheus.QueryAsync("count(max_over_time(up{node!=\"\"}[5m]) == 1)"));
        Assert.Equal(final, await prometheus.QueryAsync("sum(max_over_time(aurigraph_transactions_committed_total[5m]))"));
        Assert.Equal(3,
            await prometheus.QueryAsync(
                $"count(max_over_time(aurigraph_transactions_applied_total{{role=\"validator\"}}[5m]) == {final})"));
        // The nodes have stopped by now, so the query uses the time of the last scrape of the admitting node.
        double? last = await prometheus.QueryAsync(
            "max(max_over_time(timestamp(aurigraph_transactions_committed_total{role=\"business\"})[5m:500ms]))");
        double? rate = await prometheus.QueryAsync(
            $"sum(rate(aurigraph_transactions_committed_total[{Window}] @ {last!.Value.ToString("0.000", CultureInfo.InvariantCulture)}))");
        Assert.InRange(rate!.Value, committed * (1 - Tolerance), committed * (1 + Tolerance));
        await DrawsAsync(prometheus, folder, last.Value);
    }

    /// <summary>Asserts that every dashboard query has data. Only rejections by reason may be empty.</summary>
    private static async Task DrawsAsync(PrometheusServer prometheus, ScenarioFolder folder, double at)
    {
        using var dashboard =
            JsonDocument.Parse(await File.ReadAllTextAsync(folder["results/live-rollout/grafana/dashboards/aurigraph.json"]));
        string[] queries = [.. dashboard.RootElement.GetProperty("panels").EnumerateArray()
            .SelectMany(p => p.GetProperty("targets").EnumerateArray()).Select(t => t.GetProperty("expr").GetString()!)];
        Assert.NotEmpty(queries);
        foreach (string query in queries.Where(q => !q.Contains("rejected", StringComparison.Ordinal)))
            Assert.True(await prometheus.CountAsync(query, at) > 0, $"{query} has no value");
    }

    private static string Here(string rollout, AddressBook addresses)
    {
        Assert.Equal(4, Target().Count(rollout));
        string here = Target().Replace(rollout, match =>
        {
            Assert.True(NodeId.TryParse(match.Groups["node"].Value, out NodeId node));
            NodeAddress http = addresses.Http(node);
            return $"targets: [\"{http.Host}:{http.Port}\"]{match.Groups["labels"].Value}";
        });
        return Interval().Replace(here, "${key}: 500ms");
    }

    [GeneratedRegex("""targets: \["[^"]+"\](?<labels>\s+labels: \{ ?node: (?<node>[a-z]+-[0-9]+),)""",
        RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Target();

    [GeneratedRegex("(?<key>scrape_interval|scrape_timeout): [0-9]+s", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Interval();
}
