using Aurigraph.Node;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Finds what the <see cref="PeerProtocols"/> have yet to do in a world in full detail, although nothing is in their
/// way.</summary>
internal static class PeerBacklog
{
    /// <summary>Describes each such thing as a clause.</summary>
    public static IEnumerable<string> Of(SimulatedWorld world) => Unready(world).Concat(OldVersions(world)).Concat(OpenGaps(world));

    private static IEnumerable<string> Unready(SimulatedWorld world)
    {
        if (!world.Recorder.Leadership.CanCommit || !world.Full!.Agreement.IsLoadDue)
            yield break;
        SimulatedNode leader = world.Find(world.Recorder.Leadership.Leader);
        foreach (SimulatedNode node in world.Nodes.Where(n => n == leader || AreConnected(n, leader)))
        {
            if (node.Peers?.Readiness.Judge().NotReady is { } reason)
                yield return $"{node.Id} is not ready, because {reason}";
        }
    }

    private static IEnumerable<string> OldVersions(SimulatedWorld world)
    {
        PlainAgreement agreement = world.Full!.Agreement;
        IEnumerable<SimulatedNode> validators = agreement.Members.Where(n => n.Id.Role == NodeRole.Validator);
        SimulatedNode[] awaited = agreement.Awaited;
        if (agreement.Spoken is not { } spoken || !validators.All(v => awaited.All(n => n == v || AreConnected(n, v))))
            return [];
        IEnumerable<string> behind = awaited.Where(n => n.Peers!.Agreement!.Status.StateVersion < spoken)
            .Select(n => $"{n.Id} does not use protocol version {spoken}, although all nodes speak it");
        bool lacksSwitch = world.Recorder.Leadership.CanCommit && !world.Full!.Ledger.HasSwitched;
        return lacksSwitch ? behind.Append("the ledger has not moved to its newest version") : behind;
    }

    private static IEnumerable<string> OpenGaps(SimulatedWorld world) =>
        from node in world.Nodes
        from gap in ArchiveOf(node)?.FindGaps() ?? []
        where world.Nodes.Any(peer => peer != node && CanFill(peer, node, gap))
        select $"the archive of {node.Id} lacks {gap}, which another slim node has";

    private static bool CanFill(SimulatedNode giver, SimulatedNode taker, ArchiveGap gap) =>
        ArchiveOf(giver) is { } archive && gap.HashAfter is { } hash && archive.ExcerptFor(gap.First, gap.Last, hash) is not null;

    private static ArchiveFeed? ArchiveOf(SimulatedNode node) => (node.Stores as StoresOnFiles)?.Feed;

    private static bool AreConnected(SimulatedNode one, SimulatedNode other) =>
        one.Lanes?.VersionOf(other.Id, TrafficClass.Control) > 0 && other.Lanes?.VersionOf(one.Id, TrafficClass.Control) > 0;
}
