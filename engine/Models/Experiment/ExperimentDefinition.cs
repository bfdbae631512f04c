using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Consensus;
using Aurigraph.Experiment.Faults;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>A resolved experiment: everything that determines a run, apart from the version of the program. Equal experiments give equal
/// traces.</summary>
public sealed record ExperimentDefinition
{
    /// <summary>A round of consensus takes about this long on a fast network.</summary>
    private const double FastRoundSeconds = 1e-3;

    /// <summary>Name of the experiment, and of its output folder.</summary>
    public required string Name { get; init; }

    /// <summary>Free text; may be empty.</summary>
    public required string Description { get; init; }

    /// <summary>The seed of all randomness.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Time under load before the measurement window.</summary>
    public required Duration Warmup { get; init; }

    /// <summary>Length of the measurement window.</summary>
    public required Duration Duration { get; init; }

    /// <summary>How long the run may continue without load until nothing is in flight and live nodes agree.</summary>
    public required Duration Drain { get; init; }

    /// <summary>Containers and their nodes.</summary>
    public required Deployment Deployment { get; init; }

    /// <summary>The links between nodes.</summary>
    public required NetworkModel Network { get; init; }

    /// <summary>Settings of the consensus protocol.</summary>
    public required ConsensusSettings Consensus { get; init; }

    /// <summary>When a batch closes.</summary>
    public required BatchingSettings Batching { get; init; }

    /// <summary>How the committed stream reaches slim nodes.</summary>
    public ObserverSettings Observers { get; init; } = ObserverSettings.Direct;

    /// <summary>Limits on what a node admits.</summary>
    public required MempoolSettings Mempool { get; init; }

    /// <summary>Signatures.</summary>
    public required CryptoSettings Crypto { get; init; }

    /// <summary>Sync mode and state store.</summary>
    public required StorageSettings Storage { get; init; }

    /// <summary>Pauses of each process; null for none.</summary>
    public RuntimePauses? Pauses { get; init; }

    /// <summary>Time that a simulated node needs to start after a crash, or to join; at least zero.</summary>
    public Duration Startup { get; init; }

    /// <summary>Whether simulated processes have just started when the load begins, as in a live run. They still warm up, and their
    /// state stores are new.</summary>
    public bool StartsCold { get; init; }

    /// <summary>How many transactions a node applies in parallel.</summary>
    public required int ApplyParallelism { get; init; }

    /// <summary>What each operation costs, already divided by the machine's speed factors.</summary>
    public required CostTable Costs { get; init; }

    /// <summary>Whether a simulated process holds what a real one would: see <see cref="ProcessFootprint"/>. Otherwise it holds the
    /// budget that the scenario states, in full from the start.</summary>
    public bool ModelsProcessMemory { get; init; }

    /// <summary>How the target differs from the machine of the cost table. For reports only: <see cref="Costs"/> already includes
    /// it.</summary>
    public MachineFactors Machine { get; init; } = new(1, 1, 0);

    /// <summary>The offered load.</summary>
    public required Workload Workload { get; init; }

    /// <summary>The user's own application, or the <see cref="RecordStandIns"/> of a mix with records; null for payments. With one, the
    /// workload has a mix with the same kinds.</summary>
    public IApplication? Application { get; init; }

    /// <summary>The earlier versions and the skipped calls of the <see cref="Application"/>; empty without one.</summary>
    public ExecutionSchedule Schedule { get; init; } = ExecutionSchedule.Empty;

    /// <summary>What the <see cref="Application"/> sets up.</summary>
    public SetUpSample SetUp { get; init; }

    /// <summary>The mean size of a transaction with its signature, in bytes.</summary>
    public long TransactionBytes => (Workload.MeanSize + Crypto.SignatureSize).Bytes;

    /// <summary>The size of a plain transfer with its signature, in bytes.</summary>
    public long TransferBytes => (Workload.TransactionSize + Crypto.SignatureSize).Bytes;

    /// <summary>The size of the largest transaction of the load or of a plain transfer, with its signature, in bytes.</summary>
    public long LargestTransactionBytes => Math.Max(TransferBytes, (Workload.Mix?.LargestSize.Bytes ?? 0) + Crypto.SignatureSize.Bytes);

    /// <summary>The state that a transaction changes on average. Even one that changes no account is remembered, and so makes a
    /// checkpoint due.</summary>
    public ByteCount StateBytesPerTransaction => Workload.Mix is null ? Costs.StateBytesPerTransaction
        : new((long)Math.Ceiling(Costs.StateBytesPerTransaction.Bytes * Math.Max(0.1, Workload.AccountsInTransfers.Written)));

    /// <summary>The faults to inject, in the order of the file.</summary>
    public required IReadOnlyList<Fault> Faults { get; init; }

    /// <summary>The limits that the result is checked against.</summary>
    public required IReadOnlyList<Threshold> Thresholds { get; init; }

    /// <summary>Whether safety properties are checked during the run. The checks do not change the run.</summary>
    public bool SafetyChecks { get; init; } = true;

    /// <summary>Whether it is a violation if transactions are still in flight, or live nodes still differ, when the drain is
    /// over.</summary>
    public bool MustRecover { get; init; }

