using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Learning;
using Aurigraph.Live.Tests.Endpoints.Prometheus;

namespace Aurigraph.Benchmarks.Learning;

/// <summary>What <c>calibrate --prometheus --json</c> learns from three ranges in the life of one cluster of etcd.</summary>
/// <param name="Constant">From one constant load.</param>
/// <param name="Varying">From the varying load that follows. Its table is in the ledger of the study.</param>
/// <param name="Disturbed">From that load, and a restart and a gap in the scrapes after it.</param>
internal sealed record EtcdTables(JsonNode Constant, JsonNode Varying, JsonNode Disturbed)
{
    private const int StepSeconds = 15;

    /// <summary>Loads a new cluster for a step at each rate, and for six steps at their mean.</summary>
    public static async Task<EtcdTables> LearnAsync(StudyFolder study, EtcdDesign design, double[] rates)
    {
        using var cluster = new EtcdCluster(design.Members, design.Quota);
        EtcdMember leader = await cluster.StartAsync();
        await using PrometheusServer prometheus = await cluster.MonitorAsync();
        using var client = new EtcdClient(leader);
        var load = new EtcdLoad([leader], study.Seed);
        double mean = Math.Round(rates.Average());
        async Task StepAsync(double rate, int steps = 1) => study.Note($"end of a step at {rate}/s, with the leader's CPU time: "
            + await load.OpenAsync(random => client.PutAsync(random, design.ValueBytes), rate, 0, steps * StepSeconds));
        static string Now() => StudyFolder.TextOf(DateTimeOffset.UtcNow);

        string start = Now();
        await StepAsync(mean, steps: 3);
        string from = Now();
        foreach (double rate in rates)
            await StepAsync(rate);
        string to = Now();

        EtcdMember follower = cluster.Members.First(member => member != leader);
        follower.Kill();
        await Task.WhenAll(StepAsync(mean), follower.StartAsync());
        prometheus.Freeze();
        await StepAsync(mean);
        prometheus.Continue();
        await StepAsync(mean);
        string end = Now();

        async Task<JsonNode> FitAsync(string name, string first, string last, string table) => JsonNode.Parse(await study.RunAsync(
            $"calibrate-{name}", "calibrate", "--prometheus", prometheus.Url, "--scenario", "monitored.yaml", "--mapping", "etcd",
            "--from", first, "--to", last, "--export", $"metrics-{name}.json", "--json", "--out", table))!;
        prometheus.SaveData(study["prometheus"]);
        return new EtcdTables(await FitAsync("constant", start, from, "costs-constant.yaml"),
            await FitAsync("varying", from, to, $"ledger/{study.Learned}/etcd-costs.yaml"),
            await FitAsync("disturbed", from, end, "costs-disturbed.yaml"));
    }

    /// <summary>Notes how far the restart and the gap move each cost, and whether the intervals from one load contain the costs. Nobody
    /// knows the true costs of etcd, so those of the varying load stand in for them.</summary>
    public void Compare(StudyFolder study)
    {
        Dictionary<string, (double Value, double Low, double High)> ofConstant = CostsOf(Constant), ofDisturbed = CostsOf(Disturbed);
        foreach ((string key, (double value, _, _)) in CostsOf(Varying))
        {
            study.Note($"{key}: {value:G5}; with a restart and a gap: {ofDisturbed[key].Value:G5}");
            if (!ofConstant.TryGetValue(key, out (double Value, double Low, double High) interval))
                continue;
            string verdict = value >= interval.Low && value <= interval.High ? "inside" : "outside";
            study.Note($"{key}: {verdict} the interval from one load, {interval.Low:G5} to {interval.High:G5}");
        }
        study.Note($"left open by one load: {Constant["open"]!.ToJsonString()}");
    }

    private static Dictionary<string, (double Value, double Low, double High)> CostsOf(JsonNode learned) => learned["costs"]!.AsArray()
        .ToDictionary(cost => (string)cost!["key"]!, cost => ((double)cost!["value"]!, (double)cost["low"]!, (double)cost["high"]!));
}
