using System.Diagnostics;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.Live.Tests.Endpoints.Prometheus;
using Aurigraph.Runs.Tests;
using static Aurigraph.Calibration.Tests.Monitoring.HistoryReaderTests;

namespace Aurigraph.Calibration.Tests.Monitoring;

public sealed class BackfilledPrometheusTests
{
    [Requires("prometheus", "promtool")]
    public async Task A_real_Prometheus_with_three_networks_gives_each_its_exact_rates()
    {
        MadeUpNetwork networks = Troubled().WithEtcd();
        networks.All.AddRange(MappingTests.JavaService().All);
        using var folder = ScenarioFolder.With("java.yaml", MappingTests.Block("yaml file=java.yaml"));
        await File.WriteAllTextAsync(folder["wrong.yaml"], "base: aurigraph\ncpu: { query: 'sum(cpu', unit: seconds }");
        await using PrometheusServer server = await StartAsync(networks, folder);
        HistoryRequest request = new(server.Url);

        NetworkHistory ledger = Read(request with { ExportFile = folder["metrics.json"] });

        AssertExact(ledger);
        Assert.Equal(Read(networks).Steps.Select(s => s.IsSteady), ledger.Steps.Select(s => s.IsSteady));
        Assert.DoesNotContain("prometheus", await File.ReadAllTextAsync(folder["metrics.json"]));
        MappingTests.AssertJava(Read(request with { Mapping = folder["java.yaml"] }, MadeUpNetwork.Members(3)));
        Assert.All(Read(request with { Mapping = "etcd" }, MadeUpNetwork.Members(3)).Steps.Where(s => s.IsSteady),
            step => Assert.Equal(MadeUpNetwork.Tps, step.Tps!.Value, 3));
        Assert.Contains("the query `sum(cpu` was refused",
            Assert.Throws<MonitoringException>(() => Read(request with { Mapping = folder["wrong.yaml"] })).Message);
    }

    [Requires("prometheus", "promtool")]
    public async Task A_real_Prometheus_with_replicas_and_two_clusters_gives_the_selected_one()
    {
        MadeUpNetwork networks = TargetsTests.Copies(TargetsTests.TwoClusters("cluster"), "prometheus_replica");
        using var folder = ScenarioFolder.With("a.yaml", "base: etcd\nnodes: etcd_server_is_leader{cluster=\"a\"}");
        await using PrometheusServer server = await StartAsync(networks, folder);

        AssertExact(Read(new HistoryRequest(server.Url) { Mapping = folder["a.yaml"] }, MadeUpNetwork.Members(3)));
        await File.AppendAllTextAsync(folder["a.yaml"],
            "\nmemory: { query: 'max by (job, instance) (process_resident_memory_bytes)', unit: bytes }");
        Assert.Contains(Read(new HistoryRequest(server.Url) { Mapping = folder["a.yaml"] }, MadeUpNetwork.Members(3)).Notes,
            note => note.Contains("drops the label `cluster`"));
    }

    [Requires("prometheus", "promtool", "bash", "curl")]
    public async Task The_script_of_the_manual_makes_an_export()
    {
        using ScenarioFolder folder = new();
        MadeUpNetwork network = new MadeUpNetwork { Seconds = 3_000, Interval = 15 }.WithLedger();
        await using PrometheusServer server = await StartAsync(network, folder);
        string script = MappingTests.Block("bash").Replace("http://localhost:9090", server.Url);

        await RunAsync(folder, "bash", "-ec", script);

        NetworkHistory history = Read(new HistoryRequest(folder["metrics.json"]));
        AssertExact(history);
        Assert.DoesNotContain(history.Notes, note => note.Contains("is not known"));
    }

    private static async Task<PrometheusServer> StartAsync(MadeUpNetwork network, ScenarioFolder folder)
    {
        await File.WriteAllTextAsync(folder["past.txt"], network.OpenMetrics());
        return await PrometheusServer.StartAsync("scrape_configs: []",
            data => RunAsync(folder, "promtool", "tsdb", "create-blocks-from", "openmetrics", "--quiet", "past.txt", data));
    }

    private static async Task RunAsync(ScenarioFolder folder, string program, params string[] arguments)
    {
        ProcessStartInfo start =
            new(program, arguments) { WorkingDirectory = folder.Path, RedirectStandardError = true, UseShellExecute = false };
        start.Environment["no_proxy"] = "127.0.0.1";
        using Process process = Process.Start(start)!;
        string errors = await process.StandardError.ReadToEndAsync();
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, errors);
    }
}
