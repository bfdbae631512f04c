using Aurigraph.Units;

namespace Aurigraph.Consensus;

/// <summary>The settings of the consensus group, each with its default. Scenario files, validators and the consensus core take them from
/// here. <c>docs/internals/extending.md</c> lists what a new one needs.</summary>
public record ConsensusSettings
{
    /// <summary>All settings at their defaults.</summary>
    public static ConsensusSettings Default { get; } = new();

    /// <summary>The protocol. It ignores the settings that it has no use for.</summary>
    public OrderingProtocol Protocol { get; init; } = OrderingProtocols.Default;

    /// <summary>The quorum rule for elections and commits.</summary>
    public QuorumRule Quorum { get; init; } = QuorumRule.Majority;

    /// <summary>The shortest time without a leader before an election. Each election timeout is drawn from [min, max). The default
    /// timers suit a LAN; a scenario that states none gets longer ones if its validators need them.</summary>
    public Duration ElectionTimeoutMin { get; init; } = Duration.FromMilliseconds(120);

    /// <summary>The upper bound of the election timeout, exclusive.</summary>
    public Duration ElectionTimeoutMax { get; init; } = Duration.FromMilliseconds(240);

    /// <summary>The time between heartbeats of the leader.</summary>
    public Duration Heartbeat { get; init; } = Duration.FromMilliseconds(40);

    /// <summary>The upper bound of the random time added to each heartbeat interval, exclusive.</summary>
    public Duration HeartbeatJitter { get; init; } = Duration.Zero;

    /// <summary>Whether a candidate asks for pre-votes before it starts an election (Ongaro's thesis, section 9.6).</summary>
    public bool PreVote { get; init; } = true;

    /// <summary>Whether a leader steps down if it does not hear from a quorum, and followers of a live leader ignore candidates (thesis,
    /// sections 6.2 and 4.2.3).</summary>
    public bool CheckQuorum { get; init; } = true;

    /// <summary>Whether a leader with a valid lease answers reads without a round of heartbeats (thesis, section 6.4.1). Needs
    /// <see cref="CheckQuorum"/>.</summary>
    public bool LeaseReads { get; init; }

    /// <summary>The maximum relative error of the rate of any clock, in [0, 1): 0.01 means 1 %. Shortens leases.</summary>
    public double ClockDrift { get; init; } = 0.01;

    /// <summary>The maximum number of unanswered appends to one follower.</summary>
    public int MaxInflightAppends { get; init; } = 256;

    /// <summary>The maximum number of entries in one append.</summary>
    public int MaxAppendEntries { get; init; } = 1_000;

    /// <summary>The maximum size of one append. A larger entry is sent alone.</summary>
    public ByteCount MaxAppendBytes { get; init; } = new(1_000_000);

    /// <summary>The maximum size of the bodies of all uncommitted entries. The leader rejects proposals beyond it.</summary>
    public ByteCount MaxUncommittedBytes { get; init; } = new(256_000_000);

    /// <summary>How long the leader collects references for one append.</summary>
    public Duration AppendDelay { get; init; } = Duration.Zero;

    /// <summary>How bodies reach validators.</summary>
    public DisseminationMode Dissemination { get; init; } = DisseminationMode.Parallel;

    /// <summary>How many entries a learner may lack and still become a voter (thesis, section 4.2.1). Covers the entries in flight at a
    /// high rate over a long link.</summary>
    public int PromotionLag { get; init; } = 256;

    /// <summary>How many entries a validator keeps in its log behind its last durable checkpoint, for lagging followers and subscribers.
    /// Those that lag further get a snapshot.</summary>
    public int RetainedEntries { get; init; } = 20_000;

    /// <summary>The maximum rate at which one snapshot is sent, in bytes per second.</summary>
    public ByteCount SnapshotRate { get; init; } = new(50_000_000);

    /// <summary>How long a leader's disk may complete nothing, with writes under way, before the leader steps down.</summary>
    public Duration DiskStallTimeout { get; init; } = Duration.FromSeconds(2);
}
