using Aurigraph.Consensus;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Interaction;

/// <summary>The settings of a node from <c>add-nodes</c>.</summary>
/// <param name="Start">The snapshot to start from; null for a blank node.</param>
internal sealed record NodeSetup(SnapshotMark? Start)
{
    /// <summary>The time that passes in the core per tick.</summary>
    public static readonly Duration Tick = Duration.FromMilliseconds(100);

    /// <summary>Default election timeout in ticks.</summary>
    public const int ElectionTicksByDefault = 3;

    /// <summary>Whether disk and state machine work asynchronously.</summary>
    public bool IsAsynchronous { get; init; }

    /// <summary>Whether the node uses PreVote.</summary>
    public bool PreVote { get; init; }

    /// <summary>Whether a leader steps down without contact to a quorum.</summary>
    public bool CheckQuorum { get; init; }

    /// <summary>Whether a leader answers reads under a lease.</summary>
    public bool LeaseReads { get; init; }

    /// <summary>Whether a leader steps down when it is removed.</summary>
    public bool StepDownOnRemoval { get; init; }

    /// <summary>Whether a leader validates configuration changes before it appends them.</summary>
    public bool ValidateChanges { get; init; } = true;

    /// <summary>Maximum number of appends in flight per follower.</summary>
    public int MaxInflight { get; init; } = 256;

    /// <summary>Maximum number of entries per append.</summary>
    public int MaxAppendEntries { get; init; } = int.MaxValue;

    /// <summary>Maximum number of bytes of entries applied at once; at least one entry is applied.</summary>
    public long MaxCommittedSize { get; init; } = long.MaxValue;

    /// <summary>Ticks between heartbeats.</summary>
    public int HeartbeatTicks { get; init; } = 1;

    /// <summary>Minimum election timeout in ticks.</summary>
    public int ElectionTicks { get; init; } = ElectionTicksByDefault;

    /// <summary>Maximum number of entries that a learner may lack to be promoted to a voter; null for no limit.</summary>
    public long? PromotionLag { get; init; }

    /// <summary>Ticks after which a leader whose disk completes no write steps down; null for no limit.</summary>
    public long? DiskStallTimeoutTicks { get; init; }

    /// <summary>Returns the settings of the node's core.</summary>
    public CoreOptions OptionsFor(NodeId node)
    {
        Duration shortest = Tick * ElectionTicks;
        return new CoreOptions
        {
            Self = node,
            Configuration = Start?.Configuration ?? MemberConfiguration.Empty,
            DrawElectionTimeout = () => shortest + shortest - Tick,
            ElectionTimeoutMin = shortest,
            Heartbeat = Tick * HeartbeatTicks,
            PreVote = PreVote,
            CheckQuorum = CheckQuorum,
            LeaseReads = LeaseReads,
            StepDownOnRemoval = StepDownOnRemoval,
            ValidateChanges = ValidateChanges,
            MaxInflightAppends = MaxInflight,
            MaxInflightBytes = long.MaxValue,
            MaxAppendEntries = MaxAppendEntries,
            MaxAppendBytes = long.MaxValue,
            MaxUncommittedBytes = long.MaxValue,
            EagerCommitUpdates = true,
            AnswerOldTerms = PreVote || CheckQuorum,
            PromotionLag = PromotionLag,
            DiskStallTimeout = DiskStallTimeoutTicks is { } ticks ? Tick * ticks : null,
        };
    }
}
