using System.Text.RegularExpressions;
using Aurigraph.Scenarios;

namespace Aurigraph.Fuzzing.Tests;

/// <summary>Every key of the scenario format is drawn with several values, or is listed here with a reason.</summary>
public sealed partial class DrawnKeysTests
{
    private static readonly (string Reason, string[] Keys)[] NotDrawn =
    [
        ("Seeds select only one application, which has one earlier version.", ["application", "execution.earlierVersions[].version"]),
        ("It describes or judges a run, and no node sees it.",
            ["schema", "description", "warmup", "thresholds", "safety", "capsule", "deployment.name", "machine.uncertainty",
                "workload.meanShare"]),
        ("It is another way to write a time that is drawn.", ["workload.mix[].cpu("]),
        ("Every simulated seed needs it, or could pass without executing anything.", ["simulation.closing"]),
        ("It has only one value in this version.", ["consensus.groups"]),
        ("It is replaced by the faults that it draws.", ["chaos"]),
        ("It only takes cores or memory from a host, as drawn `slow` and `memory` faults do.",
            ["deployment.infrastructure", "workload.client.host"]),
        ("It only changes how long work takes or how much it holds. The speeds of cores and disks are drawn.",
            ["costs", "workload.client.tls", "storage.readAhead", "workload.records.added"]),
        ("It only changes how long messages take. The default link and `link` faults are drawn.",
            ["deployment.containers[].region", "deployment.containers[].networkHost", "network.regions", "network.latencyMatrix",
                "network.links", "deployment.hosts[].region"]),
        ("It is another way to write keys that are drawn.", ["network.base"]),
        ("It gives a container a disk of its own, as having no host does. The speeds and sizes of such disks are drawn.",
            ["deployment.containers[].volume"]),
        ("It says where a rollout keeps data, and no run uses it.", ["deployment.hosts[].dataPath", "deployment.containers[].dataPath"]),
        ("It is a name for bills and faults, which no node knows. Faults of several containers are drawn.",
            ["deployment.containers[].organisation", "deployment.containers[].zone", "deployment.hosts[].organisation",
                "deployment.hosts[].zone", "deployment.hosts[].machine"]),
        ("It is another shape of a time that is drawn.",
            ["network.default.latency(", "network.local.latency(", "runtime.pauses.every(", "runtime.pauses.length("]),
        ("It is another shape of the load. Bursts and ramps are drawn.", ["workload.arrival(trace)", "workload.arrival(rates)"]),
        ("It replaces a key for some containers, and that key is drawn.",
            ["deployment.containers[].runtime", "deployment.containers[].node.threadStack"]),
        ("It says where a node is, or whom it trusts. A run chooses its own, and a simulation has no use for it.",
            ["deployment.hosts[].address", "live.cluster", "live.listen", "live.basePort", "live.addresses", "live.certificates",
                "live.secret", "live.token", "live.accountSecret", "live.access"]),
        ("It chooses between protocol versions, and this release speaks only one.", ["live.protocolVersion", "faults[](crash).upgrade"]),
        ("It needs another server, or a client of another protocol.", ["live.postgres", "live.redis", "live.jaeger", "live.grpcPort",
            "live.maxStreamAge"]),
        ("It makes a scale model, which hides what happens at full size.", ["live.slowdown", "live.coreShare"]),
        ("It gives real processes the hardware that every simulation has.", ["live.emulateHardware"]),
    ];

    [Fact]
    public void Every_key_is_drawn_with_several_values_or_excluded_with_a_reason()
    {
        ILookup<string, string> values = DrawnSeeds.Simulated.Concat(DrawnSeeds.Live)
            .SelectMany(ValuesOf)
            .Select(v => (Key: Plain(v.Key), v.Value)).Distinct().ToLookup(v => v.Key, v => v.Value, StringComparer.Ordinal);
        IEnumerable<string> keys = ScenarioKeyTable.Paths.Where(path => !Excluded().Any(e => IsWithin(path, e)) && !IsGroup(path));

        string[] missing = [.. keys.Select(Plain).Distinct(StringComparer.Ordinal).Where(key => values[key].Count() < 2)];

        Assert.True(missing.Length == 0,
            $"Draw these keys in engine/Tools/Fuzzing/Drawing, or say here why not: {string.Join(", ", missing)}");
    }

    [Fact]
    public void Every_excluded_key_exists() =>
        Assert.All(Excluded(), excluded => Assert.Contains(ScenarioKeyTable.Paths, path => IsWithin(path, excluded)));

    /// <summary>A resolved scenario spells each value in one way, but leaves out the defaults of a few keys.</summary>
    private static IEnumerable<KeyValuePair<string, string>> ValuesOf(ScenarioReading reading) =>
        ScenarioValues.Of(reading.ResolvedYaml).UnionBy(ScenarioValues.Of(reading.OwnYaml), v => v.Key, StringComparer.Ordinal);

    private static IEnumerable<string> Excluded() => NotDrawn.SelectMany(n => n.Keys);

    private static bool IsGroup(string path) => ScenarioKeyTable.Paths.Any(other => other != path && IsWithin(other, path));

    private static bool IsWithin(string path, string outer) => path.StartsWith(outer, StringComparison.Ordinal)
        && (path.Length == outer.Length || outer[^1] == '(' || path[outer.Length] is '.' or '[' or '(');

    /// <summary>A path without the indexes of lists and the kinds of groups.</summary>
    private static string Plain(string path) => Marks().Replace(path, "");

    [GeneratedRegex(@"\[[0-9]*\]|\([^)]*\)", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Marks();
}
