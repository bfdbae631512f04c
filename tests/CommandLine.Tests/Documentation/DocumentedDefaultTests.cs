using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Tests;
using YamlDotNet.RepresentationModel;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>For each row of docs/reference/scenario-keys.md, leaving the key out must do the same as writing the default that the row
/// states.</summary>
public sealed class DocumentedDefaultTests : IDisposable
{
    private const string Required = """
        schema: aurigraph.sim/1
        name: defaults
        deployment:
          containers: [ { role: validator, count: 3, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB } ]
        workload: { stages: [ { rate: 300/s, for: rest } ] }
        """;

    private static readonly string[] Short = ["warmup=300ms", "duration=1s", "drain=1s"];

    private static readonly Dictionary<string, string[]> Rows = new ReferencePage("docs/reference/scenario-keys.md").Lines
        .Where(l => l.StartsWith("| `", StringComparison.Ordinal)).Select(ReferencePage.Cells)
        .Where(r => r[2] is not ("required" or "not yet")).ToDictionary(r => r[0]);

    /// <summary>What defaults in words amount to at the places of <see cref="KeyPlaces"/>.</summary>
    private static readonly Dictionary<string, string> InWords = new()
    {
        ["description: empty"] = "''",
        ["deployment.name: name in the catalog or of the file, or `inline`"] = "inline",
        ["costs.name: name in the catalog or of the file, or `inline`"] = "inline",
        ["deployment.containers[].networkHost: from `host`"] = "h",
        ["deployment.hosts[].nic: from `network`"] = "9Mbps",
        ["deployment.hosts[].disk: from `costs`"] = "{ bandwidth: 7MB/s, syncLatency: 3ms }",
        ["deployment.hosts[].disk.bandwidth: from `costs`"] = "7MB/s",
        ["deployment.hosts[].disk.syncLatency: from `costs`"] = "3ms",
        ["deployment.hosts[].disk.readIops: from `costs`"] = "700/s",
        ["deployment.hosts[].disk.readLatency: from `costs`"] = "3ms",
        ["deployment.hosts[].disk.queueDepth: from `costs`"] = "2",
        ["deployment.containers[].organisation: from `host`"] = "o",
        ["deployment.containers[].zone: from `host`"] = "z",
        ["deployment.containers[].region: from `host`"] = "r",
        ["deployment.containers[].volume.bandwidth: from `costs`"] = "7MB/s",
        ["deployment.containers[].volume.syncLatency: from `costs`"] = "3ms",
        ["deployment.containers[].volume.readIops: from `costs`"] = "700/s",
        ["deployment.containers[].volume.readLatency: from `costs`"] = "3ms",
        ["deployment.containers[].volume.queueDepth: from `costs`"] = "2",
        ["network.regions: those of its links, if the network is a separate file"] = "[a, b]",
        ["costs.diskReadBandwidth: `diskBandwidth` if this table sets it, else from `base`"] = "7MB/s",
        ["costs.stateBytesPerTransaction: from `base`, else the size of the accounts"] = "250B",
        ["costs.storeMergePerRecordByte: from `base`, else the costs of accounts"] = CostIn("epyc-milan", "storeMergePerRecordByte"),
        ["storage.mergeThreads: one for every two cores and every 256 MB, from 1 to 16"] = "1",
        ["costs.verifySignature: from `base`"] = $"{{ ed25519: {ReferenceCost("ed25519")} }}",
        ["costs.verifyGroupSpeedup: from `base`, else 1"] = "1",
        ["costs.application.factor: from `base`, else 1"] = "1",
        ["costs.application.kinds[].declined: 0%"] = "0%",
        ["workload.records: 1,000 records, if the load uses any"] = "{ existing: 1000 }",
        ["workload.records.ranks: the number of records"] = "1000",
        ["workload.meanShare: what the stages and the trace show"] = "100%",
        ["workload.mix[].size: `workload.transactionSize`, or enough to carry the values that it writes"] = "300B",
        ["execution: the program's version executes every call"] = "{ earlierVersions: [], skippedCalls: [] }",
        ["COST.uncertainty: none"] = "0%",
        ["observers: validators serve them directly"] = "{ dissemination: direct }",
        ["observers.maxDelay: 5ms, or 100ms in a tree"] = "5ms",
        ["workload.retry.timeout: for ever"] = "1h",
        ["faults[].until: the end of the run"] = "2300ms",
        ["faults[](crash).restartAfter: no restart"] = "1h",
        ["faults[](link).latency: unchanged"] = "3ms",
        ["faults[](link).loss: unchanged"] = "0.05",
        ["faults[](link).bandwidth: unchanged"] = "unlimited",
        ["chaos.from: the end of the warm-up"] = "300ms",
        ["chaos.until: the end of the load"] = "200300ms",
        ["simulation.segmentSize: 64MiB, as on a live node"] = "64MiB",
        ["live: a cluster on this machine"] = "{ listen: 127.0.0.1 }",
        ["UNCERTAIN.distribution: `loguniform`, or `uniform` if the range starts at 0"] = "loguniform",
    };

