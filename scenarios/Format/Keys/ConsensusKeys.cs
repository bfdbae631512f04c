using Aurigraph.Consensus;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of <c>consensus</c>. Their defaults are in <see cref="ConsensusSettings"/>.</summary>
internal static class ConsensusKeys
{
    private static readonly QuantityShape<Duration?> Timer = Quantities.OptionalTime.Positive().Or("auto", null);

    public static readonly Key<Duration> TimeoutMin = new("min", Quantities.Time.Positive(),
        "Shortest election timeout.") { IsRequired = true };
    public static readonly Key<Duration> TimeoutMax = new("max", Quantities.Time.Positive(),
        "Upper limit of the election timeout. Each election draws a timeout below it.") { IsRequired = true };
    public static readonly GroupShape TimeoutRange = new("a range", TimeoutMin, TimeoutMax) { Flow = true };

    public static readonly ConsensusKey<OrderingProtocol> Protocol = new("protocol",
        new ChoiceShape<OrderingProtocol>([.. OrderingProtocols.All.Select(p => (p.Name, p))]),
        s => s.Protocol, (s, value) => s with { Protocol = value },
        "Consensus protocol. " + string.Join(' ', OrderingProtocols.All.Select(p => $"`{p.Name}`: {p.Description}")));
    public static readonly Key<int> Groups = new("groups", Quantities.Integer.Between(1, 1_000),
        "Number of independent consensus groups.") { Default = "1", Support = Support.DefaultOnly };
    public static readonly ConsensusKey<QuorumRule> Quorum = new("quorum",
        new ChoiceShape<QuorumRule>(("majority", QuorumRule.Majority), ("supermajority", QuorumRule.Supermajority)),
        s => s.Quorum, (s, value) => s with { Quorum = value },
        "Validators needed to elect a leader or to commit. `majority`: floor(n/2) + 1. `supermajority`: n - floor((n-1)/3).");
    public static readonly ConsensusKey<Either<Duration?>> ElectionTimeout = new("electionTimeout",
        new EitherShape<Duration?>(Timer, TimeoutRange), _ => new Either<Duration?>(null, null),
        (s, value) => Range(value) is var (min, max) ? s with { ElectionTimeoutMin = min, ElectionTimeoutMax = max } : s,
        "Time without a leader until a validator starts an election. It is drawn anew for each election: from [t, 2t), " +
        "or from [min, max). `auto`: 120ms on a LAN, and longer if distances, disks, pauses or the heartbeat need it.");
    public static readonly ConsensusKey<Duration?> Heartbeat = new("heartbeat", Timer,
        _ => null, (s, value) => s with { Heartbeat = value ?? s.Heartbeat },
        "Time between heartbeats of the leader. It must be shorter than the election timeout. `auto`: 40ms, or what suits that timeout.");
    public static readonly ConsensusKey<Duration> HeartbeatJitter = new("heartbeatJitter", Quantities.Time,
        s => s.HeartbeatJitter, (s, value) => s with { HeartbeatJitter = value },
        "Each heartbeat interval is extended by a random time from [0, jitter).");
    public static readonly ConsensusKey<bool> PreVote = new("preVote", new SwitchShape(),
        s => s.PreVote, (s, value) => s with { PreVote = value },
        "Whether a candidate asks if it could win before it starts an election.");
    public static readonly ConsensusKey<bool> CheckQuorum = new("checkQuorum", new SwitchShape(),
        s => s.CheckQuorum, (s, value) => s with { CheckQuorum = value },
        "Whether a leader steps down when it no longer hears from a quorum.");
    public static readonly ConsensusKey<bool> LeaseReads = new("leaseReads", new SwitchShape(),
        s => s.LeaseReads, (s, value) => s with { LeaseReads = value },
        "Whether a leader with a valid lease answers reads at once, without a round of heartbeats. This needs `checkQuorum`.");
    public static readonly ConsensusKey<double> ClockDrift = new("clockDrift", Quantities.Probability.AtMost(0.5),
        s => s.ClockDrift, (s, value) => s with { ClockDrift = value },
        "Largest relative error in the rate of a clock. Leases are shortened by it. Simulated clocks have no error.");
    public static readonly ConsensusKey<int> MaxInflightAppends = new("maxInflightAppends", Quantities.Count.Between(1, 1_000_000),
        s => s.MaxInflightAppends, (s, value) => s with { MaxInflightAppends = value },
        "Most unanswered appends per follower.");
    public static readonly ConsensusKey<int> MaxAppendEntries = new("maxAppendEntries", Quantities.Count.Between(1, 10_000_000),
        s => s.MaxAppendEntries, (s, value) => s with { MaxAppendEntries = value },
        "Most entries in one append.");
    public static readonly ConsensusKey<ByteCount> MaxAppendBytes = new("maxAppendBytes", Quantities.Size.Positive(),
        s => s.MaxAppendBytes, (s, value) => s with { MaxAppendBytes = value },
        "Most bytes in one append. A larger entry is sent alone.");
    public static readonly ConsensusKey<ByteCount> MaxUncommittedBytes = new("maxUncommittedBytes", Quantities.Size.Positive(),
        s => s.MaxUncommittedBytes, (s, value) => s with { MaxUncommittedBytes = value },
        "Most bytes of uncommitted entries. The leader refuses proposals beyond this.");
    public static readonly ConsensusKey<Duration> AppendDelay = new("appendDelay", Quantities.Time,
        s => s.AppendDelay, (s, value) => s with { AppendDelay = value },
        "How long the leader collects references for one append.");
    public static readonly ConsensusKey<DisseminationMode> Dissemination = new("dissemination",
        new ChoiceShape<DisseminationMode>(("parallel", DisseminationMode.Parallel), ("leader", DisseminationMode.Leader))
        {
            Misplaced = ("tree", "for a tree of observers, write `observers: { dissemination: tree }`"),
        },
        s => s.Dissemination, (s, value) => s with { Dissemination = value },
        "How bodies reach the validators. `parallel`: the admitting node sends them to all validators. `leader`: " +
        "the leader sends them with its appends.");
    public static readonly ConsensusKey<int> PromotionLag = new("promotionLag", Quantities.Count.Between(0, 10_000_000),
        s => s.PromotionLag, (s, value) => s with { PromotionLag = value },
        "Entries that a validator that joins may lack and still get a vote.");
    public static readonly ConsensusKey<int> RetainedEntries = new("retainedEntries", Quantities.Count.Between(1, 10_000_000),
        s => s.RetainedEntries, (s, value) => s with { RetainedEntries = value },
        "Entries that a validator keeps in its log behind its last durable checkpoint. " +
        "A node that lags further behind gets a snapshot of the state.");
    public static readonly ConsensusKey<ByteCount> SnapshotRate = new("snapshotRate", Quantities.Size.Positive(),
        s => s.SnapshotRate, (s, value) => s with { SnapshotRate = value },
        "Highest rate at which one snapshot is sent, in bytes per second.");
    public static readonly ConsensusKey<Duration> DiskStallTimeout = new("diskStallTimeout", Quantities.Time.Positive(),
        s => s.DiskStallTimeout, (s, value) => s with { DiskStallTimeout = value },
        "A leader steps down when its disk has completed no write for this long, although the disks of a quorum do.");

