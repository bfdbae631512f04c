using Aurigraph.Storage.Faults;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Faults;

/// <summary>The disk faults that are in force in a live run, and the nodes that stopped because of one.</summary>
internal sealed class DiskFaults
{
    private const DiskTroubles Errors = DiskTroubles.Full | DiskTroubles.Unreadable;

    private readonly List<(NodeId Node, DiskTroubles Troubles)> _active = [];
    private readonly HashSet<NodeId> _failing = [];
    private readonly HashSet<NodeId> _stopped = [];

    /// <summary>What is wrong with the disk of a node now.</summary>
    public DiskTroubles Of(NodeId node) =>
        _active.Where(a => a.Node == node).Aggregate(DiskTroubles.None, (all, a) => all | a.Troubles);

    /// <summary>A fault begins.</summary>
    public void Begin(NodeId node, DiskTroubles troubles)
    {
        _active.Add((node, troubles));
        if ((troubles & Errors) != DiskTroubles.None)
            _failing.Add(node);
    }

    /// <summary>A fault ends. Others on the same node stay in force.</summary>
    public void End(NodeId node, DiskTroubles troubles) => _active.Remove((node, troubles));

    /// <summary>Whether the process of a node may have met a disk error. It can end some time after the fault.</summary>
    public bool MayStop(NodeId node) => _failing.Contains(node);

    /// <summary>A node has stopped because of a disk error.</summary>
    public void OnStopped(NodeId node) => _stopped.Add(node);

    /// <summary>Whether a node has stopped because of a disk error, and no longer gets any.</summary>
    public bool CanStartAgain(NodeId node) => _stopped.Contains(node) && (Of(node) & Errors) == DiskTroubles.None;

    /// <summary>A node starts.</summary>
    public void OnStart(NodeId node)
    {
        _stopped.Remove(node);
        if ((Of(node) & Errors) == DiskTroubles.None)
            _failing.Remove(node);
    }
}
