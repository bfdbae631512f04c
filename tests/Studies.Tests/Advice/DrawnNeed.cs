using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Simulation.Elections;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Studies.Tests.Advice;

/// <summary>A small scenario in which traces, bursts, mixes, records, queries, protocols, regions and large accounts meet at random.
/// Every fourth seed has rare calls.</summary>
/// <param name="Settings">Its keys, except for the load.</param>
/// <param name="Tps">Its planned load.</param>
/// <param name="Arrival">Its arrivals, unless they follow a trace.</param>
/// <param name="Trace">The rates of a trace, one for each 2 s of the load; empty if it has none.</param>
internal sealed record DrawnNeed(string[] Settings, int Tps, string Arrival, int[] Trace)
{
    public const int WarmupSeconds = 4;
    public const int LoadSeconds = 12;

    private static readonly string[] Regions = ["eu-central", "us-east", "ap-northeast"];

    /// <summary>Two questions about it.</summary>
    public required string[] Questions { get; init; }

    public LoadedScenario Scenario => Read("schema: aurigraph.sim/1\nname: drawn", [.. Settings, .. Load(Tps, times: 1)]);

    public static DrawnNeed Of(int seed)
    {
        SeededGenerator draws = new SeededGenerator((ulong)seed).Derive("need");
        T Pick<T>(params T[] values) => values[draws.NextInt64(values.Length)];
        bool hasRegions = Pick(false, false, false, true);
        string validator = $"role: validator, cores: {Pick(1, 2, 4)}, memory: {Pick("512MB", "1GB", "4GB")}";
        string business = $"role: business, count: {Pick(1, 2)}, cores: {Pick(1, 2)}, memory: {Pick("512MB", "1GB", "4GB")}";
        string containers = hasRegions
            ? $"{string.Concat(Regions.Select(region => $"{{{validator}, region: {region}}}, "))}{{{business}, region: {Regions[0]}}}"
            : $"{{{validator}, count: 3}}, {{{business}}}{Pick("", ", {role: slim, cores: 1, memory: 1GB}")}";
        string mix = seed % 4 == 0 ? "99.98%}, {name: rare, share: 0.02%, cpu: 400ms"
            : Pick("", "", "", "70%}, {name: call, share: 30%, cpu: 400us, reads: 4", "99%}, {name: rare, share: 1%, cpu: 10ms",
                "80%}, {name: note, share: 20%, size: 8KB", "50%}, {name: hold, share: 50%, records: {changes: 1, size: 500B}",
                "90%}, {name: issue, share: 10%, records: {creates: 1, size: 1KB}");
        string[] records = mix.Contains("changes", StringComparison.Ordinal) ? [$"workload.records.existing={Pick("100K", "3M")}"] : [];
        string[] settings =
        [
            $"deployment.containers=[{containers}]", $"network={(hasRegions ? "wan-3-regions" : Pick("lan-1g", "lan-10g"))}",
            $"consensus={{electionTimeout: {(hasRegions ? "600ms" : "200ms")}, heartbeat: {(hasRegions ? "100ms" : "50ms")}}}",
            $"costs={{base: skylake-2ghz, diskReadIops: {Pick("3K", "20K")}/s, diskBandwidth: {Pick(60, 300)}MB/s}}",
            $"storage={{state: {Pick("disk, cache: 16MB", "disk, cache: 64MB", "memory", "memory, checkpointInterval: 5s")}}}",
            $"storage.accountSize={Pick("125B", "125B", "1KB", "8KB")}", $"workload.accounts.count={Pick("10K", "300K", "2M")}",
            $"workload.client.protocol={Pick("driver", "http", "grpc", "grpc-batch")}", $"workload.queries.perTransaction={Pick(0, 0, 1, 3)}",
            $"crypto.scheme={Pick("ed25519", "ed25519", "ml-dsa-44")}", $"batching.maxDelay={Pick(20, 50)}ms",
            $"thresholds=[finality.{Pick("p95", "p99")} < {(hasRegions ? "1s" : Pick("200ms", "500ms"))}]",
            .. mix.Length == 0 ? [] : new[] { $"workload.mix=[{{name: pay, share: {mix}}}]" }, .. records,
        ];
        string arrival = Pick("poisson", "poisson", "trace", "{burst: {factor: 3, on: 1s, off: 3s}}", "{burst: {factor: 2, on: 2s, off: 10s}}");
        int peak = Pick(2, 3, 4, 5), height = Pick(2, 4);
        int[] trace = arrival == "trace" ? [.. Enumerable.Range(0, LoadSeconds / 2).Select(step => step == peak ? height : 1)] : [];
        string[] questions =
        [
            Pick("disk=nvme", "cores=4", "processor=epyc-milan", "network=lan-25g", "business=3", "validator-nodes=5"),
            Pick("clients=grpc-batch", "signatures=ml-dsa-65", "accounts=1M", "queries=2", "store=memory", "contract=50us"),
        ];
        // Between regions, a higher load would need an order of dozens of machines.
        int tps = Math.Min(Pick(300, 1_000, 3_000, 8_000), hasRegions ? 1_000 : 8_000);
        return new DrawnNeed(settings, tps, arrival, trace) { Questions = questions };
    }

    public static LoadedScenario Read(string text, string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(text, "drawn.yaml", overrides);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return new LoadedScenario("drawn.yaml", overrides, reading.Experiment, reading);
    }

    /// <summary>Advice must hold with any leader, and one in the last region is slowest.</summary>
    public static bool StartsWithFarthestLeader(ExperimentDefinition experiment) =>
        experiment.Deployment.Containers.All(container => container.Region != Regions[^1])
        || experiment.Deployment.ContainerOf(FirstLeader.Of(experiment, CancellationToken.None)).Region == Regions[^1];

    /// <summary>The user's own load at a mean rate, for a multiple of the scenario's time. A trace repeats.</summary>
    public string[] Load(double tps, int times)
    {
        string rates = string.Join(", ", Enumerable.Repeat(Trace, times).SelectMany(trace => trace));
        return
        [
            Invariant($"warmup={WarmupSeconds}s"), Invariant($"duration={(times * LoadSeconds) - WarmupSeconds}s"), "drain=3s",
            $"workload.arrival={(Trace.Length == 0 ? Arrival : $"{{rates: [{rates}], step: 2s}}")}",
            Invariant($"workload.stages=[{{rate: 0/s, for: 2s}}, {{rate: {tps:0.##}/s, for: rest}}]"),
        ];
    }
}
