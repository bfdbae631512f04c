using Aurigraph.Measurement.Accuracy;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>The result of a run: summary.json and the data of its charts. Figures without samples are null.</summary>
public sealed record RunResult
{
    /// <summary>Name of the scenario.</summary>
    public required string Scenario { get; init; }

    /// <summary>The seed of the run.</summary>
    public required ulong Seed { get; init; }

    /// <summary>"simulation" or "live".</summary>
    public required string Mode { get; init; }

    /// <summary>The factor by which the run was a slowed scale model; 1 at full speed. Figures are as measured.</summary>
    public double Slowdown { get; init; } = 1;

    /// <summary>Whether a live run had all budgets of its scenario, divided by the slowdown.</summary>
    public bool EmulatesHardware { get; init; }

    /// <summary>How clients submitted, as in <c>workload.client.protocol</c>.</summary>
    public string ClientProtocol { get; init; } = "driver";

    /// <summary>The other software that the cost table describes; null for this project's node.</summary>
    public string? Software { get; init; }

    /// <summary>What was far off when the costs were checked against the past of their network; null if nothing was.</summary>
    public string? FailedCheck { get; init; }

    /// <summary>Name of the user's application; null for the built-in one.</summary>
    public string? ApplicationName { get; init; }

    /// <summary>Version of the user's application, from 1; null for the built-in one.</summary>
    public int? ApplicationVersion { get; init; }

    /// <summary>Version of the program.</summary>
    public required string Version { get; init; }

    /// <summary>Whether the run ended early.</summary>
    public required bool Partial { get; init; }

    /// <summary>The machine the run was made on.</summary>
    public required MachineEnvironment Environment { get; init; }

    /// <summary>Hash of all deliveries, 16 hex digits.</summary>
    public required string TraceHash { get; init; }

    /// <summary>Real and virtual time of the run.</summary>
    public required WallClock Wall { get; init; }

    /// <summary>Rates in the measurement window, and counts of the whole run.</summary>
    public required Throughput Throughput { get; init; }

    /// <summary>Time from when the first attempt of a transaction was due until it was final.</summary>
    public required Distribution Finality { get; init; }

    /// <summary>Finality as if no client waited for answers; null if clients do not wait.</summary>
    public Distribution? FinalityCorrected { get; init; }

    /// <summary>Other intervals in the life of a transaction.</summary>
    public required Intervals Intervals { get; init; }

    /// <summary>Consecutive parts of finality.</summary>
    public required Phases Phases { get; init; }

    /// <summary>Further times that projections are compared by; null if not recorded.</summary>
    public DelayFigures? Delays { get; init; }

    /// <summary>Batches closed in the window.</summary>
    public required BatchFigures Batches { get; init; }

    /// <summary>Elections and commits.</summary>
    public required ConsensusFigures Consensus { get; init; }

    /// <summary>All nodes, by ID.</summary>
    public required IReadOnlyList<NodeFigures> Nodes { get; init; }

    /// <summary>All containers, in deployment order.</summary>
    public required IReadOnlyList<ContainerFigures> Containers { get; init; }

    /// <summary>Hosts that containers share, in the order of the scenario; empty if there are none.</summary>
    public IReadOnlyList<HostFigures> Hosts { get; init; } = [];

    /// <summary>The hosts of a live run on a cluster, with their clocks; empty for other runs.</summary>
    public IReadOnlyList<ClusterHost> Cluster { get; init; } = [];

    /// <summary>What the nodes spent on each transaction.</summary>
    public CpuFigures Cpu { get; init; } = CpuFigures.None;

    /// <summary>The speed of the machine of a live run, or of the slowest host of a cluster; null for a simulation.</summary>
    public MachineSpeed? MachineSpeed { get; init; }

    /// <summary>Disks and state stores.</summary>
    public required StorageFigures Storage { get; init; }

    /// <summary>Availability.</summary>
    public required HealthFigures Health { get; init; }

