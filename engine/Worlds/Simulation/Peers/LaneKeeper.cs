using Aurigraph.Simulation.Network;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Brings the <see cref="SimulatedLanes"/> of all running nodes up and down as nodes and faults come and go.</summary>
internal sealed class LaneKeeper
{
    private readonly VirtualNetwork _network;
    private readonly SortedDictionary<NodeId, SimulatedLanes> _running = [];

    public LaneKeeper(VirtualNetwork network)
    {
        _network = network;
        network.CutsChanged += OnCutsChanged;
        network.WasReset += OnReset;
    }

    /// <summary>Returns the lanes of a peer; null if it is down, or a node's messages do not reach it.</summary>
    public SimulatedLanes? Reach(NodeId from, NodeId to) =>
        _network.IsCut(_network.Find(from), _network.Find(to)) ? null : _running.GetValueOrDefault(to);

    /// <summary>Whether the messages of some validator can reach a node.</summary>
    public bool HearsValidator(NodeId node) => _running.Keys.Any(from => from.Role == NodeRole.Validator && Reach(from, node) is not null);

    /// <summary>A node has started.</summary>
    public void Add(NodeId node, SimulatedLanes lanes)
    {
        _running.Add(node, lanes);
        Refresh(node);
    }

    /// <summary>A node has crashed.</summary>
    public void Remove(NodeId node)
    {
        _running.Remove(node);
        Refresh(node);
    }

    private void Refresh(NodeId node)
    {
        SimulatedLanes? own = _running.GetValueOrDefault(node);
        foreach ((NodeId peer, SimulatedLanes lanes) in _running.Where(running => running.Key != node))
        {
            lanes.Refresh(node);
            own?.Refresh(peer);
        }
        foreach (SimulatedLanes lanes in _running.Values)
            lanes.NoteWhoIsHeard();
    }

    private void OnCutsChanged()
    {
        foreach ((NodeId node, SimulatedLanes lanes) in _running)
        {
            foreach (NodeId peer in _running.Keys.Where(peer => peer != node))
                lanes.Refresh(peer);
            lanes.NoteWhoIsHeard();
        }
    }

    private void OnReset(NodeId one, NodeId other)
    {
        _running.GetValueOrDefault(one)?.Reopen(other);
        _running.GetValueOrDefault(other)?.Reopen(one);
    }
}
