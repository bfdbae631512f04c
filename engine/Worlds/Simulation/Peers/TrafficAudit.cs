using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Proposals;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Reads the messages between nodes. Retries make up for many bugs, so that a network only becomes slow. So once a calm run has
/// settled, its last transactions must get through without any message that repairs something.</summary>
/// <param name="world">The world.</param>
/// <param name="note">Takes a violation.</param>
internal sealed class TrafficAudit(SimulatedWorld world, Action<string?> note)
{
    /// <summary>A log keeps this many times <c>consensus.retainedEntries</c> for a subscriber that lags.</summary>
    private const int ClaimFactor = 4;

    // For each origin, the last batch that it has proposed, and the last one for which the leader had no room.
    private readonly NodeMap<BatchId> _proposed = new();
    private readonly NodeMap<BatchId> _refused = new();

    // For each subscriber, whom it has first and last asked for the stream.
    private readonly NodeMap<NodeId> _firstPublishers = new();
    private readonly NodeMap<NodeId> _publishers = new();

    // How long all containers together had been throttled when the last transactions began; null before that.
    private long? _throttledNsBefore;

    /// <summary>The children that take the stream from a validator, although they should have gone back to their parents. A node that
    /// has got a damaged body rightly stays away.</summary>
    public IEnumerable<string> Backlog => world.Experiment.Simulation.DamagedBodies > 0 ? []
        : from edge in world.Experiment.Observers.Edges(world.Experiment.Deployment)
          where world.Find(edge.Child) is { IsUp: true, Follows: true } && world.Find(edge.Parent).IsUp
          where _publishers[edge.Child] != edge.Parent
          select $"{edge.Child} follows {_publishers[edge.Child]} and not its parent {edge.Parent}";

    /// <summary>A node has sent a message.</summary>
    public void OnSent(NodeId from, NodeId to, NetworkMessage message)
    {
        if (world is { Full.IsCalm: true, Closing.HasSent: true } && !WasThrottled() && RepairBy(from, to, message) is { } repair)
            note($"{CalmAudit.Property}: {from} {repair}, although nothing has gone wrong");
        if (message is Proposal { References: [.., var last] })
            _proposed.At(last.Id.Origin) = last.Id;
        else if (message is ProposalRejected { Reason: not (ProposalRejection.NotLeader or ProposalRejection.Gap) } rejected)
            _refused.At(to) = rejected.First;
        else if (message is StreamSubscribe { IsQuestion: false, Content: not StreamContent.None })
            (_firstPublishers.At(from), _publishers.At(from)) = (_publishers[from].IsNone ? to : _firstPublishers[from], to);
    }

    /// <summary>Whether a container has used up its CPU quota during the last transactions. It then stands still as in a pause, so
    /// short timeouts rightly expire.</summary>
    private bool WasThrottled()
    {
        long throttledNs = world.Containers.Sum(container => container.Cores.ThrottledTime.Nanoseconds);
        return throttledNs > (_throttledNsBefore ??= throttledNs);
    }

    /// <summary>A relay may keep too little for its children, and a leader may drop a body before a slow follower has it. So those
    /// can need a repair without a fault.</summary>
    private string? RepairBy(NodeId from, NodeId to, NetworkMessage message) => message switch
    {
        Proposal { References: [var first, ..] } when first.Id == _proposed[from] && first.Id != _refused[from] => "proposes a batch again",
        BodyPull when world.Experiment.Consensus.Dissemination == DisseminationMode.Parallel => "asks for a body",
        SnapshotChunk when !MayLoseStream(to) => "sends a snapshot",
        StreamSubscribe { IsQuestion: false, Content: not StreamContent.None } when !MayLoseStream(from) && !Returns(from, to)
            => "subscribes anew",
        _ => null,
    };

    /// <summary>Whether a subscriber can fall behind what its publisher keeps, and then needs a snapshot. For a business node, the last
    /// transactions alone would have to make more entries than a log keeps for it.</summary>
    private bool MayLoseStream(NodeId node) => node.Role == NodeRole.Slim
        || (node.Role == NodeRole.Business && world.Closing!.Sent > ClaimFactor * (long)world.Experiment.Consensus.RetainedEntries);

    /// <summary>A subscriber that left a lagging publisher during the load goes back to it some seconds later.</summary>
    private bool Returns(NodeId subscriber, NodeId publisher) =>
        publisher == _firstPublishers[subscriber] && publisher != _publishers[subscriber];
}