    /// <summary>Keys whose default is held as "no value", so that only a run shows what it means.</summary>
    private static readonly string[] DecidedInTheRun =
    [
        "deployment.containers[].networkHost", "deployment.containers[].volume.bandwidth", "deployment.containers[].volume.syncLatency",
        "deployment.containers[].volume.readIops", "deployment.containers[].volume.readLatency",
        "deployment.containers[].volume.queueDepth",
        "deployment.hosts[].nic", "deployment.hosts[].disk", "deployment.hosts[].disk.bandwidth", "deployment.hosts[].disk.syncLatency",
        "deployment.hosts[].disk.readIops", "deployment.hosts[].disk.readLatency", "deployment.hosts[].disk.queueDepth",
        "costs.diskReadBandwidth", "costs.stateBytesPerTransaction", "workload.retry.timeout", "faults[].until",
        "faults[](crash).restartAfter", "faults[](link).latency", "faults[](link).loss", "faults[](link).bandwidth", "storage.readAhead",
        "simulation.changedCalls", "workload.records.ranks", "workload.meanShare", "storage.mergeThreads",
    ];

    private readonly ScenarioFolder _folder = new();

    public DocumentedDefaultTests()
    {
        foreach ((string name, string text) in KeyPlaces.Files)
            File.WriteAllText(_folder[name], text);
    }

    public static TheoryData<string> Keys => [.. Rows.Keys.Where(k => !IsAbsent(k))];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Keys))]
    public void Leaving_a_key_out_does_what_its_documented_default_does(string key)
    {
        (string path, string[] place) = KeyPlaces.Of(key);
        string[] before = [.. Short.Where(s => !s.StartsWith(key + "=", StringComparison.Ordinal)), .. place];
        LoadedScenario without = Read(before);
        LoadedScenario with = Read([.. before, $"{path}={Value(key, place)}"]);

        // A run sees nothing but the experiment, so equal experiments behave alike.
        Func<LoadedScenario, object> behaviour = DecidedInTheRun.Contains(key) ? Run : s => s.Experiment;
        Assert.Equal(ExperimentText.Of(behaviour(with)), ExperimentText.Of(behaviour(without)));
    }

    [Fact]
    public void Keys_without_a_default_stay_unset() => Assert.All(Rows.Keys.Where(IsAbsent), key =>
    {
        (string path, string[] place) = KeyPlaces.Of(key);
        var resolved = new YamlStream();
        resolved.Load(new StringReader(Read(place).Reading.ResolvedYaml));
        YamlNode? node = resolved.Documents[0].RootNode;
        foreach (string name in path.Split('.', '['))
        {
            node = node is YamlSequenceNode list ? list.FirstOrDefault()
                : (node as YamlMappingNode)?.FirstOrDefault(entry => entry.Key.ToString() == name).Value;
        }
        Assert.Null(node);
    });

    /// <summary>Whether the default is that there is nothing, which a file cannot write.</summary>
    private static bool IsAbsent(string key) => !InWords.ContainsKey($"{key}: {Rows[key][2]}") && Empty(key) is null
        && TextSearch.For("^(none|this or)").IsMatch(Rows[key][2]);

    private static string? Empty(string key) => Rows[key] switch
    {
        [_, _, "defaults of its keys", _] => "{}",
        // This group has a required key, so it cannot be empty.
        ["workload.mix[].records", ..] => null,
        [_, "group", "none", _] when key.Contains("[]", StringComparison.Ordinal) => "{}",
        [_, var type, "none", _] when type.StartsWith("list", StringComparison.Ordinal) && char.IsLower(key[0]) => "[]",
        _ => null,
    };

    private static string Value(string key, string[] place)
    {
        (string stated, string name) = (Rows[key][2], key.Split('.')[^1]);
        return InWords.GetValueOrDefault($"{key}: {stated}") ?? Empty(key) ?? stated switch
        {
            "from `base`" or "from `base`, else 0" => ReferenceCost(name),
            "from `storage`" or "from `runtime`" or "from `node`" or "from `default`" =>
                TextSearch.All(string.Join(' ', place), $@"\b{name}(: |=)(?<it>[\w.]+)").Single(),
            "all of them" => $"[{string.Join(", ", TextSearch.All(Rows[key][1], @"`(?<it>\w+)`"))}]",
            _ => TextSearch.All(stated, @"^(`(?<it>[^`]+)`(, default only)?|(?<it>\d\w*))$").SingleOrDefault()
                ?? throw new InvalidOperationException($"Add to {nameof(InWords)} what \"{key}: {stated}\" amounts to."),
        };
    }

    private static string ReferenceCost(string name) => CostIn("reference", name);

    private static string CostIn(string table, string name) => TextSearch.All(
        File.ReadAllText(RepositoryFolder.PathOf($"scenarios/catalog/costs/{table}.yaml")), $"^ *{name}: (?<it>.*)").Single();

    private static object Run(LoadedScenario scenario)
    {
        RunResult result = Simulator.Run(scenario, null, null, CancellationToken.None).Result;
        Assert.True(result.Throughput.Final > 0);
        return new { result.Finality, result.Containers, result.Storage, result.Health, result.TraceHash };
    }

    private LoadedScenario Read(string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Required, _folder["defaults.yaml"],
            [.. overrides.Select(o => o.Replace("FOLDER", _folder.Path, StringComparison.Ordinal))]);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return new LoadedScenario("defaults.yaml", overrides, reading.Experiment, reading);
    }
}
