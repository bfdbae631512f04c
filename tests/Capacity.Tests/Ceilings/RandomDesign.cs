using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Capacity.Tests.Ceilings;

/// <summary>A small random design in which one resource is scarce. Its ceiling is a few thousand transactions a second, and its buffers
/// are small, so that a short run reaches the steady state.</summary>
internal sealed class RandomDesign
{
    /// <summary>The scarce resources take turns, and so do state in memory and on disk. The length is odd, so each meets both.</summary>
    private static readonly string[] Scarce =
    [
        Resources.AdmissionCpu, Resources.ValidatorCpu, Resources.DiskBandwidth, Resources.StoreMerging, Resources.Apply,
        Resources.LeaderEgress, Resources.OriginEgress, Resources.EventLoop, Resources.HostCpu, Resources.Checkpoints,
        Resources.SerialSection, Resources.StoreReads, Resources.InFlightCap, Resources.Mempool, Resources.BodyWindow,
    ];

    private readonly SeededGenerator _random;
    private readonly string _resource;
    private readonly bool _onDisk;
    private readonly double _tps;

    private RandomDesign(ulong seed, int index)
    {
        _random = new SeededGenerator(seed).Derive("design", index);
        _resource = Scarce[index % Scarce.Length];
        _onDisk = index % 2 == 0 || _resource == Resources.StoreReads;
        _tps = Between(1_000, 3_000);
    }

    public static (ExperimentDefinition Experiment, string Scarce) Of(ulong seed, int index)
    {
        var design = new RandomDesign(seed, index);
        string text = design.Plentiful();
        Func<double, string[]> scarcity = design.Scarcity();
        double amount = 1;
        for (int step = 0; step < 4; step++)
            amount *= design._tps / Given.Ceiling(Read(text, scarcity(amount)), design._resource).Tps;
        return (Read(text, scarcity(amount)), design._resource);
    }

    private static ExperimentDefinition Read(string text, string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(text, "design.yaml", overrides);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return reading.Experiment;
    }

    private string Plentiful()
    {
        bool fillsSlowly = _resource is Resources.DiskBandwidth or Resources.StoreMerging or Resources.Checkpoints;
        string host = _resource == Resources.HostCpu ? ", host: h1" : "";
        string hosts = host.Length > 0 ? "[ { id: h1, cores: 4, memory: 64GB } ]" : "[]";
        return Invariant($$"""
            schema: aurigraph.sim/1
            name: design
            seed: {{Whole(1, 1_000_000)}}
            warmup: {{(fillsSlowly ? 8 : 4)}}s
            duration: {{(fillsSlowly ? 20 : 10)}}s
            drain: 100ms
            safety: { checks: off }
            deployment:
              hosts: {{hosts}}
              containers:
                - { role: validator, count: {{Whole(3, 4)}}, nodes: {{Whole(1, 2)}}, cores: {{Whole(2, 4)}}, memory: 4GB{{host}} }
                - { role: business, count: {{Whole(1, 2)}}, cores: {{Whole(1, 3)}}, memory: 4GB }
                - { role: slim, cores: 1, memory: 4GB }
            network: { nic: 10Gbps, default: { latency: {{Between(100, 1_000):F0}}us } }
            consensus: { electionTimeout: 600ms, heartbeat: 100ms }
            batching: { maxDelay: {{Whole(10, 30)}}ms }
            mempool: { maxTransactions: {{_tps * Between(0.5, 1):F0}} }
            storage:
              state: {{(_onDisk ? "disk" : "memory")}}
              cache: {{Between(1, 8):F1}}MB
              writeBuffer: {{Between(200, 600):F0}}KB
              writeBuffers: {{Whole(1, 2)}}
            workload:
              transactionSize: {{Whole(200, 700)}}B
              accounts: { count: {{Between(50_000, 500_000):F0}}, skew: {{(Whole(0, 1) == 0 ? "none" : "{ zipf: 0.8 }")}} }
              stages: [ { rate: 1/s, for: rest } ]
            costs: { base: free, {{Costs()}} }
            """);
    }

