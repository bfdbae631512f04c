using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Calibrating;

/// <summary>A small network that a calibration runs live. Each stresses other costs, so that together they separate them. They never
/// follow from a user's design. One grows with the machine, so that it fills all hardware threads.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Validators">Its processes of validators, and the nodes in each.</param>
/// <param name="Business">Nodes in its process of business nodes.</param>
/// <param name="Rate">Transactions per second.</param>
/// <param name="BatchMs">The age at which a batch closes, in milliseconds.</param>
public sealed record ReferenceNetwork(string Name, (int Processes, int Nodes) Validators, int Business, int Rate, int BatchMs)
{
    /// <summary>More threads are not filled: the load driver could not prepare their load.</summary>
    private const int FilledCoresMax = 128;
    private const int CheckingValidatorsMax = 15;

    private const int HeavyRate = 10_000;

    /// <summary>All networks.</summary>
    public static IReadOnlyList<ReferenceNetwork> All { get; } =
    [
        new("idle", (3, 1), 1, 3, 10) { Slim = 1, HeartbeatMs = 500 },
        new("heartbeats", (1, 5), 2, 20, 10) { HeartbeatMs = 10 },
        new("batches", (3, 1), 1, 600, 3) { Accounts = 10_000 },
        new("alone", (1, 1), 1, 1_500, 1) { Accounts = 1_000 },
        new("tiny", (1, 3), 1, 6_000, 5) { BatchMax = 3, Accounts = 1_000 },
        new("large", (3, 1), 1, 2_000, 40) { Slim = 1, Size = 4_000, Accounts = 20_000 },
        new("observers", (1, 3), 3, 200, 25) { Slim = 5 },
        new("signed", (1, 1), 1, 6_000, 25) { IsSigned = true, Accounts = 1_000_000, WriteBufferMB = 64 },
        new("full", (1, 3), 1, 32_000, 15) { IsSigned = true, Accounts = 50_000, FillsMachine = true },
        new("flushed", (1, 3), 1, 80_000, 35) { Size = 100, Accounts = 600_000, WriteBufferMB = 10 },
        new("cached", (1, 3), 1, 6_000, 30) { IsOnDisk = true, Accounts = 250_000, CacheMB = 200, WriteBufferMB = 48 },
        new("missed", (1, 4), 1, 10_000, 25) { IsOnDisk = true, Accounts = 400_000, CacheMB = 12, WriteBufferMB = 12 },
        new("wide", (2, 8), 10, 20, 150) { Slim = 9, IsOnDisk = true, HeartbeatMs = 500, Accounts = 50_000 },
        new("distant", (1, 3), 1, 500, 8) { IsEmulated = true },
        new("requests", (1, 1), 1, 250, 20) { Protocol = ClientProtocol.Http, Size = 4_000, Accounts = 10_000 },
        new("calls", (1, 1), 1, 1_500, 20) { Protocol = ClientProtocol.Grpc, Accounts = 10_000 },
        new("http", (3, 1), 1, 20_000, 10) { Protocol = ClientProtocol.Http, Accounts = 50_000, IsFlooded = true },
        new("grpc", (1, 3), 2, 18_000, 15) { Protocol = ClientProtocol.Grpc, Accounts = 10_000, IsFlooded = true },
        new("paying", (1, 1), 1, 12_000, 20) { Protocol = ClientProtocol.Http, IsSigned = true, IsFlooded = true },
        new("stream", (1, 1), 1, 2_000, 20) { Protocol = ClientProtocol.GrpcBatch, Accounts = 10_000 },
        new("bulk", (1, 1), 1, 300_000, 20) { Protocol = ClientProtocol.GrpcBatch, Accounts = 1_000_000, IsWhole = true },
        new("replicated", (3, 1), 1, 300_000, 30) { Slim = 1, Size = 150, Accounts = 1_500_000, IsWhole = true },
        new("queries", (1, 1), 1, 100, 50) { Queries = 8_000, Accounts = 1_000_000 },
        new("http-queries", (1, 1), 1, 20, 50) { Queries = 150, Protocol = ClientProtocol.Http },
        new("grpc-queries", (1, 1), 1, 20, 50) { Queries = 120, Protocol = ClientProtocol.Grpc },
        new("bulk-queries", (1, 1), 1, 50, 50) { Queries = 8_000, Protocol = ClientProtocol.GrpcBatch, Accounts = 1_000_000 },
    ];

    /// <summary>The share of its usual window that it measures; at most 1.</summary>
    internal double Length { get; init; } = 1;

    /// <summary>How long its load lasts.</summary>
    internal int LoadSeconds => WarmupSeconds + WindowSeconds;

    private int Slim { get; init; }

    private int HeartbeatMs { get; init; } = 200;

    private int BatchMax { get; init; } = 100_000;

    private int Size { get; init; } = 250;

    private int Accounts { get; init; } = 100_000;

    private int CacheMB { get; init; } = 32;

    private int WriteBufferMB { get; init; } = 16;

    private bool IsSigned { get; init; }

    private bool IsOnDisk { get; init; }

    private bool IsEmulated { get; init; }

    private bool IsWhole { get; init; }

