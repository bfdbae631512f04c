using Aurigraph.Consensus.Membership;
using Aurigraph.Units;

namespace Aurigraph.Consensus;

/// <summary>Settings of one member of the group, for every protocol. A protocol ignores those that it has no use for. Times are on the
/// caller's clock, as passed to <see cref="IOrderingCore.Advance"/>. Defaults are those of <see cref="ConsensusSettings"/>.</summary>
public sealed record CoreOptions
{
    /// <summary>This member's name.</summary>
    public required NodeId Self { get; init; }

    /// <summary>The disk generation of this member: drawn when its disk was empty, and lost with the disk. Peers count its responses only
    /// if their configuration names this generation. 0 if disk generations are not used.</summary>
    public long DiskGeneration { get; init; }

    /// <summary>The members at the beginning of the log, before any change; equal on every node of the group. Nodes that join later need
    /// not be in it. <see cref="MemberConfiguration.Empty"/> if this node will learn the members from a snapshot.</summary>
    public required MemberConfiguration Configuration { get; init; }

    /// <summary>Draws how long this member waits for a leader before it runs for election; called for every new wait
    /// (Raft paper, section 5.2). Returns at least <see cref="ElectionTimeoutMin"/>. The caller supplies the randomness,
    /// so that a run can be repeated.</summary>
    public required Func<Duration> DrawElectionTimeout { get; init; }

    /// <summary>The minimum election time-out, above zero. For this long after hearing its leader, a voter ignores candidates (thesis,
    /// section 4.2.3), and within it a leader must hear from a quorum (thesis, section 6.2).</summary>
    public required Duration ElectionTimeoutMin { get; init; }

    /// <summary>The interval between a leader's heartbeats, above zero and well below <see cref="ElectionTimeoutMin"/>.</summary>
    public required Duration Heartbeat { get; init; }

    /// <summary>Draws what is added to each heartbeat interval, so that the leaders of many groups do not send at
    /// the same time. Null adds nothing.</summary>
    public Func<Duration>? HeartbeatJitter { get; init; }

    /// <summary>Whether a member asks if it could win before it raises its term (thesis, section 9.6).</summary>
    public bool PreVote { get; init; } = ConsensusSettings.Default.PreVote;

    /// <summary>Whether a leader steps down if it does not hear from a quorum within <see cref="ElectionTimeoutMin"/>, and whether voters
    /// ignore candidates while they hear a leader (thesis, sections 6.2 and 4.2.3).</summary>
    public bool CheckQuorum { get; init; } = ConsensusSettings.Default.CheckQuorum;

    /// <summary>The maximum number of unanswered appends to one follower.</summary>
    public int MaxInflightAppends { get; init; } = ConsensusSettings.Default.MaxInflightAppends;

    /// <summary>The maximum number of bytes in unanswered appends to one follower. A larger append is
    /// sent when no other is in flight.</summary>
    public long MaxInflightBytes { get; init; } = 64_000_000;

    /// <summary>The maximum number of entries in one append.</summary>
    public int MaxAppendEntries { get; init; } = ConsensusSettings.Default.MaxAppendEntries;

    /// <summary>The maximum number of bytes in one append. A larger entry is sent alone.</summary>
    public long MaxAppendBytes { get; init; } = ConsensusSettings.Default.MaxAppendBytes.Bytes;

    /// <summary>The maximum number of uncommitted bytes on a leader, counted by <see cref="Log.EntryPayload.QuotaSize"/>. A larger entry is
    /// accepted when nothing else is uncommitted. Entries without a payload are always accepted.</summary>
    public long MaxUncommittedBytes { get; init; } = ConsensusSettings.Default.MaxUncommittedBytes.Bytes;

    /// <summary>Whether a leader announces every rise of the commit index to busy followers at once, in an append of its own, and not only
    /// with their next entries. Costs one message per commit and follower, and lets idle state machines apply sooner.</summary>
    public bool EagerCommitUpdates { get; init; }

    /// <summary>Whether a member tells leaders of old terms about the newer one. Without it, a member whose term is above its leader's
    /// stays cut off if the others cannot hear it.</summary>
    public bool AnswerOldTerms { get; init; } = true;

    /// <summary>Whether a leader steps down when it applies a change that removes it or makes it a learner. Otherwise it leads on, without
    /// counting itself, until the others elect another leader.</summary>
    public bool StepDownOnRemoval { get; init; } = true;

    /// <summary>Whether proposed configuration changes are checked against the current members. Without the check every change enters the
    /// log, and an illegal one has no effect when it is applied. Turn it off only if the caller checks.</summary>
    public bool ValidateChanges { get; init; } = true;

    /// <summary>The maximum number of entries that a learner may lack and still become a voter (thesis, section 4.2.1). The learner must
    /// have acknowledged at least one. Null lets any node become a voter at once.</summary>
    public long? PromotionLag { get; init; } = ConsensusSettings.Default.PromotionLag;