    /// <summary>Each cost is within a factor of 2 of a usual one, in nanoseconds.</summary>
    private string Costs()
    {
        (string Key, double Ns)[] usual =
        [
            ("messageConstant", 20_000), ("messagePerByte", 0.5), ("verifySignature", 40_000), ("hashConstant", 500), ("hashPerByte", 0.5),
            ("batchPerTransaction", 100), ("applyPerTransaction", 500), ("contextSwitch", 1_500), ("diskSyncLatency", 300_000),
            ("diskReadLatency", 50_000), ("storeReadCpu", 2_500), ("storeMissCpu", 5_000), ("storeMergePerByte", 2),
            ("wakeUp", 35_000), ("coldWakeUp", 150_000), ("wakeUpLatency", 30_000), ("submission", 20_000), ("batchConstant", 60_000),
            ("entryConstant", 40_000), ("handOver", 40_000), ("syncCpu", 130_000), ("writePerByte", 2), ("checkpointConstant", 2e6),
            ("checkpointPerByte", 8), ("storeWritePerAccount", 6_000), ("idlePerProcess", 15e6), ("idlePerNode", 2e6), ("collection", 2e6),
        ];
        return "diskBandwidth: 2GB/s, storeReadAhead: 4, allocationPerMessage: 1000B, allocationPerByte: 1.1, "
            + string.Join(", ", usual.Select(c => Invariant($"{c.Key}: {Math.Round(c.Ns * Between(0.5, 2), c.Ns < 100 ? 3 : 0)}ns")));
    }

    /// <summary>The settings that make the resource scarce, for an amount of it. The ceiling rises with the amount.</summary>
    private Func<double, string[]> Scarcity()
    {
        static string Cost(string key, double amount) => Invariant($"costs.{key}={200_000 / amount:F0}ns");
        static string Nic(double amount) => Invariant($"network.nic={30 * amount:F3}Mbps");
        string far = Invariant($"network.default.latency={Between(10, 30):F1}ms");
        string[] everyValidator = ["crypto.verify=every-validator", "deployment.containers[1].cores=16"];
        string[] cores = ["deployment.containers[0].cores=8", "deployment.containers[1].cores=4"];
        return _resource switch
        {
            Resources.AdmissionCpu => a => [Cost("verifySignature", a)],
            Resources.ValidatorCpu or Resources.HostCpu => a => [Cost("verifySignature", a), .. everyValidator],
            Resources.EventLoop => a => [Invariant($"costs.messagePerByte={200 / a:F2}ns"), "storage.mergeThreads=1", .. cores],
            Resources.Checkpoints => a =>
                [Cost("storeWritePerAccount", a), Invariant($"costs.checkpointPerByte={200 / a:F2}ns"), "storage.mergeThreads=1", .. cores],
            Resources.SerialSection => a => [Cost("serialPerTransaction", a), .. cores],
            Resources.Apply => a => [Cost("applyPerTransaction", a), .. cores],
            Resources.StoreReads => a => [Cost("diskReadLatency", a)],
            Resources.StoreMerging => a => [Invariant($"costs.storeMergePerByte={200 / a:F2}ns"), "storage.mergeThreads=1", .. cores],
            Resources.DiskBandwidth => a => [Invariant($"costs.diskBandwidth={20 * a:F3}MB/s")],
            Resources.LeaderEgress => a => [Nic(a), "consensus.dissemination=leader"],
            Resources.OriginEgress => a => [Nic(a), "deployment.containers[1].count=1"],
            Resources.InFlightCap => a => [far, Invariant($"mempool.maxInFlight={200 * a:F0}")],
            Resources.Mempool => a => [far, Invariant($"mempool.maxTransactions={200 * a:F0}")],
            _ => a => [far, Invariant($"batching.window={200 * a:F0}KB")],
        };
    }

    /// <summary>Uniform on a logarithmic scale.</summary>
    private double Between(double least, double most) => least * DeterministicMath.Pow(most / least, _random.NextDouble());

    private long Whole(int least, int most) => least + _random.NextInt64(most - least + 1);
}
