using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Consensus.Streaming;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering;
using Aurigraph.Ordering.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Node;

/// <summary>The settings of a node and its network. They are the same in simulated and live runs.</summary>
public sealed record NodeSettings
{
    /// <summary>The ID of this node.</summary>
    public required NodeId Self { get; init; }

    /// <summary>All validators, in order.</summary>
    public required NodeList Validators { get; init; }

    /// <summary>Where <see cref="Validators"/> and <see cref="Subscribers"/> run, which decides who sends the committed stream to whom. By
    /// default, each has a machine of its own, and all are equally far apart.</summary>
    public StreamMap StreamMap { get => field ?? StreamMap.Flat(Validators, Subscribers); init; }

    /// <summary>Validators that are not initial members and may be added later.</summary>
    public IReadOnlyList<NodeId> Joining { get; init; } = [];

    /// <summary>Nodes that admit client transactions, in order.</summary>
    public required NodeList Origins { get; init; }

    /// <summary>Nodes that follow the committed stream, in order.</summary>
    public required NodeList Subscribers { get; init; }

    /// <summary>Those of <see cref="Subscribers"/> that have no parent; by default all.</summary>
    public NodeList DirectSubscribers { get => field ?? Subscribers; init; }

    /// <summary>The slim nodes that keep an archive with bodies. Validators keep entries for them, also before they have started.</summary>
    public NodeList Archives { get; init; } = [];

    /// <summary>The observer that relays the committed stream to this node; none if a validator sends it.</summary>
    public NodeId Parent { get; init; }

    /// <summary>The observers to which this node relays the committed stream.</summary>
    public NodeList Children { get; init; } = [];

    /// <summary>The factor of a scale model; at least 1. The times in these settings include it. Every timer that is a constant must be
    /// multiplied by it.</summary>
    public double Slowdown { get; init; } = 1;

    /// <summary>How long a validator collects entries for one message to a business node.</summary>
    internal Duration StreamDelay => CommittedStream.CollectTime * Slowdown;

    /// <summary>How long a validator collects entries for one message to an observer.</summary>
    public Duration ObserverDelay { get; init; } = CommittedStream.CollectTime;

    /// <summary>The smallest <see cref="StreamWindow"/> of any observer; zero if there is none.</summary>
    public ByteCount ObserverWindow { get; init; }

    /// <summary>The largest messages. A node that sends a larger one stops.</summary>
    public FrameLimits Frames { get; init; } = FrameLimits.Default;

    /// <summary>The constants that a simulation has lowered. They must be the same on all nodes.</summary>
    public NodeConstants Constants { get; init; } = NodeConstants.Usual;

    /// <summary>Settings for versions, histories and archives.</summary>
    public PeerSettings Peers { get; init; } = new();

    /// <summary>Settings for consensus.</summary>
    public required ReplicaSettings Replica { get; init; }

    /// <summary>Settings for admission, batching and dissemination.</summary>
    public required OriginSettings Origin { get; init; }

    /// <summary>The most threads on which this node executes the transactions of a batch.</summary>
    public required int ApplyParallelism { get; init; }

    /// <summary>The user's own application, which must be the same on all nodes; null for the built-in one.</summary>
    public IApplication? Application { get; init; }

    /// <summary>The limits of the records of the <see cref="Application"/>, over all its versions.</summary>
    public RecordLimits Records => RecordLimits.OfAllVersions(Application);

    /// <summary>The most changed balances and numbers of nonces with which a whole checkpoint is amended; null if it never is.</summary>
    public int? AmendedWordsMax { get; init; }

    /// <summary>The bytes of a snapshot that may be on their way to a node, or wait there for its disk; null for about 1 MB.</summary>
    public Func<NodeId, ByteCount>? SnapshotWindowOf { get; init; }

    /// <summary>The earlier versions and the skipped calls of the <see cref="Application"/>; empty without one.</summary>
    public ExecutionSchedule Schedule { get; init; } = ExecutionSchedule.Empty;

    /// <summary>The kinds of transactions that the scenario expects; null for plain transfers only. No result depends on it.</summary>
    public TransactionMix? Mix { get; init; }

    /// <summary>Whether this node executes transactions; slim nodes only archive them.</summary>
    public bool Executes => Self.Role != NodeRole.Slim;

    /// <summary>The content of the committed stream that this node asks for.</summary>
    public required StreamContent Follow { get; init; }

    /// <summary>Bytes of changed state that may wait to be written to disk: this node's share of the write buffers.</summary>
    public required ByteCount StateBuffer { get; init; }

    /// <summary>Bytes of state that one transaction changes.</summary>
    public required ByteCount StateBytesPerTransaction { get; init; }

    /// <summary>Bytes of changed records that one transaction adds on average. It counts only where a model stands in for the
    /// records.</summary>
    public double RecordBytesPerTransaction { get; init; }

    /// <summary>Bytes of the committed stream that this node can hold before it applies them.</summary>
    public required ByteCount StreamWindow { get; init; }

    /// <summary>Bytes of the state on disk, which a snapshot transfers.</summary>
    public required ByteCount StateSize { get; init; }