    private ClientProtocol Protocol { get; init; }

    /// <summary>Queries for each transaction.</summary>
    private int Queries { get; init; }

    /// <summary>Whether it gets more single requests than two cores serve.</summary>
    private bool IsFlooded { get; init; }

    private bool FillsMachine { get; init; }

    private bool ValidatorsCheck { get; init; }

    /// <summary>The web server has more to compile, and code that runs once for each large batch becomes hot late.</summary>
    private int UsualWarmupSeconds => IsFlooded || IsWhole ? 13 : 7;

    /// <summary>It shrinks faster than the window, because nodes also warm up before their load. The simulation of the run must still have
    /// time to elect a leader.</summary>
    private int WarmupSeconds => (int)Math.Round(Math.Max(Length * Length * UsualWarmupSeconds, (2 * ElectionTimeoutMs / 1e3) + 1));

    /// <summary>The rate of a flood swings by a fifth within seconds, and few networks measure the cost of a request.</summary>
    private int WindowSeconds => Queries > 0 ? 3 : (int)Math.Round(Length * (IsFlooded ? 12 : 6));

    /// <summary>Each network waits this long for its first leader, so only one that may fill the cores gets a wide margin.</summary>
    private int ElectionTimeoutMs => Rate >= HeavyRate ? 2_000 : Math.Max(3 * HeartbeatMs, Validators == (1, 1) ? 0 : 1_000);

    /// <summary>Whether it measures only costs that an experiment can have.</summary>
    public bool IsNeededFor(ExperimentDefinition experiment) => (!IsSigned || experiment.Crypto.Scheme != SignatureScheme.None)
        && (!IsOnDisk || experiment.Storage.IsOnDisk) && (!IsEmulated || experiment.Live.EmulateNetwork)
        && (Queries == 0 || experiment.Workload.QueriesPerTransaction > 0)
        && (Protocol == ClientProtocol.Driver || experiment.Workload.Protocol != ClientProtocol.Driver);

    /// <summary>The scenario on a machine, without its costs.</summary>
    /// <param name="cores">Cores of the machine.</param>
    public string Yaml(int cores) => (FillsMachine && cores > 2 ? Filling(Math.Min(cores, FilledCoresMax)) : this).Text(cores);

    /// <summary>The rate is meant for two cores. More of them get as many signatures each. Validators check them too, and transactions
    /// are small, so that neither the driver nor the disk becomes the limit.</summary>
    private ReferenceNetwork Filling(int cores)
    {
        int validators = Math.Clamp((cores / 4) - 1, Validators.Nodes, CheckingValidatorsMax);
        return this with { Validators = (1, validators), ValidatorsCheck = true, Size = 64, Rate = Rate / 2 * cores / (validators + 1) };
    }

    private string Text(int cores)
    {
        string Containers(string role, int count, int nodes) => FormattableString.Invariant(
            $"{{ role: {role}, count: {count}, nodes: {nodes}, cores: {cores}, memory: 1GB, host: here, cpuLimit: quota }}");
        string slim = Slim > 0 ? $", {Containers("slim", 1, Slim)}" : "";
        // Without whole checkpoints, writing the pages of nonces would limit the networks that are meant to fill their cores.
        string whole = IsWhole ? ", checkpointInterval: 3s" : IsOnDisk ? "" : ", nonces: any";
        // Signatures fill the machine only if they are checked one by one. With groups, the driver could not sign enough of them.
        string groups = FillsMachine ? "false" : "true";
        string latency = IsEmulated ? "2ms" : "10us";
        return FormattableString.Invariant($$"""
            schema: aurigraph.sim/1
            name: {{Name}}
            warmup: {{WarmupSeconds}}s
            duration: {{WindowSeconds}}s
            drain: 1s
            deployment:
              hosts: [ { id: here, cores: {{cores}}, memory: 8GB } ]
              containers: [ {{Containers("validator", Validators.Processes, Validators.Nodes)}},
                {{Containers("business", 1, Business)}}{{slim}} ]
            network: { default: { latency: {{latency}} }, local: { latency: {{latency}}, bandwidth: 25Gbps } }
            live: { emulateNetwork: {{(IsEmulated ? "true" : "false")}}, groupSignatures: {{groups}} }
            consensus: { electionTimeout: {{ElectionTimeoutMs}}ms, heartbeat: {{HeartbeatMs}}ms }
            batching: { maxDelay: {{BatchMs}}ms, maxTransactions: {{BatchMax}} }
            runtime: { start: cold }
            storage: { state: {{(IsOnDisk ? "disk" : "memory")}}, cache: {{CacheMB}}MB, writeBuffer: {{WriteBufferMB}}MB{{whole}} }
            crypto: { scheme: {{(IsSigned ? "ed25519" : "none")}}, verify: {{(ValidatorsCheck ? "every-validator" : "ingress")}} }
            workload:
              transactionSize: {{Size}}B
              accounts: { count: {{Accounts}} }
              queries: { perTransaction: {{Queries}} }
              client: { host: here, protocol: {{Protocol.Name()}} }
              stages: [ { rate: {{Rate}}/s, for: rest } ]

            """);
    }
}
