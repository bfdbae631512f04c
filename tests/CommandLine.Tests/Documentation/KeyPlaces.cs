namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Where in a scenario a key of the reference can stand.</summary>
internal static class KeyPlaces
{
    private const string Hosts = "deployment.hosts=[{ id: h, cores: 8, memory: 8GB }]";
    private const string SitedHosts = "deployment.hosts=[{ id: h, cores: 8, memory: 8GB, organisation: o, zone: z, region: r }]";
    private const string Reads = "costs={ diskReadIops: 700/s, diskReadLatency: 3ms, diskQueueDepth: 2 }";
    private const string OnHost = "deployment.containers[0].host=h";
    private const string Volume = "deployment.containers[0].volume={}";
    private const string Ends = "from: validator-1, to: validator-2";
    private const string Disk = "costs={ diskBandwidth: 7MB/s, diskSyncLatency: 3ms }";
    private const string ApplicationCosts = "costs={ application: { name: a, version: 1, kinds: [ { name: k, cpu: 1us } ] } }";

    private static readonly string[] FullDetail = ["simulation.detail=full", "workload.accounts.count=1K"];

    /// <summary>The start of a key, what replaces it in an override, and the overrides that make the place. The first match counts. What
    /// keys inherit has unusual values, so that a constant cannot pass for it.</summary>
    private static readonly (string Start, string? Path, string[] Overrides)[] Places =
    [
        ("deployment.containers[].networkHost", null, [Hosts, OnHost]),
        ("deployment.containers[].organisation", null, [SitedHosts, OnHost]),
        ("deployment.containers[].zone", null, [SitedHosts, OnHost]),
        ("deployment.containers[].region", null, [SitedHosts, OnHost]),
        ("deployment.containers[].volume.read", null, [Hosts, OnHost, Volume, Reads, "storage.cache=64KB"]),
        ("deployment.containers[].volume.queueDepth", null, [Hosts, OnHost, Volume, Reads, "storage.cache=64KB"]),
        ("deployment.containers[].volume.", null, [Hosts, OnHost, Volume, Disk]),
        ("deployment.hosts[].disk.read", null, [Hosts, OnHost, Reads, "storage.cache=64KB"]),
        ("deployment.hosts[].disk.queueDepth", null, [Hosts, OnHost, Reads, "storage.cache=64KB"]),
        ("deployment.hosts[].", null, [Hosts, OnHost, Disk, "network={ nic: 9Mbps }"]),
        ("deployment.infrastructure[].", null, [Hosts, "deployment.infrastructure=[{ name: other, host: h }]"]),
        ("deployment.containers[].count", "deployment.containers[1].count", []),
        ("deployment.containers[].follow", "deployment.containers[2].follow",
            ["deployment.containers[2]={ role: slim, cores: 1, memory: 1GB }"]),
        ("deployment.containers[].", null,
            ["storage={ cache: 7MB, writeBuffer: 3MB, writeBuffers: 5 }", "runtime.base=9MB", "node={ threads: 7, threadStack: 9KB }"]),
        ("network.latencyMatrix.", null,
            ["network={ latencyMatrix: { file: FOLDER/pings.csv } }", "deployment.containers[0].region=a",
                "deployment.containers[1].region=b"]),
        ("network.links[].", null,
            [$"network={{ default: {{ latency: 3ms, loss: 0.01, bandwidth: 9Mbps }}, links: [{{ {Ends} }}] }}"]),
        ("network.regions", null, ["network=FOLDER/net.yaml"]),
        ("network.", null, ["network={}"]),
        ("LATENCY(exponential).", "network.default.latency.", ["network.default.latency={ distribution: exponential, mean: 1ms }"]),
        ("costs.diskReadBandwidth", null, [Disk]),
        ("costs.diskBandwidth", null, ["costs={ diskReadBandwidth: 7MB/s }"]),
        ("costs.stateBytesPerTransaction", null, ["costs={}", "storage.writeBuffer=16KB"]),
        ("costs.storeMergePerRecordByte", null, ["costs={ base: epyc-milan }"]),
        ("costs.application.factor", null, [ApplicationCosts]),
        ("costs.application.kinds[].", null, [ApplicationCosts]),
        ("costs.kernel.", null, ["costs={ kernel: {} }"]),
        ("costs.", null, ["costs={}"]),
        ("COST.", "costs.hashConstant.", ["costs={ hashConstant: { value: 1us } }"]),
        ("UNCERTAIN.range", "batching.maxDelay.range", ["batching.maxDelay={ value: 2ms, among: [2ms, 9ms], source: guess }"]),
        ("UNCERTAIN.", "batching.maxDelay.", ["batching.maxDelay={ value: 2ms, range: [1ms, 9ms], source: guess }"]),
        ("workload.arrival(trace).", null, ["workload.arrival={ trace: FOLDER/load.csv }", "warmup=300ms", "duration=1s"]),
        ("workload.arrival(closed).", null, ["workload.arrival={ closed: { clients: 2, think: 5ms } }"]),
        ("workload.arrival(rates).", null, ["workload.arrival={ rates: [300, 200] }"]),
        ("simulation.changedCalls", null, FullDetail),
        ("simulation.closing", null, ["safety.liveness=on"]),
        ("simulation.constants", null, FullDetail),
        ("simulation.damagedBodies", null, FullDetail),
        ("simulation.founding", null, FullDetail),
        ("simulation.irregular", null, FullDetail),
        ("simulation.segmentSize", null, FullDetail),
        ("workload.mix[].records.creates", null, ["workload.mix=[ { name: a, share: 100%, records: { reads: 1, size: 1KB } } ]"]),
        ("workload.mix[].records.", null, ["workload.mix=[ { name: a, share: 100%, records: { creates: 1, size: 1KB } } ]"]),
        ("workload.mix[].", null, ["workload.mix=[ { name: a, share: 100% } ]", "workload.transactionSize=300B"]),
        ("workload.records", null, ["application=trial-records"]),
        ("workload.retry.", null, ["workload.retry={ after: 10ms, max: 2 }", Fault("pause: business-1")]),
        ("workload.operations.", null, ["workload.operations={ model: key-value }"]),
        ("faults[].until", null, ["faults=[{ from: 300ms, every: 200ms, pause: validator-1, for: 50ms }]"]),
        ("faults[](crash).restartAfter", null, ["faults=[{ at: 500ms, crash: validator-1 }]"]),
        ("faults[](crash).", null, ["faults=[{ at: 500ms, crash: validator-1, restartAfter: 100ms }]"]),
        ("faults[](partition).", null, [Fault("partition: [[validator-1], [rest]]")]),
        ("faults[](slow).cpu", null, [Fault("slow: leader, disk: 0.5")]),
        ("faults[](slow).", null, [Fault("slow: leader, cpu: 0.5")]),
        ("faults[](clock).jump", null, [Fault("clock: leader, rate: 2")]),
        ("faults[](clock).", null, [Fault("clock: leader, jump: 1s")]),
        ("faults[](link).latency", null, ["network={ default: { latency: 3ms } }", LinkFault("loss: 0.1")]),
        ("faults[](link).", null, ["network={ default: { loss: 0.05 } }", LinkFault("latency: 9ms")]),
        ("chaos.", null, ["chaos={}", "duration=200s"]),
        ("live.postgres.", null,
            ["deployment.containers[2]={ role: slim, cores: 1, memory: 1GB }", "live.postgres={ at: '127.0.0.1:5432' }"]),
        ("live.", null, ["live={}"]),
    ];