    public static readonly GroupShape Group = new("the consensus group", Protocol, Groups, Quorum, ElectionTimeout, Heartbeat,
        HeartbeatJitter, PreVote, CheckQuorum, LeaseReads, ClockDrift, MaxInflightAppends, MaxAppendEntries, MaxAppendBytes,
        MaxUncommittedBytes, AppendDelay, Dissemination, PromotionLag, RetainedEntries, SnapshotRate, DiskStallTimeout)
    {
        Applies = (values, key) => !values.TryGet(Protocol, out OrderingProtocol? protocol) || !protocol.UnknownKeys.Contains(key.Name),
    };

    /// <summary>Builds the settings from keys that were read without errors. A timer with <c>auto</c> is that of a LAN.</summary>
    public static ConsensusSettings Settings(KeyValues consensus) =>
        Group.Keys.OfType<IConsensusKey>().Aggregate(ConsensusSettings.Default, (settings, key) => key.Apply(settings, consensus));

    /// <summary>The range that election timeouts are drawn from; null for <c>auto</c>.</summary>
    public static (Duration Min, Duration Max)? Range(Either<Duration?> timeout) => timeout switch
    {
        { Group: { } range } => (range.Get(TimeoutMin), range.Get(TimeoutMax)),
        { Scalar: { } shortest } => (shortest, shortest * 2L),
        _ => null,
    };

    /// <summary>Whether a group without errors has an election timeout other than <c>auto</c>.</summary>
    public static bool StatesTimeout(KeyValues consensus) => Range(consensus.Get(ElectionTimeout)) is not null;

    /// <summary>Whether a group without errors has a heartbeat other than <c>auto</c>.</summary>
    public static bool StatesHeartbeat(KeyValues consensus) => consensus.Get(Heartbeat) is not null;
}