    /// <summary>The accounts that transactions transfer money between; null when transactions have no content.</summary>
    public AccountSettings? Accounts { get; init; }

    /// <summary>For how many of the last executed transfers an admitting node remembers the outcome. It keeps at least
    /// <see cref="RecentTransfers.Capacity"/>.</summary>
    public int KeptOutcomes { get; init; }

    /// <summary>Whether this node keeps balances.</summary>
    public bool KeepsAccounts => Accounts is not null && Executes;

    /// <summary>The usual time between two checkpoints of the state. Many changes make it shorter, a slow disk longer.</summary>
    public Duration CheckpointInterval { get; init; } = Duration.FromMilliseconds(750);

    /// <summary>With whole checkpoints: after how many entries one begins before its time; at least 1. Applying stops while twice as many
    /// are in no durable checkpoint. Null if checkpoints hold only changes.</summary>
    public int? WholeCheckpointEntries { get; init; }

    /// <summary>The disk generation of this node and the founders of its cluster, as stored on its disk.</summary>
    public DiskGeneration DiskGeneration { get; init; } = DiskGeneration.Preset;

    /// <summary>The node numbers its incarnations above this. A batch with a lower incarnation is of ledger version 1. Must be the same on
    /// all nodes; 0 where no log can hold such batches, as in a simulation.</summary>
    public long IncarnationFloor { get; init; }

    /// <summary>When the node started, in milliseconds since 1970; 0 in a simulation. Its incarnation is higher, so that a node on an
    /// older copy of its folder repeats no batch ID: validators would confirm such a batch without applying it.</summary>
    public long StartedAt { get; init; }

    /// <summary>Whether <see cref="Validators"/> may be longer than at the last start, and name validators that are not members although
    /// <see cref="Joining"/> does not say so. True for nodes that an operator starts.</summary>
    public bool MayGrow { get; init; }

    /// <summary>The initial members. Once the founders are known they are the voters, whatever the scenario lists by now.</summary>
    public MemberConfiguration Configuration
    {
        get
        {
            NodeId[] members = [.. Validators.Except(Joining)];
            NodeId[] voters = [.. Replica.Protocol.Voters(members)];
            NodeId[] learners = [.. members.Except(voters)];
            if (DiskGeneration.Founders is [_, ..] founders)
                voters = [.. founders.Select(f => f.Node)];
            return new MemberConfiguration(voters, learners, Replica.Quorum, DiskGeneration.NumberOf);
        }
    }

    /// <summary>Whether this node admits client transactions.</summary>
    public bool IsOrigin => Origins.Contains(Self);

    /// <summary>Whether this node is a validator.</summary>
    public bool IsValidator => Self.Role == NodeRole.Validator;

    /// <summary>What the ordering rules need to know.</summary>
    internal OrderingSettings Ordering => new()
    {
        Self = Self,
        Validators = Validators,
        Origins = Origins,
        Dissemination = Replica.Dissemination,
        Window = Origin.Window,
        CreditDelay = Origin.CreditDelay,
        BodyBudget = Replica.BodyBudget,
        SmallBody = Replica.SmallBody,
        MaxParkedAppends = Replica.MaxInflightAppends,
        MaxInFlight = Replica.MaxInFlight,
        Heartbeat = Replica.Heartbeat,
        Slowdown = Slowdown,
        Constants = Constants,
        Verify = Origin.Signed ? Replica.Verify : null,
        ContainerSlot = Replica.ContainerSlot,
        ContainerSlots = Replica.ContainerSlots,
    };

    /// <summary>The bytes that fill a message of the committed stream.</summary>
    internal ByteCount StreamPartOf(NodeId subscriber) =>
        new(Constants.Of(NodeConstant.StreamPartBytes, CommittedStream.Part(subscriber.Role, ObserverWindow).Bytes));

    /// <summary>The bytes in a part of a snapshot.</summary>
    internal long SnapshotPartBytes => Constants.Of(NodeConstant.SnapshotPartBytes, SnapshotPart.BytesMax);

    /// <summary>The window of a snapshot for a node, in bytes. It shrinks with the parts if a simulation lowers their size.</summary>
    internal long SnapshotWindowBytes(NodeId receiver) =>
        Math.Max(SnapshotPart.WindowParts, (SnapshotWindowOf?.Invoke(receiver).Bytes ?? 0) / SnapshotPart.BytesMax) * SnapshotPartBytes;

    /// <summary>Returns the options of the consensus core.</summary>
    /// <param name="generator">The random number generator of the node and its incarnation.</param>
    internal CoreOptions OptionsOfCore(SeededGenerator generator) =>
        CoreOptions.Of(Replica, Self, Configuration, generator.Derive("consensus")) with
        {
            DiskGeneration = DiskGeneration.Number,
            MaxInflightBytes = Replica.MaxInflightBytes.Bytes,
        };
}

/// <summary>Settings of a validator: those of its consensus group, and what follows from its network and container.</summary>
public sealed record ReplicaSettings : ConsensusSettings
{
    /// <summary>Takes over the settings of the consensus group.</summary>
    public ReplicaSettings(ConsensusSettings consensus)
        : base(consensus)
    {
    }

