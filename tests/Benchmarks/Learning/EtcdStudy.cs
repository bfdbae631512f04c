using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Learning;

namespace Aurigraph.Benchmarks.Learning;

/// <summary>Learns the costs of etcd from its metrics, projects other designs, and only then measures them.</summary>
internal static class EtcdStudy
{
    private const int Steps = 30;
    private const double LowestShare = 0.02;
    private const double HighestShare = 0.45;

    // With this quota, five members, the load and Prometheus fit two cores.
    private static readonly EtcdDesign Monitored = new("base", Members: 3, Quota: 0.3, ValueBytes: 256, Rate: null);

    private static readonly Metric Cpu = new("cpu", "container.cpuUtilisation.sum", "ratio",
        summary => summary["containers"]!.AsArray().Sum(c => (double)c!["cpuUtilisation"]!),
        (d, figures) => figures.Cores.Sum() / d.Quota);

    private static readonly Metric P50 = new("p50", "finality.p50", "ms",
        summary => (double?)summary["finality"]?["p50"] ?? 0, (_, figures) => figures.P50Ms);

    private static readonly Metric Highest = new("highest", "throughput.committedTps", "/s",
        summary => (double)summary["throughput"]!["committedTps"]!, (_, figures) => figures.Tps);

    public static Task<int> RunAsync(string[] arguments) => StudyFolder.ConductAsync("etcd", arguments, ["etcd", "prometheus"], ConductAsync);

    private static string ScenarioFile(StudyFolder study) => $"{study.Learned}/etcd.yaml";

    private static async Task ConductAsync(StudyFolder study)
    {
        (double limit, double roundTripMs) = await ProbeAsync(study);
        double[] loads = study.Loads(LowestShare * limit, HighestShare * limit, Steps);
        EtcdDesign mean = Monitored with { Rate = Math.Round(loads.Average()) };
        await File.WriteAllTextAsync(study["monitored.yaml"], mean.Scenario(roundTripMs, "free"));
        await File.WriteAllTextAsync(study[$"ledger/{ScenarioFile(study)}"], mean.Scenario(roundTripMs, "etcd-costs.yaml"));
        EtcdTables tables = await EtcdTables.LearnAsync(study, Monitored, loads);
        tables.Compare(study);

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
        foreach (EtcdDesign design in designs)
            projections.Add(await ProjectAsync(study, design));
        ILookup<EtcdDesign, EtcdFigures> measurements = await MeasureAsync(study, designs);

        Row[] rows = [.. designs.Zip(projections).SelectMany(d => MetricsOf(d.First).Select(m =>
            new Row(d.First, m, m.Projected(d.Second), [.. measurements[d.First].Select(run => m.Measured(d.First, run)).Order()])))];
        await WriteLedgerAsync(study, rows);
        foreach (Row row in rows)
            study.Note($"{row.Name}: projected {row.Projected:G5}, measured {row.Measured:G5} ({row.Spread}): {row.Error:+0.0%;-0.0%}");
    }

    private static Metric[] MetricsOf(EtcdDesign design) => design.Rate is null ? [Highest] : [Cpu, P50];

    /// <summary>The limit only sets the loads. No Prometheus sees this cluster, so the fit cannot know it.</summary>
    private static async Task<(double Limit, double RoundTripMs)> ProbeAsync(StudyFolder study)
    {
        using var cluster = new EtcdCluster(Monitored.Members, Monitored.Quota);
        using var client = new EtcdClient(await cluster.StartAsync());
        var load = new EtcdLoad(cluster.Members, study.Seed);
        EtcdFigures limit = await load.ClosedAsync(random => client.PutAsync(random, Monitored.ValueBytes), 3, 5);
        study.Note($"limit: {limit}");
        EtcdFigures trivial = await load.OpenAsync(_ => client.CheckAsync(), limit.Tps * (LowestShare + HighestShare) / 2, 2, 2);
        study.Note($"trivial requests: {trivial}");
        return (limit.Tps, trivial.P50Ms);
    }

    /// <summary>At a quota, p50 differs up to twofold between runs of one design. So each runs several times, and the designs take turns,
    /// which spreads a slow minute of the machine over all of them.</summary>
    private static async Task<ILookup<EtcdDesign, EtcdFigures>> MeasureAsync(StudyFolder study, EtcdDesign[] designs)
    {
        List<(EtcdDesign Design, EtcdFigures Figures)> runs = [];
        for (int round = 0; round < 5; round++)
        {
            foreach (EtcdDesign design in designs.Where(d => d.Rate is not null || round % 2 == 0))
            {
                runs.Add((design, await design.MeasureAsync((100 * study.Seed) + round)));
                study.Note($"measured {design.Name}: {runs[^1].Figures}; {string.Join("; ", design.Overrides)}");
            }
        }
        return runs.ToLookup(run => run.Design, run => run.Figures);
    }

    private static async Task<JsonNode> ProjectAsync(StudyFolder study, EtcdDesign design)
    {
        string name = $"projected-{design.Name}{(design.Rate is null ? "-highest" : "")}";
        JsonNode summary = JsonNode.Parse(await study.RunAsync(name,
            ["run", $"ledger/{ScenarioFile(study)}", "--json", "--out", name, .. StudyFolder.Sets(design.Overrides)]))!;
        study.Note($"{name}: {string.Join(", ", MetricsOf(design).Select(m => $"{m.Name} {m.Projected(summary):G5} {m.Unit}"))}");
        return summary;
    }

    private static async Task WriteLedgerAsync(StudyFolder study, Row[] rows)
    {
        string system = await EtcdMember.VersionAsync();
        foreach (IGrouping<Metric, Row> table in rows.GroupBy(r => r.Metric))
        {
            await study.WriteTableAsync($"learned-etcd-{table.Key.Name}", table.Select(r => new StudyRow(
                r.Name, ScenarioFile(study), r.Design.Overrides, r.Metric.Key, r.Measured, r.Metric.Unit, system,
                $"median of {r.Spread}; projected before: {r.Projected:0.####}")));
        }
    }

    /// <summary>A compared figure.</summary>
    private sealed record Metric(string Name, string Key, string Unit,
        Func<JsonNode, double> Projected, Func<EtcdDesign, EtcdFigures, double> Measured);

    /// <summary>One figure of one design. Its runs are an odd number, in rising order.</summary>
    private sealed record Row(EtcdDesign Design, Metric Metric, double Projected, double[] Runs)
    {
        public double Measured => Runs[Runs.Length / 2];

        public string Spread => $"{Runs.Length} runs from {Runs[0]:G4} to {Runs[^1]:G4}";

        public string Name => $"{Design.Name}-{Metric.Name}";

        public double Error => (Projected - Measured) / Measured;
    }
}
