using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Tests.Endpoints.Prometheus;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;
using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Learning;

/// <summary>Learns costs from the metrics of a live scale model of Option B, and projects one of Option C with them.</summary>
[Trait("Category", "slow")]
[Collection(SerialCollection.Name)]
public sealed class ScaleModelStudyTests(ITestOutputHelper output)
{
    private const double GoalPercent = 15;

    // The model's times are 60 times as long as those here: 24 s of warm-up, six steps of 21 s for B, and 48 s for C.
    private static readonly string[] Model = ["--slowdown", "60", "--set", "warmup=400ms"];

    [LearningFact(etcd: false, study: true)]
    public async Task Costs_from_the_metrics_of_Option_B_project_Option_C()
    {
        var study = new StudyFolder("options", output);
        await LearnAsync(study);

        // Scrapes cost CPU time and memory, which are part of what was learned.
        (string ports, string configuration) = Monitoring("option-c");
        await using PrometheusServer prometheus = await PrometheusServer.StartAsync(configuration);
        await study.RunAsync("option-c", ["run", "option-c", "--live", "--compare", "--no-pilot", "--costs", "costs.yaml", .. Model,
            .. StudyFolder.Sets(["duration=800ms", "workload.stages=[{ rate: 3K/s, for: rest }]", ports])]);

        JsonArray figures = JsonNode.Parse(await File.ReadAllTextAsync(study["results/option-c/summary.json"]))!["projection"]!.AsArray();
        foreach (JsonNode? f in figures)
            study.Note($"{f!["metric"]}: projected {f["projected"]}, measured {f["measured"]}, error {f["errorPercent"]} %");
        Assert.All((string[])["cpu.cores", "node.memoryPeak.mean"], metric =>
            Assert.InRange((double)figures.Single(f => (string?)f!["metric"] == metric)!["errorPercent"]!, -GoalPercent, GoalPercent));
    }

    private static async Task LearnAsync(StudyFolder study)
    {
        (string ports, string configuration) = Monitoring("option-b");
        string steps = string.Join(", ", StudyFolder.Loads(300, 6000, 6).Select(rate => $"{{ rate: {rate}/s, for: 350ms }}"));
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
        Assert.True(time is not null, "Prometheus never reached all nodes.");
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