    /// <summary>Whether a leader answers reads without a round of heartbeats while it holds a lease (thesis, section 6.4.1).
    /// Needs <see cref="CheckQuorum"/>, and clocks within <see cref="ClockDrift"/>: with larger drift, a leader that was
    /// replaced may answer from old state.</summary>
    public bool LeaseReads { get; init; } = ConsensusSettings.Default.LeaseReads;

    /// <summary>The maximum relative error of the rate of any member's clock, in [0, 1): 0.01 means 1 %.</summary>
    public double ClockDrift { get; init; } = ConsensusSettings.Default.ClockDrift;

    /// <summary>The maximum number of reads that wait at a leader.</summary>
    public int MaxPendingReads { get; init; } = 1024;

    /// <summary>How long a leader's disk may complete nothing, with writes under way, before the leader
    /// steps down. Null means forever.</summary>
    public Duration? DiskStallTimeout { get; init; }

    /// <summary>How long a lease lasts, from the sending of the heartbeats that a quorum answered. This is the minimum election time-out as
    /// the fastest clock measures it, counted on the slowest clock.</summary>
    internal Duration Lease => Duration.FromMilliseconds(ElectionTimeoutMin.Milliseconds * (1 - ClockDrift) / (1 + ClockDrift));

    /// <summary>Returns the options of a member of a group with these settings.</summary>
    /// <param name="settings">The settings of the group.</param>
    /// <param name="self">This member's name.</param>
    /// <param name="configuration">The members at the beginning of the log.</param>
    /// <param name="draws">Draws election timeouts and the jitter of heartbeats.</param>
    public static CoreOptions Of(ConsensusSettings settings, NodeId self, MemberConfiguration configuration, SeededGenerator draws) => new()
    {
        Self = self,
        Configuration = configuration,
        DrawElectionTimeout = () => draws.NextDuration(settings.ElectionTimeoutMin, settings.ElectionTimeoutMax),
        ElectionTimeoutMin = settings.ElectionTimeoutMin,
        Heartbeat = settings.Heartbeat,
        HeartbeatJitter = () => draws.NextDuration(Duration.Zero, settings.HeartbeatJitter),
        PreVote = settings.PreVote,
        CheckQuorum = settings.CheckQuorum,
        MaxInflightAppends = settings.MaxInflightAppends,
        MaxAppendEntries = settings.MaxAppendEntries,
        MaxAppendBytes = settings.MaxAppendBytes.Bytes,
        MaxUncommittedBytes = settings.MaxUncommittedBytes.Bytes,
        PromotionLag = settings.PromotionLag,
        LeaseReads = settings.LeaseReads,
        ClockDrift = settings.ClockDrift,
        DiskStallTimeout = settings.DiskStallTimeout,
    };

    /// <summary>Checks the ranges of the options.</summary>
    /// <exception cref="ArgumentException">A value is out of range; the message names it.</exception>
    internal void Validate()
    {
        Require(ElectionTimeoutMin > Duration.Zero, $"ElectionTimeoutMin ({ElectionTimeoutMin}) must be above zero");
        Require(
            Heartbeat > Duration.Zero && Heartbeat < ElectionTimeoutMin,
            $"Heartbeat ({Heartbeat}) must be above zero and below ElectionTimeoutMin ({ElectionTimeoutMin})");
        Require(MaxInflightAppends > 0, $"MaxInflightAppends ({MaxInflightAppends}) must be above zero");
        Require(MaxInflightBytes > 0, $"MaxInflightBytes ({MaxInflightBytes}) must be above zero");
        Require(MaxAppendEntries > 0, $"MaxAppendEntries ({MaxAppendEntries}) must be above zero");
        Require(MaxAppendBytes > 0, $"MaxAppendBytes ({MaxAppendBytes}) must be above zero");
        Require(MaxUncommittedBytes > 0, $"MaxUncommittedBytes ({MaxUncommittedBytes}) must be above zero");
        Require(PromotionLag is null or >= 0, $"PromotionLag ({PromotionLag}) must not be negative");
        Require(ClockDrift is >= 0 and < 1, $"ClockDrift ({ClockDrift}) must be at least 0 and below 1");
        Require(
            CheckQuorum || !LeaseReads,
            $"LeaseReads ({LeaseReads}) requires CheckQuorum, which makes voters ignore candidates while a lease holds");
        Require(MaxPendingReads > 0, $"MaxPendingReads ({MaxPendingReads}) must be above zero");
        Require(DiskStallTimeout is null || DiskStallTimeout > Duration.Zero, $"DiskStallTimeout ({DiskStallTimeout}) must be above zero");
    }

    private static void Require(bool holds, string expectation)
    {
        if (!holds)
            throw new ArgumentException($"Invalid consensus options: {expectation}.");
    }
}