    /// <summary>The busiest resource.</summary>
    public required Bottleneck Bottleneck { get; init; }

    /// <summary>Warnings for the reader.</summary>
    public required IReadOnlyList<Warning> Warnings { get; init; }

    /// <summary>The checked safety properties, and their violations.</summary>
    public required SafetyFigures Safety { get; init; }

    /// <summary>The last events before a violation, or the events around the start of a standstill that lasts until the end of the run;
    /// otherwise empty.</summary>
    public IReadOnlyList<RunEvent> LastEvents { get; init; } = [];

    /// <summary>What clients of the key-value store did; null if the scenario has none.</summary>
    public OperationFigures? Operations { get; init; }

    /// <summary>What became of the queries of balances; null if the load has none.</summary>
    public QueryFigures? Queries { get; init; }

    /// <summary>The figures of each kind of transaction, in the order of the mix; empty if the load has no mix.</summary>
    public IReadOnlyList<KindFigures> Kinds { get; init; } = [];

    /// <summary>What became of the executed transactions of the whole run, by kind; empty if nodes executed none, as in a simulation
    /// without full detail.</summary>
    public IReadOnlyList<KindOutcomes> Outcomes { get; init; } = [];

    /// <summary>What a simulation projected for a live run; empty without a projection.</summary>
    public IReadOnlyList<ProjectedFigure> Projection { get; init; } = [];

    /// <summary>The mean time of each stage, projected and measured, in milliseconds; empty without a projection.</summary>
    public IReadOnlyList<ProjectedFigure> ProjectionStages { get; init; } = [];

    /// <summary>What the projection rests on; null without a projection.</summary>
    public ProjectionBasis? ProjectionBasis { get; init; }

    /// <summary>The projected bottleneck; null without a projection.</summary>
    public Bottleneck? ProjectedBottleneck { get; init; }

    /// <summary>Unmeasured assumptions of the projection, one sentence each; empty without a projection.</summary>
    public IReadOnlyList<string> ProjectionGuesses { get; init; } = [];

    /// <summary>Where measurements of a simulated design are expected; empty if the error of the model is unknown.</summary>
    public IReadOnlyList<ModelInterval> ModelIntervals { get; init; } = [];

    /// <summary>The figures of a simulated design that are far outside the validated range; null if none is.</summary>
    public string? OutsideValidated { get; init; }

    /// <summary>Thresholds of the scenario, with the measured values.</summary>
    public required IReadOnlyList<ThresholdOutcome> Thresholds { get; init; }

    /// <summary>One row per second of the run; after an hour, rows cover several seconds.</summary>
    public required IReadOnlyList<TimelineRow> Timeline { get; init; }

    /// <summary>What each container used and did over time, in deployment order; empty if it was not recorded.</summary>
    public IReadOnlyList<ResourceSeries> Resources { get; init; } = [];

    /// <summary>Finality by percentile, ascending.</summary>
    public required IReadOnlyList<PercentilePoint> FinalityCurve { get; init; }

    /// <summary>Intervals of the whole run without a leader that a quorum follows.</summary>
    public required IReadOnlyList<ElectionRow> Elections { get; init; }

    /// <summary>Times of the whole run in which work waited and nothing was committed, in order.</summary>
    public IReadOnlyList<StandstillSpan> Standstills { get; init; } = [];

    /// <summary>The leaders of the whole run, and when they led.</summary>
    public required IReadOnlyList<LeaderSpan> Leaders { get; init; }

    /// <summary>The injected faults.</summary>
    public required IReadOnlyList<FaultSpan> Faults { get; init; }

    /// <summary>Data that shows whether the run reached a steady state; null if not recorded.</summary>
    public SteadinessSeries? Steadiness { get; init; }

    /// <summary>The disks that were full, the earliest first; empty if none was.</summary>
    public IReadOnlyList<FullDisk> FullDisks { get; init; } = [];

