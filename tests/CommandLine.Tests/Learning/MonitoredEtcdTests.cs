using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Live.Tests.Endpoints.Prometheus;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Learning;

/// <summary>The way from a real etcd through a real Prometheus to a projection. How good that is, the command <c>learn-etcd</c> of
/// tests/Benchmarks shows on a machine that does nothing else.</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class MonitoredEtcdTests
{
    /// <summary>The fit needs most of a minute of CPU time, and shares two cores with up to eight other long tests.</summary>
    private static readonly TimeSpan FitDeadline = TimeSpan.FromMinutes(15);

    [Requires("etcd", "prometheus")]
    public async Task The_metrics_of_etcd_give_a_table_that_a_run_uses()
    {
        var design = new EtcdDesign("small", Members: 3, Quota: 1, ValueBytes: 256, Rate: 100);
        using var folder = ScenarioFolder.With("monitored.yaml", design.Scenario(0.2, "free"));
        await File.WriteAllTextAsync(folder["learned.yaml"], design.Scenario(0.2, "costs.yaml"));
        using (var cluster = new EtcdCluster(design.Members, quota: null))
        {
            using var client = new EtcdClient(await cluster.StartAsync());
            await using PrometheusServer prometheus = await cluster.MonitorAsync();
            var load = new EtcdLoad(cluster.Members, seed: 1);
            string from = Now();
            foreach (double rate in (double[])[100, 20, 200, 60])
                await load.OpenAsync(random => client.PutAsync(random, design.ValueBytes), rate, 0, 5);

            using var fit = CommandProcess.Start(folder.Path, ["calibrate", "--prometheus", prometheus.Url, "--scenario", "monitored.yaml",
                "--mapping", "etcd", "--from", from, "--to", Now(), "--out", "costs.yaml"]);
            (await fit.EndAsync(FitDeadline)).Exits(0);
        }

        Assert.Contains("costs.html", folder.Entries);
        JsonNode summary = JsonNode.Parse((await folder.RunAsync("run", "learned.yaml", "--json")).Exits(0).Output)!;
        Assert.InRange((double)summary["throughput"]!["committedTps"]!, 80, 120);
        Assert.All(summary["containers"]!.AsArray(), container => Assert.True((double)container!["cpuUtilisation"]! > 0));
    }

    private static string Now() => $"{DateTime.UtcNow:s}Z";
}
