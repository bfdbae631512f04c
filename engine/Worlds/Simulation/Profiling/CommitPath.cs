using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Profiling;

/// <summary>The way of transactions from one admitting node through one leader, with the delays that they have even in an idle
/// network.</summary>
internal sealed class CommitPath
{
    private readonly ExperimentDefinition _experiment;
    private readonly NetworkPath? _toLeader;

    /// <summary>To the most distant follower of the nearest quorum.</summary>
    private readonly NetworkPath? _toQuorum;

    public CommitPath(SimulatedWorld world, NodeId origin, NodeId leader)
    {
        (_experiment, Origin, Leader) = (world.Experiment, origin, leader);
        Followers = [.. _experiment.FirstVoters.Where(voter => voter != leader)];
        FollowersNeeded = _experiment.Consensus.Quorum.Size(Followers.Count + 1) - 1;
        NetworkNode leading = world.Find(leader).NetworkNode;
        _toLeader = world.Find(origin).NetworkNode.Paths[leader];
        _toQuorum = Followers.Select(follower => leading.Paths[follower]).OfType<NetworkPath>()
            .OrderBy(path => path.RoundTrip.Milliseconds).ElementAtOrDefault(FollowersNeeded - 1);
    }

    public NodeId Origin { get; }

    public NodeId Leader { get; }

    public IReadOnlyList<NodeId> Followers { get; }

    /// <summary>How many followers a commit waits for.</summary>
    public int FollowersNeeded { get; }

    /// <summary>Whether a link on the way can hold messages up beyond its latency.</summary>
    public bool HasNarrowLink => IsNarrow(_toLeader) || IsNarrow(_toQuorum);

    /// <summary>The delays of a phase that follow from the scenario. A timer may end sooner.</summary>
    public IEnumerable<WaitPart> DelaysOf(WaitPhase phase)
    {
        Duration gathering = _experiment.Network.MessageBatching.MaxDelay;
        WaitPart Delay(WaitCause cause, Duration? time) => new(phase, new WaitReason(cause), time?.Milliseconds ?? 0);
        return phase switch
        {
            WaitPhase.Batching when _experiment.Batching.Policy != BatchingPolicy.Age => [],
            WaitPhase.Batching => [Delay(WaitCause.BatchTimer, _experiment.Batching.MaxDelay)],
            WaitPhase.Dissemination or WaitPhase.Apply =>
                _toLeader is null ? [] : [Delay(WaitCause.Distance, _toLeader.RoundTrip / 2), Delay(WaitCause.MessageTimer, gathering)],
            WaitPhase.Ordering =>
            [
                Delay(WaitCause.Distance, _toQuorum?.RoundTrip), Sync(),
                Delay(WaitCause.MessageTimer, _toQuorum is null ? null : gathering * 2L),
            ],
            _ => [Delay(WaitCause.ClientDistance, _experiment.Workload.ClientLatency)],
        };
    }

    private static bool IsNarrow(NetworkPath? path) => path is { Loss: > 0 } or { Link: not null };

    private WaitPart Sync()
    {
        Container container = _experiment.Deployment.ContainerOf(Leader);
        ResourcePlace disk = container.HasOwnDisk ? ResourcePlace.OfContainer(container.Id) : ResourcePlace.OfHost(container.Host!);
        Duration sync = _experiment.Storage.Sync == SyncMode.None ? Duration.Zero
            : DiskModel.Of(_experiment.Costs, _experiment.Deployment.DiskOf(container)).SyncLatency;
        return new WaitPart(WaitPhase.Ordering, new WaitReason(WaitCause.Disk, disk, WorkKind.Syncs), sync.Milliseconds);
    }
}
