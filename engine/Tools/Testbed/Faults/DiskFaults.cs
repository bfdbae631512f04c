using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Storage.Faults;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Faults;

/// <summary>The disk faults that are in force in a live run, and the nodes that stopped because of one.</summary>
internal sealed class DiskFaults
{
    private const DiskTroubles Errors = DiskTroubles.Full | DiskTroubles.Unreadable;

    private readonly List<(NodeId Node, DiskOrder Fault)> _active = [];
    private readonly HashSet<NodeId> _failing = [];
    private readonly HashSet<NodeId> _stopped = [];

    /// <summary>A disk without faults.</summary>
    public static DiskOrder Sound { get; } = new(DiskTroubles.None);

    /// <summary>What is wrong with the disk of a node now.</summary>
    public DiskOrder Of(NodeId node) => _active.Where(a => a.Node == node).Aggregate(Sound,
        (all, a) => new DiskOrder(all.Troubles | a.Fault.Troubles) { Speed = Math.Min(all.Speed, a.Fault.Speed) });

    /// <summary>A fault begins.</summary>
    public void Begin(NodeId node, DiskOrder fault)
    {
        _active.Add((node, fault));
        if ((fault.Troubles & Errors) != DiskTroubles.None)
            _failing.Add(node);
    }

    /// <summary>A fault ends. Others on the same node stay in force.</summary>
    public void End(NodeId node, DiskOrder fault) => _active.Remove((node, fault));

    /// <summary>Whether the process of a node may have met a disk error. It can end some time after the fault.</summary>
    public bool MayStop(NodeId node) => _failing.Contains(node);

    /// <summary>A node has stopped because of a disk error.</summary>
    public void OnStopped(NodeId node) => _stopped.Add(node);

    /// <summary>Whether a node has stopped because of a disk error, and no longer gets any.</summary>
    public bool CanStartAgain(NodeId node) => _stopped.Contains(node) && (Of(node).Troubles & Errors) == DiskTroubles.None;

    /// <summary>A node starts.</summary>
    public void OnStart(NodeId node)
    {
        _stopped.Remove(node);
        if ((Of(node).Troubles & Errors) == DiskTroubles.None)
            _failing.Remove(node);
    }
}
