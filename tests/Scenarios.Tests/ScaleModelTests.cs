using System.Collections;
using System.Reflection;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests;

public sealed class ScaleModelTests
{
    private const double Factor = 8;

    /// <summary>Gives every time and rate of an experiment a value other than zero, together with <see cref="Arrivals"/>.</summary>
    private const string Everything = """
        schema: aurigraph.sim/1
        name: everything
        deployment:
          hosts: [ { id: h, cores: 64, memory: 64GB, nic: 1Gbps, disk: { bandwidth: 100MB/s, syncLatency: 1ms } } ]
          containers:
            - { role: validator, count: 6, cores: 2, memory: 1GB, host: h }
            - { role: business, cores: 2, memory: 1GB }
        network:
          nic: 1Gbps
          default: { latency: 1ms, bandwidth: 1Gbps }
          links: [ { from: validator-1, to: business-1, latency: { distribution: lognormal, median: 4ms, sigma: 0.1 } } ]
          messageBatching: { maxDelay: 1ms }
        consensus: { heartbeatJitter: 1ms, appendDelay: 1ms }
        storage: { state: memory, checkpointInterval: 10s, retention: 1m }
        runtime: { startup: 1s, pauses: { every: 2s, length: 1ms } }
        workload:
          client: { latency: 1ms }
          operations: { model: register }
          stages: [ { rate: 100/s, for: 1s }, { rampTo: 200/s, over: 1s }, { rate: 200/s, for: rest } ]
        faults:
          - { from: 1s, every: 9s, until: 20s, crash: validator-1, restartAfter: 1s }
          - { at: 2s, restart: validator-1 }
          - { at: 3s, partition: [[validator-1], [rest]], for: 1s }
          - { at: 4s, isolate: leader, for: 1s }
          - { at: 5s, slow: leader, cpu: 0.5, for: 1s }
          - { at: 6s, pause: leader, for: 1s }
          - { at: 7s, stall: leader, for: 1s }
          - { at: 8s, diskError: leader, for: 1s }
          - { at: 9s, clock: leader, jump: 1s, for: 1s }
          - { at: 10s, memory: leader, take: 1MB, for: 1s }
          - { at: 11s, link: { from: validator-1, to: validator-2 }, latency: 9ms, bandwidth: 1Mbps, for: 1s }
          - { at: 12s, duplicate: leader, for: 1s }
          - { at: 13s, join: validator-6 }
        """;

    private static readonly string[][] Arrivals =
    [
        ["workload.arrival={ burst: { factor: 2, on: 1s, off: 2s } }", "workload.retry={ after: 1s, max: 2, timeout: 2s }"],
        ["workload.arrival={ closed: { clients: 2, think: 5ms } }"],
        ["live.maxStreamAge=10min", "storage.nonces=ordered"],
        ["simulation.detail=full", "workload.accounts.count=1K", "faults=[ { at: 1s, clock: leader, behind: 1s, for: 1s } ]"],
    ];

    /// <summary>Types whose times and rates belong to the machine, and so cannot stretch.</summary>
    private static readonly Type[] RealTypes = [typeof(CostTable), typeof(HostDisk)];

    private static readonly string[] RealValues = ["Deployment.QuotaPeriod"];
    private static readonly Type[] Quantities = [typeof(Duration), typeof(Rate), typeof(Bandwidth), typeof(LatencyModel)];

    [Fact]
    public void Every_time_and_rate_of_an_experiment_is_scaled_or_belongs_to_the_machine()
    {
        HashSet<string> scaled = [];
        foreach (string[] arrival in Arrivals)
        {
            foreach (((string name, double full), (_, double slow)) in
                Paces(Read(arrival).Experiment!).Zip(Paces(Read([.. arrival, $"live.slowdown={Factor}"]).Experiment!)))
            {
                Assert.True(slow == (RealValues.Contains(name) ? full : full * Factor), $"{name} is {full}, and {slow} in the model.");
                if (full != 0)
                    scaled.Add(name);
            }
        }

        Assert.Empty(Declared(typeof(ExperimentDefinition), []).Except(scaled));
    }

