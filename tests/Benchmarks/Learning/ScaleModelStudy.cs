using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Tests.Endpoints.Prometheus;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Benchmarks.Learning;

/// <summary>Learns costs from the metrics of a live scale model of Option B, and projects one of Option C with them.</summary>
internal static class ScaleModelStudy
{
    // The model's times are 60 times as long as those here: 24 s of warm-up, six steps of 21 s for B, and 48 s for C.
    private static readonly string[] Model = ["--slowdown", "60", "--set", "warmup=400ms"];

    private static readonly (string Name, string Metric, string Unit, Func<JsonNode, double> Measured)[] Metrics =
    [
        ("cpu", "container.cpuUtilisation.sum", "ratio", s => s["containers"]!.AsArray().Sum(c => (double)c!["cpuUtilisation"]!)),
        ("memory", "node.memoryPeak.mean", "B", s => Math.Round(s["nodes"]!.AsArray().Average(n => (double)n!["memoryPeak"]!))),
        ("p50", "finality.p50", "ms", s => (double)s["finality"]!["p50"]!),
    ];

    public static Task<int> RunAsync(string[] arguments) => StudyFolder.ConductAsync("options", arguments, ["prometheus"], ConductAsync);

    private static async Task ConductAsync(StudyFolder study)
    {
        await LearnAsync(study);

        // Scrapes cost CPU time and memory, which are part of what was learned.
        (string ports, string configuration) = Monitoring("option-c");
        await using PrometheusServer prometheus = await PrometheusServer.StartAsync(configuration);
        await study.RunAsync("option-c", ["run", "option-c", "--live", "--compare", "--no-pilot", "--costs", "costs.yaml", .. Model,
            .. StudyFolder.Sets(["duration=800ms", "workload.stages=[{ rate: 3K/s, for: rest }]", ports])]);

        JsonNode summary = JsonNode.Parse(await File.ReadAllTextAsync(study["results/option-c/summary.json"]))!;
        foreach (JsonNode? f in summary["projection"]!.AsArray())
            study.Note($"{f!["metric"]}: projected {f["projected"]}, measured {f["measured"]}, error {f["errorPercent"]} %");
        await WriteLedgerAsync(study, summary);
    }

    /// <summary>The projected scenario contains the learned costs, so the ledger needs no other file.</summary>
    private static async Task WriteLedgerAsync(StudyFolder study, JsonNode summary)
    {
        string scenario = $"{study.Learned}/option-c.yaml";
        File.Copy(study["results/option-c/projected.yaml"], study[$"ledger/{scenario}"]);
        foreach ((string name, string metric, string unit, Func<JsonNode, double> measured) in Metrics)
        {
            await study.WriteTableAsync($"learned-options-{name}",
                [new StudyRow($"option-c-{name}", scenario, [], metric, measured(summary), unit, "a scale model of Option C", "one run")]);
        }
    }

    private static async Task LearnAsync(StudyFolder study)
    {
        (string ports, string configuration) = Monitoring("option-b");
        string steps = string.Join(", ", study.Loads(300, 6000, 6).Select(rate => $"{{ rate: {rate}/s, for: 350ms }}"));
        string[] model =
            [.. Model, .. StudyFolder.Sets(["duration=2100ms", $"workload.stages=[{{ rate: 3K/s, for: 400ms }}, {steps}]", ports])];
        await File.WriteAllTextAsync(study["prometheus.yml"], configuration);
        await using PrometheusServer prometheus = await PrometheusServer.StartAsync(configuration);
        await study.RunAsync("option-b", ["run", "option-b", "--live", .. model]);
        prometheus.SaveData(study["prometheus"]);

        string from = await TimeWithAllUpAsync(prometheus, "min"), to = await TimeWithAllUpAsync(prometheus, "max");
        study.Note($"range: --from {from} --to {to}");
        await study.RunAsync("calibrate", ["calibrate", "--prometheus", prometheus.Url, "--scenario", "option-b", .. model,
            "--from", from, "--to", to, "--export", "metrics.json", "--out", "costs.yaml"]);
    }

    private static async Task<string> TimeWithAllUpAsync(PrometheusServer prometheus, string end)
    {
        double? time = await prometheus.QueryAsync($"{end}_over_time(timestamp(min(up) == 1)[30m:1s])");
        if (time is null)
            throw new InvalidOperationException("Prometheus never reached all nodes.");
        return StudyFolder.TextOf(DateTimeOffset.FromUnixTimeSeconds((long)time.Value));
    }

    /// <summary>An override that gives a scenario free ports, and a configuration that scrapes them with the labels of a rollout.</summary>
    private static (string Ports, string Configuration) Monitoring(string scenario)
    {
        int nodes = ScenarioReader.Read(scenario).Experiment!.Deployment.AllNodes.Count();
        string ports = $"live.basePort={FreePorts.Find(nodes * LiveSettings.PortsPerNode)!.Value}";
        ExperimentDefinition experiment = ScenarioReader.Read(scenario, [ports]).Experiment!;
        var addresses = new AddressBook(experiment);
        IEnumerable<string> jobs =
            from container in experiment.Deployment.Containers
            from node in container.Nodes
            let role = node.Role.ToString().ToLowerInvariant()
            let http = addresses.Http(node)
            group $"{{ targets: ['{http.Host}:{http.Port}'], labels: {{ node: {node}, role: {role}, container: {container.Id} }} }}"
                by role into job
            select $"  - {{ job_name: {job.Key}, metrics_path: /q/metrics, honor_labels: true, " +
                $"static_configs: [{string.Join(", ", job)}] }}\n";
        return (ports, "global: { scrape_interval: 5s, scrape_timeout: 5s }\nscrape_configs:\n" + string.Concat(jobs));
    }
}