    /// <summary>The gateways that faults stopped or cut off, the earliest first. Only a simulation has gateways.</summary>
    public IReadOnlyList<LostGateway> LostGateways { get; init; } = [];

    /// <summary>The slowest snapshot of each node that needed one, by node.</summary>
    public IReadOnlyList<SnapshotTransfer> Snapshots { get; init; } = [];

    /// <summary>The nodes that did not catch up; null if all did.</summary>
    public StrandedNodes? Stranded { get; init; }

    /// <summary>The committed entries that no archive and no validator has; null if there are none, or no archives.</summary>
    public LostHistory? LostHistory { get; init; }

    /// <summary>Why the run went wrong, and what to change; null if nothing went wrong, and for the runs within a study.</summary>
    public Diagnosis? Diagnosis { get; init; }

    /// <summary>Null in a live run, and if all containers are in one zone.</summary>
    public BorderTraffic? Traffic { get; init; }

    /// <summary>Containers that cannot run because their fixed memory exceeds their limit; empty if all fit.</summary>
    public required IReadOnlyList<MemoryShortage> MemoryShortages { get; init; }

    /// <summary>What the resources worked on, and where clients waited.</summary>
    internal RunProfile Profile { get; init; } = RunProfile.Empty;
}

/// <summary>The machine the run was made on.</summary>
/// <param name="Os">Operating system.</param>
/// <param name="Cpu">Processor model.</param>
/// <param name="Cores">Number of processors that the program can use.</param>
/// <param name="Runtime">Runtime version.</param>
public sealed record MachineEnvironment(string Os, string Cpu, int Cores, string Runtime);

/// <summary>Real and virtual time of the run.</summary>
/// <param name="Seconds">Real time, seconds.</param>
/// <param name="Events">Number of simulated events.</param>
/// <param name="EventsPerSecond">Simulated events per real second.</param>
/// <param name="VirtualSeconds">Virtual time, seconds.</param>
public sealed record WallClock(double? Seconds, long? Events, double? EventsPerSecond, double? VirtualSeconds)
{
    /// <summary>Batches that a simulation committed in the whole run; null for a live run.</summary>
    public long? CommittedBatches { get; init; }
}

/// <summary>Rates in the measurement window, and counts of the whole run.</summary>
public sealed record Throughput
{
    /// <summary>Transactions per second that were due in the window, including retries.</summary>
    public required double OfferedTps { get; init; }

    /// <summary>Transactions per second that were admitted in the window.</summary>
    public required double AdmittedTps { get; init; }

    /// <summary>Transactions per second that became final in the window.</summary>
    public required double CommittedTps { get; init; }

    /// <summary>Transactions per second that became final in the window while their client still waited for them; null if clients wait for
    /// ever.</summary>
    public double? GoodputTps { get; init; }

    /// <summary>All submitted transactions: admitted and rejected.</summary>
    public required long Submitted { get; init; }

    /// <summary>All admitted transactions: final, abandoned and in flight.</summary>
    public required long Admitted { get; init; }

    /// <summary>Transactions acknowledged as final.</summary>
    public required long Final { get; init; }

    /// <summary>Transactions in the committed log at the end.</summary>
    public required long Committed { get; init; }

    /// <summary>Rejected transactions, for all reasons.</summary>
    public required long Rejected { get; init; }

    /// <summary>Rejected transactions by reason, for example "overloaded" or "unreachable".</summary>
    public required IReadOnlyDictionary<string, long> Rejections { get; init; }

    /// <summary>Transactions never acknowledged, because the node that admitted them died.</summary>
    public required long Abandoned { get; init; }

    /// <summary>Abandoned transactions that are in the committed log.</summary>
    public required long CommittedUnacknowledged { get; init; }

    /// <summary>Admitted transactions that were not final at the end.</summary>
    public required long InFlight { get; init; }

    /// <summary>Acknowledged transactions that a live quorum's log lacks, or that were applied twice.</summary>
    public required long Lost { get; init; }

