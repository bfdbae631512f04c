using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Readiness;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Checks what nodes say of themselves. One that hears no validator stops being ready, and one that shows its ledger as current
/// has applied every transfer whose outcome it has ever reported.</summary>
/// <param name="world">The world.</param>
/// <param name="note">Takes a violation, or null for none.</param>
internal sealed class ReadinessAudit(SimulatedWorld world, Action<string?> note) : INodeProbe, IKernelEvent
{
    /// <summary>The name of the property.</summary>
    public const string Property = "readiness";

    private static readonly Duration Interval = Duration.FromMilliseconds(100);

    // Over all incarnations: the last entry from which a node has reported outcomes.
    private readonly Dictionary<NodeId, LogIndex> _reported = [];

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is Executed { Results.IsEmpty: false } executed)
            _reported[executed.Node] = LogIndex.Max(_reported.GetValueOrDefault(executed.Node), executed.Index);
        // Catching up may take less time than lies between two looks.
        else if (nodeEvent is Applied applied && applied.Index < _reported.GetValueOrDefault(applied.Node))
            note(Violation(world.Find(applied.Node)));
    }

    /// <summary>Looks at all nodes, now and from now on.</summary>
    public void Fire(long argument)
    {
        foreach (SimulatedNode node in world.Nodes)
            note(Violation(node));
        world.Kernel.PostAfter(Interval * world.Experiment.Live.Slowdown, this);
    }

    private string? Violation(SimulatedNode node)
    {
        if (node.Peers is not { } peers || node.IsForeign)
            return null;
        Standing standing = peers.Readiness.Judge();
        if (standing.NotReady is null && node.Clock.Now - node.Lanes!.DeafSince is { } silence
            && silence > peers.Readiness.SilenceMax)
            return $"{Property}: {node.Id} is ready, although no validator has reached it for {silence}";
        (LogIndex applied, LogIndex reported) = (peers.Position.Current.Applied, _reported.GetValueOrDefault(node.Id));
        return standing.Outdated is null && applied < reported
            ? $"{Property}: {node.Id} shows its balances after entry {applied} as current, but has reported outcomes of entry {reported}"
            : null;
    }
}