    /// <summary>The files that overrides name.</summary>
    public static IReadOnlyList<(string Name, string Text)> Files { get; } =
    [
        ("pings.csv", "from,to,rtt\na,b,8\n"),
        ("load.csv", "time,errors,total,count\n0,9,1,5\n1,1,7,5\n2,4,2,5\n"),
        ("net.yaml", "links: [{ from: a, to: b, latency: 1ms }]\n"),
    ];

    /// <summary>The path that sets a key, and the overrides that must come first.</summary>
    public static (string Path, string[] Overrides) Of(string key)
    {
        string[] fault = [.. TextSearch.All(key, @"^faults\[\]\((?<it>\w+)").Select(kind => Fault($"{kind}: leader"))];
        (string start, string? path, string[] overrides) =
            Places.FirstOrDefault(p => key.StartsWith(p.Start, StringComparison.Ordinal), ("", null, fault));
        string whole = (path ?? start) + key[start.Length..];
        return (TextSearch.For(@"\(\w+\)").Replace(whole, "").Replace("[]", "[0]", StringComparison.Ordinal), overrides);
    }

    private static string LinkFault(string keys) => Fault($"link: {{ from: business-1, to: validator-1 }}, {keys}");

    private static string Fault(string keys) => $"faults=[{{ at: 500ms, for: 400ms, {keys} }}]";
}