    /// <summary>The part of <see cref="OfferedTps"/> that is no retry.</summary>
    public double FirstAttemptTps => OfferedTps - Retried.Tps;

    /// <summary>The part of <see cref="Submitted"/> that clients made because an earlier attempt was rejected or had timed out.</summary>
    public long Retries => Retried.AfterRejections + Retried.AfterTimeouts;

    internal RetryFigures Retried { get; init; }

    /// <summary>These figures as clients see them: each transaction is offered once, is rejected only if its last attempt was, and is
    /// committed only if its client still waited.</summary>
    internal Throughput ForClients() => Retries == 0 ? this : this with
    {
        OfferedTps = FirstAttemptTps,
        CommittedTps = GoodputTps ?? CommittedTps,
        Submitted = Submitted - Retries,
        Rejected = Math.Max(0, Rejected - Retried.AfterRejections),
        Retried = default,
    };
}

/// <summary>Other intervals in the life of a transaction.</summary>
/// <param name="SubmitToCommit">From when it was due until its commit at the leader.</param>
/// <param name="SubmitToApplied">From when it was due until a quorum of validators applied it.</param>
/// <param name="ProposeToCommit">From the leader's append until its commit.</param>
public sealed record Intervals(Distribution SubmitToCommit, Distribution SubmitToApplied, Distribution ProposeToCommit);

/// <summary>Mean and 95th percentile of a phase, milliseconds per transaction.</summary>
/// <param name="Mean">Mean; null without samples.</param>
/// <param name="P95">95th percentile; null without samples.</param>
public sealed record Phase(double? Mean, double? P95);

/// <summary>Consecutive phases of finality. Their means add up to the mean finality.</summary>
/// <param name="Admission">Until the transaction was admitted.</param>
/// <param name="Batching">Until its batch was closed.</param>
/// <param name="Dissemination">Until the leader had reference and body.</param>
/// <param name="Ordering">Until it was committed.</param>
/// <param name="Apply">Until it was applied and its origin knew it.</param>
public sealed record Phases(Phase Admission, Phase Batching, Phase Dissemination, Phase Ordering, Phase Apply);

/// <summary>Batches closed in the window.</summary>
/// <param name="Count">Number of batches.</param>
/// <param name="MeanTransactions">Mean number of transactions; null without batches.</param>
/// <param name="ClosedBy">How many were closed by which limit.</param>
public sealed record BatchFigures(long Count, double? MeanTransactions, ClosedBy ClosedBy);

/// <summary>How many batches were closed by which limit.</summary>
/// <param name="Transactions">By the number of transactions.</param>
/// <param name="Bytes">By size.</param>
/// <param name="Delay">By the age of the first transaction.</param>
public sealed record ClosedBy(long Transactions, long Bytes, long Delay)
{
    /// <summary>By none of these, but because earlier batches were final.</summary>
    public long Waiting { get; init; }
}

/// <summary>Elections and commits in the measurement window.</summary>
public sealed record ConsensusFigures
{
    /// <summary>Leaders elected in the window.</summary>
    public required long Elections { get; init; }

    /// <summary>Elections per hour, with the 95 % Poisson interval.</summary>
    public required RateInterval ElectionsPerHour { get; init; }

    /// <summary>Elections in the window that changed the leader.</summary>
    public required long LeaderChanges { get; init; }

    /// <summary>Highest term at the end.</summary>
    public required long FinalTerm { get; init; }

    /// <summary>Number of voters at the end.</summary>
    public required int Voters { get; init; }

    /// <summary>Entries committed in the window.</summary>
    public required long CommittedEntries { get; init; }

    /// <summary>Time in the window without a leader that has a quorum, from the last sign of that quorum.</summary>
    public required double LeaderlessMs { get; init; }

    /// <summary>Time in the window in which work waited and nothing was committed, whatever the cause.</summary>
    public double StandstillMs { get; init; }

    /// <summary>The longest of these times, as far as it is in the window.</summary>
    public double LongestStandstillMs { get; init; }