    /// <summary>Whether a run fails if the history of its clients' operations is too complex to check.</summary>
    public bool UndecidedFails { get; init; } = true;

    /// <summary>How much of a node a simulation runs.</summary>
    public SimulationSettings Simulation { get; init; } = SimulationSettings.Default;

    /// <summary>Where nodes listen in live runs.</summary>
    public LiveSettings Live { get; init; } = LiveSettings.Default;

    /// <summary>Validators that join during the run. At the start they are neither running nor members.</summary>
    public IEnumerable<NodeId> Joining => Faults.OfType<JoinFault>().Select(f => f.Node);

    /// <summary>Whether faults add or remove validators.</summary>
    public bool ChangesMembers => Faults.Any(f => f is JoinFault or LeaveFault);

    /// <summary>Validators that are members from the start, in order.</summary>
    public IEnumerable<NodeId> FirstMembers => Deployment.Nodes(NodeRole.Validator).Except(Joining);

    /// <summary>Those of <see cref="FirstMembers"/> that vote.</summary>
    public IEnumerable<NodeId> FirstVoters => Consensus.Protocol.Voters(FirstMembers);

    /// <summary>Time under load: warm-up and measurement window.</summary>
    public Duration LoadTime => Warmup + Duration;

    /// <summary>The <see cref="Application"/> if the user has written it; otherwise null.</summary>
    public IApplication? OwnApplication() => Application is RecordStandIns ? null : Application;

    /// <summary>The experiment with another limit on the transactions of a batch, as far as their records allow on average.</summary>
    public ExperimentDefinition WithBatchesOf(int transactions) =>
        this with { Batching = Batching with { MaxTransactions = Math.Min(transactions, CallsPerBatch()) } };

    /// <summary>How many transactions of the load fit into a batch with their records, on average; at least 1.</summary>
    public int CallsPerBatch() => Workload.Mix is { } mix && RecordLimits().HasRecords
        ? new NamedRecords(Application!, Schedule).CallsPerBatch(mix) : int.MaxValue;

    /// <summary>The limits of the records of the <see cref="Application"/>, over all its versions.</summary>
    public RecordLimits RecordLimits() => Applications.Records.RecordLimits.OfAllVersions(Application);

    /// <summary>Whether nodes that execute transactions look up accounts or records on disk, and so need their cache.</summary>
    public bool LooksUpState() => Storage.IsOnDisk || RecordLimits().HasRecords;

    /// <summary>What projections assume about the records of the user's own application, as whole sentences; null if it has none.</summary>
    public string? RecordsCaveat() => OwnApplication() is null || RecordLoad.Of(this) is not { } load ? null
        : $"Projections estimate the records from the keys and the data of sampled calls: {load.Describe()}. They do not execute the "
            + "calls, so they miss deletions and values that are larger than their call. If your code writes more than this, describe "
            + "the load as a `workload.mix` with records." + EmptyLedgerCaveat();

    /// <summary>What writes the state that the ledger starts with; null if all accounts start alike, and there can be no records.</summary>
    public Genesis? Genesis() => Application is null || (!SetUp.SetsAccounts && !RecordLimits().HasRecords) ? null
        : new Genesis(new ScheduledApplication(Application, Schedule).At(1), Workload.Accounts.Count, Workload.Accounts.Records);

    /// <summary>Whether batches wait longer than usual, and no threshold on finality shows that the wait is intended. Fewer and larger
    /// batches save work, so a design may spend the finality that its thresholds allow on them.</summary>
    public bool WaitsLongForBatches() => Batching.WaitsLong(Live.Slowdown)
        && !(Thresholds.Where(t => t.LimitedFinality is not null).Min(t => (double?)t.Limit) > Batching.MaxDelay.Milliseconds);

    /// <summary>Roughly how many transactions clients submit. In a closed loop, the stages are only an upper limit.</summary>
    public double ExpectedTransactions()
    {
        double offered = Workload.MeanRate(Duration.Zero, LoadTime) * LoadTime.Seconds;
        return Workload.Closed is not { } closed ? offered
            : Math.Min(offered, closed.Clients * Math.Ceiling(LoadTime.Seconds / (closed.Think.Seconds + FastRoundSeconds)));
    }

    /// <summary>Roughly how many batches close if the whole load is admitted.</summary>
    public double ExpectedBatches()
    {
        double transactions = ExpectedTransactions();
        double origins = Workload.ToLeader ? 1 : Deployment.Nodes(Workload.SubmitTo).Count();
        double interval = Batching.Policy == BatchingPolicy.Waiting ? FastRoundSeconds / Batching.UnderWay : Batching.MaxDelay.Seconds;
        double byAge = origins * LoadTime.Seconds / Math.Max(1e-9, interval);
        long fitting = Batching.MaxBytes.Bytes / TransactionBytes;
        return Math.Min(transactions, Math.Max(byAge, transactions / Math.Clamp(fitting, 1, Batching.MaxTransactions)));
    }

    private string EmptyLedgerCaveat() => Workload.Accounts.AssumedRecords == 0 ? ""
        : $" The application generates no load without records, so a load draws among "
            + $"{Counted.Of(Workload.Accounts.AssumedRecords, "record")} that do not exist, and many of its calls may be declined. "
            + "For a test, raise `workload.records.existing`.";
}