    [Fact]
    public void Costs_and_the_disks_of_hosts_do_not_stretch()
    {
        (ExperimentDefinition full, ExperimentDefinition slow) = (Read().Experiment!, Read("live.slowdown=8").Experiment!);

        Assert.Equal(ExperimentText.Of(full.Costs), ExperimentText.Of(slow.Costs));
        Assert.Equal(full.Deployment.Hosts[0].Disk, slow.Deployment.Hosts[0].Disk);
        Assert.Equal(full.Consensus.SnapshotRate.Bytes / 8, slow.Consensus.SnapshotRate.Bytes);
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData("chaos={}")]
    public void The_resolved_scenario_gives_the_same_model_again(string change)
    {
        ScenarioReading first = Read("faults=[]", change, "live.slowdown=2.5");
        ScenarioReading again = ScenarioReader.ReadText(first.ResolvedYaml, "resolved.yaml");

        Assert.Equal(Duration.FromSeconds(75), again.Experiment!.Duration);
        Assert.Equal(ExperimentText.Of(first.Experiment), ExperimentText.Of(again.Experiment));
    }

    [Theory]
    [InlineData("finality.p95 < 200ms", 2_000)]
    [InlineData("node.lagMs.p95.max < 1s", 10_000)]
    [InlineData("committedTps >= 1K", 100)]
    [InlineData("electionsPerHour < 5", 0.5)]
    [InlineData("elections < 5", 5)]
    [InlineData("node.memoryPeak.max < 1KB", 1_000)]
    public void Only_limits_on_times_and_rates_follow_the_model(string threshold, double limit) =>
        Assert.Equal(limit, Read($"thresholds=['{threshold}']", "live.slowdown=10").Experiment!.Thresholds[0].Limit);

    [Theory]
    [InlineData("0.5", "`0.5` is too small; it must be at least 1")]
    [InlineData(".nan", "a number")]
    [InlineData("auto", "`auto` is not a number")]
    [InlineData("2000", "more than a day; use at most 1920")]
    public void A_slowdown_that_cannot_work_is_refused(string factor, string expected)
    {
        ScenarioError error = Assert.Single(ScenarioReader.ReadText(Everything, "a.yaml", [$"live.slowdown={factor}"]).Errors);

        Assert.Equal("live.slowdown", error.Path);
        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    private static ScenarioReading Read(params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Everything, "everything.yaml", overrides);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return reading;
    }

    /// <summary>Each time of an object, and the inverse of each rate.</summary>
    private static IEnumerable<(string Name, double Pace)> Paces(object? value, string name = "") => value switch
    {
        Duration time => [(name, time.Nanoseconds)],
        LatencyModel latency => [(name, latency.Mean.Nanoseconds)],
        Rate rate => [(name, 1 / rate.PerSecond)],
        Bandwidth bandwidth => [(name, 1 / bandwidth.BytesPerSecond)],
        null or string => [],
        IEnumerable items => items.Cast<object>().SelectMany(item => Paces(item, name)),
        _ => Fields(value.GetType()).SelectMany(field => Paces(field.GetValue(value), NameOf(field))),
    };

    /// <summary>The times and rates that a type can hold, also in its parts and their subtypes.</summary>
    private static string[] Declared(Type type, HashSet<Type> seen) => !seen.Add(type) ? [] :
    [
        .. type.GenericTypeArguments.SelectMany(part => Declared(part, seen)),
        .. IsOurs(type) ? type.Assembly.GetTypes().Where(t => t.IsSubclassOf(type)).SelectMany(t => Declared(t, seen)) : [],
        .. Fields(type).SelectMany(field => field.FieldType.GenericTypeArguments.Append(field.FieldType).Any(Quantities.Contains)
            ? [NameOf(field)] : Declared(field.FieldType, seen)),
    ];

    private static IEnumerable<FieldInfo> Fields(Type? type) => type is null || !IsOurs(type) || type.IsEnum || RealTypes.Contains(type)
        ? []
        : type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)
            .Concat(Fields(type.BaseType));

    private static bool IsOurs(Type type) => type.Namespace?.StartsWith("Aurigraph.", StringComparison.Ordinal) == true;

    private static string NameOf(FieldInfo field) => $"{field.DeclaringType!.Name}.{field.Name.TrimStart('<').Split('>')[0]}";
}
