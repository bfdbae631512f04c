using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Live;
using Aurigraph.Live.Tests.Endpoints.Prometheus;
using Xunit.Abstractions;

namespace Aurigraph.CommandLine.Tests.Learning;

/// <summary>Learns the costs of etcd from its metrics, projects other designs, and only then measures them. Leaves a ledger in the folder
/// <c>ledger</c> of the study.</summary>
[Trait("Category", "slow")]
[Collection(SerialCollection.Name)]
public sealed class EtcdStudyTests(ITestOutputHelper output)
{
    private const int Steps = 10;
    private const int StepSeconds = 15;
    private const double LowestShare = 0.02;
    private const double HighestShare = 0.45;

    // With this quota, five members, the load and Prometheus fit two cores.
    private static readonly EtcdDesign Monitored = new("base", Members: 3, Quota: 0.3, ValueBytes: 256, Rate: null);

    private static readonly Metric Cpu = new("cpu", "container.cpuUtilisation.sum", "ratio", Goal: 0.20,
        summary => summary["containers"]!.AsArray().Sum(c => (double)c!["cpuUtilisation"]!),
        (d, figures) => figures.Cores.Sum() / d.Quota);

    private static readonly Metric P50 = new("p50", "finality.p50", "ms", Goal: 0.25,
        summary => (double?)summary["finality"]?["p50"] ?? 0, (_, figures) => figures.P50Ms);

    private static readonly Metric Highest = new("highest", "throughput.committedTps", "/s", Goal: 0.20,
        summary => (double)summary["throughput"]!["committedTps"]!, (_, figures) => figures.Tps);

    [LearningFact(etcd: true, study: true)]
    public async Task Costs_from_the_metrics_of_etcd_project_designs_that_never_ran()
    {
        var study = new StudyFolder("etcd", output);
        Directory.CreateDirectory(study["ledger"]);
        (double limit, double roundTripMs) = await ProbeAsync(study);
        double[] loads = StudyFolder.Loads(LowestShare * limit, HighestShare * limit, Steps);
        EtcdDesign mean = Monitored with { Rate = Math.Round(loads.Average()) };
        await File.WriteAllTextAsync(study["monitored.yaml"], mean.Scenario(roundTripMs, "free"));
        await File.WriteAllTextAsync(study["ledger/etcd-learned.yaml"], mean.Scenario(roundTripMs, "etcd-costs.yaml"));
        await LearnAsync(study, loads);

        EtcdDesign[] changed =
        [
            mean with { Name = "five-members", Members = 5 },
            mean with { Name = "large-values", ValueBytes = 4 * mean.ValueBytes },
            mean with { Name = "half-quota", Quota = mean.Quota / 2 },
        ];
        EtcdDesign[] designs =
        [
            mean with { Name = "twice-the-load", Rate = 2 * mean.Rate }, .. changed,
            Monitored, .. changed.Select(d => d with { Rate = null }),
        ];
        List<JsonNode> projections = [];
        foreach (EtcdDesign design in StudyFolder.OnlyRecords ? [] : designs)
            projections.Add(await ProjectAsync(study, design));
        List<EtcdFigures> measurements = [];
        foreach (EtcdDesign design in designs)
        {
            measurements.Add(await design.MeasureAsync(StudyFolder.Seed));
            study.Note($"measured {design.Name}: {measurements[^1]}; {string.Join("; ", design.Overrides)}");
        }
        if (StudyFolder.OnlyRecords)
            return;

        Row[] rows = [.. designs.Index().SelectMany(d => MetricsOf(d.Item).Select(m =>
            new Row(d.Item, m, m.Projected(projections[d.Index]), m.Measured(d.Item, measurements[d.Index]))))];
        await WriteLedgerAsync(study, rows);
        foreach (Row row in rows)
            study.Note($"{row.Name}: projected {row.Projected:G5}, measured {row.Measured:G5}, error {row.Error:+0.0%;-0.0%}");
        (Metric Metric, double Error)[] errors = [.. rows.GroupBy(r => r.Metric).Select(g => (g.Key, g.Average(r => Math.Abs(r.Error))))];
        foreach ((Metric metric, double error) in errors)
            study.Note($"mean error of {metric.Name}: {error:0.0%}; goal {metric.Goal:0%}");
        Assert.All(errors, e => Assert.True(e.Error <= e.Metric.Goal, $"The mean error of {e.Metric.Name} is {e.Error:0.0%}."));
    }

    private static Metric[] MetricsOf(EtcdDesign design) => design.Rate is null ? [Highest] : [Cpu, P50];