    /// <summary>Time from commit at the leader until a quorum of validators knows it.</summary>
    public required CommitToQuorum CommitToQuorumMs { get; init; }
}

/// <summary>An estimate with its 95 % interval.</summary>
public sealed record RateInterval(double Estimate, double Low, double High);

/// <summary>Percentiles in milliseconds; null without samples.</summary>
public sealed record CommitToQuorum(double? P50, double? P95);

/// <summary>Figures of one node.</summary>
public sealed record NodeFigures
{
    /// <summary>ID of the node.</summary>
    public required NodeId Id { get; init; }

    /// <summary>ID of its container.</summary>
    public required string Container { get; init; }

    /// <summary>CPU time of this node in the window, relative to the cores of its container; from 0 to 1.</summary>
    public required double CpuUtilisation { get; init; }

    /// <summary>Highest memory use, including its share of process memory, bytes.</summary>
    public required long MemoryPeak { get; init; }

    /// <summary>Memory by account at that moment.</summary>
    public required MemoryByAccount Memory { get; init; }

    /// <summary>Bytes sent to other containers in the window.</summary>
    public required long EgressBytes { get; init; }

    /// <summary>Bytes received from other containers in the window.</summary>
    public required long IngressBytes { get; init; }

    /// <summary>Hash of the state at the applied index, hex.</summary>
    public required string StateHash { get; init; }

    /// <summary>Index of the last applied entry.</summary>
    public required long AppliedIndex { get; init; }

    /// <summary>Time from commit at the leader until this node applied an entry.</summary>
    public required LagFigures LagMs { get; init; }

    /// <summary>Whether the node was running at the end.</summary>
    public required bool Up { get; init; }
}

/// <summary>Memory by account, bytes.</summary>
public sealed record MemoryByAccount(long Mempool, long Bodies, long Log, long StateCache, long WriteBuffer, long Network, long Runtime)
{
    /// <summary>The sum of all accounts.</summary>
    public long Total => Mempool + Bodies + Log + StateCache + WriteBuffer + Network + Runtime;
}

/// <summary>Figures of one container.</summary>
public sealed record ContainerFigures
{
    /// <summary>ID of the container.</summary>
    public required string Id { get; init; }

    /// <summary>Number of its cores; a fraction if it has a part of one.</summary>
    public required double Cores { get; init; }

    /// <summary>The host that it shares; null if it has its own NIC and disk.</summary>
    public string? Host { get; init; }

    /// <summary>Number of its nodes.</summary>
    public required int Nodes { get; init; }

    /// <summary>Busy share of its cores, or of its CPU quota, in the window.</summary>
    public required double CpuUtilisation { get; init; }

    /// <summary>Busy share of the sending side of its NIC, or its host's, in the window; 0 if unlimited.</summary>
    public required double EgressUtilisation { get; init; }

    /// <summary>Busy share of the receiving side of its NIC, or its host's, in the window; 0 if unlimited.</summary>
    public required double IngressUtilisation { get; init; }

    /// <summary>Busy share of its disk or volume, or of its host's disk, in the window.</summary>
    public required double DiskUtilisation { get; init; }

    /// <summary>Time in the window in which it had work but had used up its CPU quota.</summary>
    public required double ThrottledMs { get; init; }

    /// <summary>Memory limit, bytes.</summary>
    public required long MemoryLimit { get; init; }

    /// <summary>Highest memory use, bytes.</summary>
    public required long MemoryPeak { get; init; }

    /// <summary>Memory by account at that moment.</summary>
    public required MemoryByAccount Memory { get; init; }

    /// <summary>How often it was killed for exceeding its memory limit.</summary>
    public required int MemoryKills { get; init; }
}

