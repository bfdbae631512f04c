using Aurigraph.Experiment;
using static System.FormattableString;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Writes the scenario file of a drawn design. Its containers share one host with the load driver, unless they have emulated
/// devices of their own.</summary>
internal sealed class DrawnScenario(DrawnDesign design, LedgerMachine machine)
{
    /// <summary>A simulated load does not wait for the first leader, and busy nodes would take long to work off that backlog.</summary>
    private const string Election = "{ rate: 0/s, for: 4s }, ";

    /// <summary>On full cores the compiler gets only its share, and the web server has much to compile. The rate of an overload swings
    /// for seconds at a time, with compactions.</summary>
    private (int Warmup, int Window) Seconds => design switch
    {
        { Records: not null } => (20, 120), // A round of merges can take 40 s, and the window needs several.
        { HasSlowDevice: true } => (10, 12),
        { IsOverloaded: true } => (design.Protocol.Polls() ? 18 : 14, 18),
        { Use: not null } => (16, 10),
        _ => (10, 8),
    };

    private string OnHost => design.HasSlowDevice ? "" : ", host: here";

    private string Placement => design.HasSlowDevice ? "" : $"{OnHost}, cpuLimit: quota";

    private string Hosts =>
        design.HasSlowDevice ? "" : Invariant($"{{ id: here, cores: {machine.Cores}, memory: {machine.MemoryBytes / 1_000_000}MB }}");

    private string Reads => design.Records is { } records ? Invariant($", diskReadIops: {records.ReadsPerSecond}/s") : "";

    private string Skew => design.Records is { Zipf: > 0 and double zipf } ? Invariant($", skew: {{ zipf: {zipf} }}") : "";

    private string Costs => design.Limit switch
    {
        DrawnLimit.DiskReads => Invariant($"{{ base: {LedgerFolder.CostsName}, diskReadIops: {design.Budget:0}/s }}"),
        DrawnLimit.DiskWrites => Invariant($"{{ base: {LedgerFolder.CostsName}, diskBandwidth: {design.Budget:0.##}MB/s{Reads} }}"),
        _ => LedgerFolder.CostsName,
    };

    /// <summary>The text, for a load in transactions per second.</summary>
    public string Text(long tps)
    {
        string nic = design.Limit == DrawnLimit.Nic ? Invariant($"{design.Budget:0.#}Mbps") : "25Gbps";
        string latency = design.LatencyMs == 0 ? "10us" : Invariant($"{design.LatencyMs}ms");
        string dissemination = design.IsThroughLeader ? "leader" : "parallel";
        // Behind a slow device, batches would grow until only a few of them fall into the window.
        string batchSize = design.HasSlowDevice ? ", maxTransactions: 200" : "";
        string state = design.IsOnDisk ? "disk" : "memory";
        string whole = design.HasWholeCheckpoints ? ", checkpointInterval: 4s" : "";
        string scheme = design.IsPostQuantum ? "ml-dsa-44" : "ed25519";
        return Invariant($$"""
            schema: aurigraph.sim/1
            name: {{design.Name}}
            seed: {{design.Number}}
            warmup: {{Seconds.Warmup}}s
            duration: {{Seconds.Window}}s
            drain: {{(design.IsOverloaded ? 0 : 3)}}s
            deployment:
              hosts: [{{Hosts}}]
              containers:{{Containers()}}
            network: { nic: {{nic}}, default: { latency: {{latency}} }, local: { latency: {{latency}}, bandwidth: 25Gbps } }
            consensus: { electionTimeout: 2s, heartbeat: {{design.HeartbeatMs}}ms, dissemination: {{dissemination}} }
            batching: { maxDelay: {{design.BatchDelayMs}}ms{{batchSize}} }
            storage: { state: {{state}}, cache: {{design.CacheMb}}MB, writeBuffer: {{design.WriteBufferMb}}MB{{whole}} }
            crypto: { scheme: {{(design.IsSigned ? scheme : "none")}} }
            costs: {{Costs}}
            runtime: { start: cold }
            workload:
              client: { protocol: {{design.Protocol.Name()}}{{OnHost}} }
              transactionSize: {{design.TransactionBytes}}B
              accounts: { count: {{design.Accounts}}{{Skew}} }
              stages: [ {{(design.Use is null ? "" : Election)}}{ rate: {{tps}}/s, for: rest } ]
            {{string.Concat(OptionalLines().Select(line => line + "\n"))}}
            """).ReplaceLineEndings("\n");
    }

    private string Containers() =>
        (design.SharesProcess ? Group("validator", 1, design.Validators) : Group("validator", design.Validators, 1))
        + Group("business", 1, design.Business, design.Limit == DrawnLimit.Quota ? design.Budget : null) + Group("slim", 1, design.Slim);

    private string Group(string role, int count, int nodes, double? cores = null) => nodes == 0 ? ""
        : Invariant($"\n    - {{ role: {role}, count: {count}, nodes: {nodes}, cores: {cores ?? machine.Cores:0.##}, ")
            + $"memory: {(design.HasWholeCheckpoints && nodes > 5 ? "2GB" : "1GB")}{Placement} }}";

    private IEnumerable<string> OptionalLines()
    {
        if (design.Records is { } records)
            yield return Invariant($"  records: {{ existing: {records.Existing} }}");
        if (design.Mix.Count > 0)
        {
            yield return $"  mix:{string.Concat(design.Mix.Select(kind => $"\n    - {kind}"))}";
            yield return Invariant($"node: {{ applyParallelism: {design.Threads} }}");
        }
        if (design.Limit == DrawnLimit.Thread)
            yield return "node: { threads: 1 }";
        if (design.HasSlowDevice)
        {
            yield return "live: { emulateHardware: true }";
            // A long queue would be written as one group, so that commits come only every few seconds.
            yield return "mempool: { maxTransactions: 1K }";
        }
        if (design.LatencyMs > 0)
            yield return "live: { emulateNetwork: true }";
    }
}