    /// <summary>The maximum number of unanswered bytes to one follower.</summary>
    public required ByteCount MaxInflightBytes { get; init; }

    /// <summary>Whether a validator processes all messages in its inbox before it sends and writes the results. Under load, one append and
    /// one write then carry many entries. An idle validator only pays for one message to itself.</summary>
    public bool GathersInbox { get; init; }

    /// <inheritdoc cref="OrderingSettings.SmallBody"/>
    public ByteCount SmallBody { get; init; }

    /// <summary>Most entries that the log keeps for lagging nodes, where memory allows fewer than usual.</summary>
    public int EntriesForLaggards { get; init; } = int.MaxValue;

    /// <summary>Entries that the log may keep for a node that catches up after a snapshot, within <see cref="EntriesForLaggards"/>. It
    /// never gets fewer than another lagging node.</summary>
    public int CatchUpEntries { get; init; }

    /// <summary>Bytes of the committed stream that may be undelivered to all subscribers together. Each has an equal share.</summary>
    public ByteCount StreamBudget { get; init; } = new(long.MaxValue);

    /// <summary>Bytes of pulled bodies that may be undelivered to all validators together. Each may always have one body on its
    /// way.</summary>
    public ByteCount PullBudget { get; init; } = new(long.MaxValue);

    /// <summary>Bytes of bodies in memory up to which applied ones are kept for nodes that lag; 0 to read them all from disk.</summary>
    public ByteCount RecentBudget { get; init; }

    /// <summary>The maximum number of transactions in a leader's log that it has not applied, over all origins. Further references wait at
    /// the leader. 0 means no limit.</summary>
    public int MaxInFlight { get; init; }

    /// <summary>Bytes of bodies that this validator may hold before it stops pulling more. Pushed bodies are limited by the windows of
    /// their origins.</summary>
    public required ByteCount BodyBudget { get; init; }

    /// <summary>Where signatures are checked.</summary>
    public required VerifyAt Verify { get; init; }

    /// <summary>This validator's position among those of its container, from 0.</summary>
    public required int ContainerSlot { get; init; }

    /// <summary>The number of validators in its container.</summary>
    public required int ContainerSlots { get; init; }
}

/// <summary>Settings of a node that admits transactions.</summary>
public sealed record OriginSettings
{
    /// <summary>Bytes of a plain transfer, including its signature.</summary>
    public required long TransactionBytes { get; init; }

    /// <summary>The mean bytes of the transactions that the scenario expects; by default <see cref="TransactionBytes"/>.</summary>
    public long MeanBytes { get => field > 0 ? field : TransactionBytes; init; }

    /// <summary>The bytes of the largest transaction that the scenario expects; by default <see cref="TransactionBytes"/>.</summary>
    public long LargestBytes { get => field > 0 ? field : TransactionBytes; init; }

    /// <summary>Whether transactions carry a signature that is checked.</summary>
    public required bool Signed { get; init; }

    /// <summary>The maximum number of transactions from submission until final.</summary>
    public required int MempoolTransactions { get; init; }

    /// <summary>The maximum number of bytes from submission until final.</summary>
    public required ByteCount MempoolBytes { get; init; }

    /// <summary>The maximum number of transactions in a batch.</summary>
    public required int BatchTransactions { get; init; }

    /// <summary>The maximum number of bytes in a batch.</summary>
    public required ByteCount BatchBytes { get; init; }

    /// <summary>The maximum age of a batch's first transaction when the batch closes.</summary>
    public required Duration BatchDelay { get; init; }

    /// <summary>The maximum number of closed batches that are not final. While there are fewer, waiting transactions are batched at once,
    /// whatever their age. 0 means that batches close by age.</summary>
    public int BatchesUnderWay { get; init; }

    /// <summary>Whether receiving a request costs CPU time of its own.</summary>
    public bool RequestsCost { get; init; }

    /// <summary>Whether transactions reach the log in the order of their arrival, although checks and digests may finish in
    /// another.</summary>
    public bool KeepsOrder { get; init; }

    /// <summary>Whether a part of admission runs on one core at a time.</summary>
    public bool HasSerialSection { get; init; }

    /// <summary>The maximum number of this node's transactions that are disseminated and not final. Further batches wait at this node. 0
    /// means no limit.</summary>
    public int MaxInFlight { get; init; }

    /// <summary>Bytes disseminated and not yet released by a quorum. Also limits the bytes sent to one validator that it has not
    /// credited.</summary>
    public required ByteCount Window { get; init; }

    /// <summary>How long validators collect credits that are less than a quarter of the window.</summary>
    public Duration CreditDelay { get; init; } = OrderingSettings.UsualCreditDelay;

    /// <summary>How many cores may receive the requests of one group, or check its signatures, in parallel.</summary>
    public required int VerifyParallelism { get; init; }

    /// <summary>Whether signatures cost less the more of them one thread checks together. See <see cref="SignatureGroups"/>.</summary>
    public bool GainsFromSignatureGroups { get; init; }
}
