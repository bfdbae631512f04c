using Aurigraph.Experiment;
using static System.FormattableString;

namespace Aurigraph.Studies.Accuracy;

/// <summary>A small network for this machine, drawn to compare its projection with a live run.</summary>
public sealed record DrawnDesign
{
    /// <summary>Its place in the ledger, from 1.</summary>
    public required int Number { get; init; }

    /// <summary>Number of validators.</summary>
    public required int Validators { get; init; }

    /// <summary>Whether all validators are in one process; otherwise each has its own.</summary>
    public required bool SharesProcess { get; init; }

    /// <summary>Number of business nodes, all in one process; at least 1.</summary>
    public required int Business { get; init; }

    /// <summary>Number of slim nodes, all in one process.</summary>
    public required int Slim { get; init; }

    /// <summary>Longest wait of a batch, milliseconds.</summary>
    public required int BatchDelayMs { get; init; }

    /// <summary>Time between heartbeats, milliseconds.</summary>
    public required int HeartbeatMs { get; init; }

    /// <summary>Size of a transaction without its signature.</summary>
    public required int TransactionBytes { get; init; }

    /// <summary>Whether transactions are signed.</summary>
    public required bool IsSigned { get; init; }

    /// <summary>Whether signatures are those of ML-DSA-44 instead of Ed25519.</summary>
    public bool IsPostQuantum { get; init; }

    /// <summary>How clients submit.</summary>
    public ClientProtocol Protocol { get; init; }

    /// <summary>Whether bodies pass through the leader.</summary>
    public bool IsThroughLeader { get; init; }

    /// <summary>Whether balances in memory are written as whole checkpoints, with ordered nonces.</summary>
    public bool HasWholeCheckpoints { get; init; }

    /// <summary>The CPU quota of the business nodes, in cores; null for all of the machine.</summary>
    public double? BusinessCores { get; init; }

    /// <summary>Whether the state is on disk; otherwise it is in memory.</summary>
    public required bool IsOnDisk { get; init; }

    /// <summary>Number of accounts.</summary>
    public required int Accounts { get; init; }

    /// <summary>Cache of the state store, megabytes.</summary>
    public required int CacheMb { get; init; }

    /// <summary>Write buffer of the state store, megabytes.</summary>
    public required int WriteBufferMb { get; init; }

    /// <summary>Emulated latency between nodes, milliseconds; 0 for plain loopback.</summary>
    public required int LatencyMs { get; init; }

    /// <summary>Its load as a share of its projected highest rate; above 1 for an overload.</summary>
    public required double LoadShare { get; init; }

    /// <summary>The items of <c>workload.mix</c> in YAML; none for plain transfers.</summary>
    public IReadOnlyList<string> Mix { get; init; } = [];

    /// <summary>The threads that execute a mix; at least 1.</summary>
    public int Threads { get; init; } = 1;

    /// <summary>Name of its scenario.</summary>
    public string Name => Invariant($"design-{Number:00}");

    /// <summary>Whether it is offered more than it can commit.</summary>
    public bool IsOverloaded => LoadShare > 1;

    /// <summary>On full cores the compiler gets only its share, and the web server has much to compile. The highest throughput is that
    /// of compiled code.</summary>
    private int WarmupSeconds => (IsOverloaded, Protocol.Polls()) switch
    {
        (true, true) => 18,
        (true, false) => 14,
        _ => 10,
    };

    /// <summary>The rate of an overload swings for seconds at a time, with compactions and with the speed of the machine.</summary>
    private int WindowSeconds => IsOverloaded ? 18 : 8;

    /// <summary>The text of its scenario file.</summary>
    /// <param name="machine">The machine that runs it.</param>
    /// <param name="tps">Offered transactions per second.</param>
    public string Yaml(LedgerMachine machine, long tps)
    {
        string Containers(string role, int count, int nodes, double? cores = null) => nodes == 0 ? "" : Invariant(
            $"\n    - {{ role: {role}, count: {count}, nodes: {nodes}, cores: {cores ?? machine.Cores}, ")
            + $"memory: {(HasWholeCheckpoints && nodes > 5 ? "2GB" : "1GB")}, host: here, cpuLimit: quota }}";
        string containers = (SharesProcess ? Containers("validator", 1, Validators) : Containers("validator", Validators, 1))
            + Containers("business", 1, Business, BusinessCores) + Containers("slim", 1, Slim);
        string whole = HasWholeCheckpoints ? ", checkpointInterval: 4s, nonces: ordered" : "";
        string scheme = IsPostQuantum ? "ml-dsa-44" : "ed25519";
        string latency = LatencyMs == 0 ? "10us" : Invariant($"{LatencyMs}ms");
        string mix = Mix.Count == 0 ? ""
            : $"\n  mix:{string.Concat(Mix.Select(kind => $"\n    - {kind}"))}\nnode: {{ applyParallelism: {Threads} }}";
        return Invariant($$"""
            schema: aurigraph.sim/1
            name: {{Name}}
            seed: {{Number}}
            warmup: {{WarmupSeconds}}s
            duration: {{WindowSeconds}}s
            drain: 3s
            deployment:
              hosts: [ { id: here, cores: {{machine.Cores}}, memory: {{machine.MemoryBytes / 1_000_000}}MB } ]
              containers:{{containers}}
            network: { nic: 25Gbps, default: { latency: {{latency}} }, local: { latency: {{latency}}, bandwidth: 25Gbps } }
            consensus: { electionTimeout: 2s, heartbeat: {{HeartbeatMs}}ms, dissemination: {{(IsThroughLeader ? "leader" : "parallel")}} }
            batching: { maxDelay: {{BatchDelayMs}}ms }
            storage: { state: {{(IsOnDisk ? "disk" : "memory")}}, cache: {{CacheMb}}MB, writeBuffer: {{WriteBufferMb}}MB{{whole}} }
            crypto: { scheme: {{(IsSigned ? scheme : "none")}} }
            costs: {{LedgerFolder.CostsName}}
            runtime: { start: cold }
            workload:
              client: { host: here, protocol: {{Protocol.Name()}} }
              transactionSize: {{TransactionBytes}}B
              accounts: { count: {{Accounts}} }
              stages: [ { rate: {{tps}}/s, for: rest } ]{{mix}}
            {{(LatencyMs == 0 ? "" : "live: { emulateNetwork: true }\n")}}
            """).ReplaceLineEndings("\n");
    }
}