    /// <summary>The limit only sets the loads. No Prometheus sees this cluster, so the fit cannot know it.</summary>
    private static async Task<(double Limit, double RoundTripMs)> ProbeAsync(StudyFolder study)
    {
        using var cluster = new EtcdCluster(Monitored.Members, Monitored.Quota);
        using var client = new EtcdClient(await cluster.StartAsync());
        var load = new EtcdLoad(cluster.Members, StudyFolder.Seed);
        EtcdFigures limit = await load.ClosedAsync(random => client.PutAsync(random, Monitored.ValueBytes), 3, 5);
        study.Note($"limit: {limit}");
        EtcdFigures trivial = await load.OpenAsync(_ => client.CheckAsync(), limit.Tps * (LowestShare + HighestShare) / 2, 2, 2);
        study.Note($"trivial requests: {trivial}");
        return (limit.Tps, trivial.P50Ms);
    }

    private static async Task LearnAsync(StudyFolder study, double[] loads)
    {
        using var cluster = new EtcdCluster(Monitored.Members, Monitored.Quota);
        EtcdMember leader = await cluster.StartAsync();
        await using PrometheusServer prometheus = await cluster.MonitorAsync();
        using var client = new EtcdClient(leader);
        Task Put(Random random) => client.PutAsync(random, Monitored.ValueBytes);
        var load = new EtcdLoad(cluster.Members, StudyFolder.Seed);
        study.Note($"members: {string.Join(' ', cluster.Members.Select(m => m.At))}; leader: {leader.At}");

        string from = StudyFolder.TextOf(DateTimeOffset.UtcNow);
        foreach (double rate in loads)
            study.Note($"end of a step at {rate}/s: {await load.OpenAsync(Put, rate, 0, StepSeconds)}");
        string to = StudyFolder.TextOf(DateTimeOffset.UtcNow);
        study.Note($"range: --from {from} --to {to}");
        if (StudyFolder.OnlyRecords)
        {
            var steady = new EtcdLoad([leader], StudyFolder.Seed);
            await DisturbAsync(study, prometheus, cluster.Members.First(m => m != leader),
                () => steady.OpenAsync(Put, Math.Round(loads.Average()), 0, StepSeconds));
        }
        prometheus.SaveData(study["prometheus"]);
        if (!StudyFolder.OnlyRecords)
        {
            await study.RunAsync("calibrate", "calibrate", "--prometheus", prometheus.Url, "--scenario", "monitored.yaml",
                "--mapping", "etcd", "--from", from, "--to", to, "--out", "ledger/etcd-costs.yaml");
        }
    }

    /// <summary>Three more steps: one with a restart, one without scrapes, and a quiet one.</summary>
    private static async Task DisturbAsync(
        StudyFolder study, PrometheusServer prometheus, EtcdMember follower, Func<Task<EtcdFigures>> step)
    {
        Task<EtcdFigures> loaded = step();
        study.Note($"restarting {follower.At}");
        follower.Kill();
        await follower.StartAsync();
        study.Note($"pausing Prometheus after a step with only the leader's CPU time: {await loaded}");
        prometheus.Freeze();
        EtcdFigures unseen = await step();
        prometheus.Continue();
        study.Note($"Prometheus continues after: {unseen}");
        study.Note($"end of the disturbed range after: {await step()}");
    }

    private static async Task<JsonNode> ProjectAsync(StudyFolder study, EtcdDesign design)
    {
        string name = $"projected-{design.Name}{(design.Rate is null ? "-highest" : "")}";
        JsonNode summary = JsonNode.Parse((await study.RunAsync(name,
            ["run", "ledger/etcd-learned.yaml", "--json", "--out", name, .. StudyFolder.Sets(design.Overrides)])).Output)!;
        study.Note($"{name}: {string.Join(", ", MetricsOf(design).Select(m => $"{m.Name} {m.Projected(summary):G5} {m.Unit}"))}");
        return summary;
    }

    private static async Task WriteLedgerAsync(StudyFolder study, Row[] rows)
    {
        string source = $"live run of {await EtcdMember.VersionAsync()} on {Environment.ProcessorCount} cores";
        await File.WriteAllLinesAsync(study["ledger/etcd-learned.csv"],
        [
            "row,scenario,set,metric,measured,unit,use,source,note",
            .. rows.Select(r => $"{r.Name},etcd-learned.yaml,\"{string.Join("; ", r.Design.Overrides)}\",{r.Metric.Key}," +
                $"{r.Measured:0.####},{r.Metric.Unit},held-out,{source},projected before the run: {r.Projected:0.####}"),
        ]);
    }

    /// <summary>A compared figure. Its goal is the largest mean error.</summary>
    private sealed record Metric(string Name, string Key, string Unit, double Goal,
        Func<JsonNode, double> Projected, Func<EtcdDesign, EtcdFigures, double> Measured);

    private sealed record Row(EtcdDesign Design, Metric Metric, double Projected, double Measured)
    {
        public string Name => $"{Design.Name}-{Metric.Name}";

        public double Error => (Projected - Measured) / Measured;
    }
}