/// <summary>Disks and state stores.</summary>
/// <param name="CacheHitRatio">Share of state reads that the cache answered; null if no store on disk was read.</param>
/// <param name="WriteAmplification">Bytes written per byte flushed; lower while compactions lag. Null without flushes.</param>
/// <param name="StallMs">Time in the window in which full write buffers kept a node from applying; the longest.</param>
/// <param name="WrittenBytesPerSecond">Bytes per second written to all disks in the window.</param>
public sealed record StorageFigures(double? CacheHitRatio, double? WriteAmplification, double? StallMs, double WrittenBytesPerSecond)
{
    /// <summary>Blocks that state stores read per applied transaction; null if no store on disk was read.</summary>
    public double? ReadsPerTransaction { get; init; }

    /// <summary>Largest state of a node at the end, bytes; null if unknown.</summary>
    public long? StateBytes { get; init; }

    /// <summary>Largest archive of a slim node at the end, bytes; null if unknown.</summary>
    public long? ArchiveBytes { get; init; }
}

/// <summary>Availability.</summary>
/// <param name="PassRate">Share of passed probes: each second, is each node up and caught up with a known leader?</param>
/// <param name="Restarts">Number of node restarts.</param>
/// <param name="StartupMs">Mean time that nodes of a live run needed to start after a fault; null if none was measured.</param>
public sealed record HealthFigures(double PassRate, int Restarts, double? StartupMs = null);

/// <summary>The busiest resource in the measurement window.</summary>
/// <param name="Resource">cpu, apply, egress, ingress, disk, memory, window or none.</param>
/// <param name="Where">The node or container that has it.</param>
/// <param name="Utilisation">0 to 1.</param>
public sealed record Bottleneck(string Resource, string Where, double Utilisation)
{
    /// <summary>The <see cref="Part"/> for the window in which a node gets the committed stream. It makes that node lag, but holds up no
    /// commit.</summary>
    public const string StreamWindow = "stream-window";

    /// <summary>The part of the resource, if not all of it is meant: event-loop, log-writer, archive-writer or gateway of cpu, link of
    /// egress, and stream-window of window. Threads and gateway have the names of their ceilings.</summary>
    public string? Part { get; init; }

    /// <summary>What reports call it.</summary>
    public string Name => Part ?? Resource;

    /// <summary><see cref="Where"/> as data.</summary>
    internal ResourcePlace Place
    {
        get => field is { } known && string.Equals(known.Text, Where, StringComparison.Ordinal) ? known : ResourcePlace.Parse(Where);
        private init;
    }

    /// <summary>Compares the public figures.</summary>
    public bool Equals(Bottleneck? other) =>
        other is not null && (Resource, Where, Utilisation, Part).Equals((other.Resource, other.Where, other.Utilisation, other.Part));

    /// <inheritdoc/>
    public override int GetHashCode() => Where.Length;

    internal static Bottleneck At(string resource, ResourcePlace place, double utilisation, string? part = null) =>
        new(resource, place.Text, utilisation) { Place = place, Part = part };
}

/// <summary>A warning for the reader.</summary>
/// <param name="Code">Stable name of the warning.</param>
/// <param name="Text">A sentence.</param>
public sealed record Warning(string Code, string Text)
{
    /// <summary>The code for a run on emulated hardware whose figures say nothing about the design.</summary>
    public const string Void = "live.void";

    /// <summary>The code for a live run whose containers have no limits on cores and memory.</summary>
    public const string NoBudgets = "live.budgets-not-enforced";

    /// <summary>The code for a budget that a run on emulated hardware does not enforce.</summary>
    public const string NotEmulated = "live.not-emulated";

    /// <summary>The code for a live run that did more than the disks of its design could.</summary>
    public const string DisksFaster = "live.disks-faster";

    /// <summary>The code for transactions that have failed in the user's application.</summary>
    internal const string ApplicationFailed = "application.failed";

    /// <summary>Code of the warning that names nodes which did not catch up. The first screen always shows it.</summary>
    public const string NotCaughtUp = "run.not-caught-up";

    /// <summary>Committed entries are in no archive and on no validator.</summary>
    public const string HistoryLost = "run.history-lost";

