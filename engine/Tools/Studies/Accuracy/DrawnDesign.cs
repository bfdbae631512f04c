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

    /// <summary>Whether balances in memory are written as whole checkpoints.</summary>
    public bool HasWholeCheckpoints { get; init; }

    /// <summary>The resource that is meant to limit it.</summary>
    public DrawnLimit Limit { get; init; }

    /// <summary>The size of that resource, in the unit that <see cref="DrawnLimit"/> names; unused if it names none.</summary>
    public double Budget { get; init; }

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

    /// <summary>The projected use of the busiest resource that decides its load instead, from 0 to 1; null for none.</summary>
    public double? Use { get; init; }

    /// <summary>The items of <c>workload.mix</c> in YAML; none for plain transfers.</summary>
    public IReadOnlyList<string> Mix { get; init; } = [];

    /// <summary>The records that its mix uses; null if it uses none.</summary>
    public DrawnRecords? Records { get; init; }

    /// <summary>The threads that execute a mix; at least 1.</summary>
    public int Threads { get; init; } = 1;

    /// <summary>Name of its scenario.</summary>
    public string Name => Invariant($"design-{Number:00}");

    /// <summary>Whether it is offered more than it can commit.</summary>
    public bool IsOverloaded => LoadShare > 1;

    /// <summary>Whether an emulated disk or NIC is meant to limit it.</summary>
    public bool HasSlowDevice => Limit is DrawnLimit.DiskReads or DrawnLimit.DiskWrites or DrawnLimit.Nic;

    /// <summary>The text of its scenario file.</summary>
    /// <param name="machine">The machine that runs it.</param>
    /// <param name="tps">Offered transactions per second.</param>
    public string Yaml(LedgerMachine machine, long tps) => new DrawnScenario(this, machine).Text(tps);
}

/// <summary>The records of a drawn design.</summary>
/// <param name="Existing">How many the ledger starts with.</param>
/// <param name="Zipf">The exponent of their popularity; 0 if all are equally popular.</param>
/// <param name="ReadsPerSecond">How many blocks each emulated disk reads in a second.</param>
public sealed record DrawnRecords(int Existing, double Zipf, int ReadsPerSecond);