    /// <summary>Code of the warning that business or slim nodes apply the log much later than the validators.</summary>
    public const string NodesBehind = "run.nodes-behind";

    /// <summary>For a void run: whether it asked too much of the real machine, so that a slower run may be valid.</summary>
    internal bool NeedsLargerSlowdown { get; init; }
}

/// <summary>The checked safety properties, and their violations.</summary>
/// <param name="Checked">Names of the properties.</param>
/// <param name="Violations">One sentence per violation; empty if all properties held.</param>
public sealed record SafetyFigures(IReadOnlyList<string> Checked, IReadOnlyList<string> Violations);

/// <summary>A threshold with the measured value.</summary>
/// <param name="Expression">The threshold as written.</param>
/// <param name="Actual">The measured value; null if there is none.</param>
/// <param name="Passed">Whether the threshold holds.</param>
/// <param name="Undecided">Whether the run was too short to tell; counts as failed.</param>
public sealed record ThresholdOutcome(string Expression, double? Actual, bool Passed, bool Undecided)
{
    /// <summary>Whether the measured value is a lower bound, because not everything had finished at the end.</summary>
    public bool IsAtLeast { get; init; }

    /// <summary>The limit that applied in a scale model, in the unit of the summary; null if it is that of the expression.</summary>
    public double? ScaledLimit { get; init; }

    /// <summary>The virtual time that would decide, or what the lower bound refers to; else null.</summary>
    public string? Remark { get; init; }
}

/// <summary>A point of the finality curve.</summary>
/// <param name="Percentile">0 to 100.</param>
/// <param name="Milliseconds">The finality that this share of transactions does not exceed.</param>
public sealed record PercentilePoint(double Percentile, double Milliseconds)
{
    /// <summary>Whether this is a lower bound, because transactions here were not final at the end.</summary>
    public bool IsAtLeast { get; init; }
}

/// <summary>A time in which work waited and nothing was committed.</summary>
/// <param name="StartMs">The last commit, or the time after it when work began to wait.</param>
/// <param name="EndMs">The next commit, or the end of the run.</param>
public sealed record StandstillSpan(double StartMs, double EndMs)
{
    /// <summary>The container of a validator whose disk wrote a whole checkpoint in this time; null if none did, and in a live
    /// run.</summary>
    public string? Checkpointing { get; init; }

    /// <summary>What was busy or stopped for much of this time; null if nothing was, and in a live run.</summary>
    internal WaitReason? Reason { get; init; }
}

/// <summary>An interval without a leader that a quorum follows.</summary>
public sealed record ElectionRow(double StartMs, double EndMs, double DurationMs, long Term, NodeId NewLeader);

/// <summary>The time in which one node led.</summary>
public sealed record LeaderSpan(NodeId Leader, long Term, double StartMs, double EndMs);

/// <summary>An injected fault.</summary>
/// <param name="Text">A description, for example "leader validator-3 crashed".</param>
/// <param name="StartMs">Its start, from the start of the run.</param>
/// <param name="EndMs">Its end; the end of the run if it lasted until then.</param>
public sealed record FaultSpan(string Text, double StartMs, double EndMs)
{
    /// <summary>Its key in a scenario, such as "crash"; empty if the scenario did not inject it.</summary>
    public string Kind { get; init; } = "";

    /// <summary>The nodes that it hit; empty if it has no particular target.</summary>
    public IReadOnlyList<NodeId> Nodes { get; init; } = [];

    /// <summary>Compares text and times. The text names the kind and the target.</summary>
    public bool Equals(FaultSpan? other) => other is not null && (Text, StartMs, EndMs).Equals((other.Text, other.StartMs, other.EndMs));

    /// <inheritdoc/>
    public override int GetHashCode() => (int)StartMs;
}

/// <summary>A container whose fixed memory exceeds its limit.</summary>
public sealed record MemoryShortage(string Container, long Needed, long Limit);
