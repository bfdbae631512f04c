using Aurigraph.Experiment.Faults;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Faults;

/// <content>Faults of processes, disks and connections.</content>
internal sealed partial class LiveFaults
{
    private readonly Dictionary<NodeId, Warning> _refusals = [];

    /// <summary>Gives an order to a node.</summary>
    public Task SendAsync(NodeId node, NodeOrder order)
    {
        _nodes.Of(node).Send(node, order);
        return Task.CompletedTask;
    }

    /// <summary>Tells all nodes what the network faults do to their connections now.</summary>
    public async Task SendRulesAsync(Duration now)
    {
        foreach (NodeId node in _nodes.Nodes)
            await SendAsync(node, new PathsOrder(Network.RulesOf(node, now))).ConfigureAwait(false);
    }

    /// <summary>Holds up nodes.</summary>
    /// <returns>Ends the pause.</returns>
    public Action Pause(IReadOnlyList<NodeId> nodes) => _nodes.Pause(nodes);

    /// <summary>Changes the disks of killed nodes to what they find at their restart.</summary>
    public async Task ChangeDisksAsync(IReadOnlyList<NodeId> killed, DiskAfterCrash disk)
    {
        foreach (NodeId node in killed.Where(n => !_nodes.IsUp(n)))
        {
            if (await _nodes.Of(node).ChangeDiskAsync(node, disk).ConfigureAwait(false))
                Damaged.Add(node);
            else if (disk == DiskAfterCrash.Wiped)
                Damaged.Remove(node);
        }
    }

    /// <summary>The host of nodes is lost. They stay down.</summary>
    public void Lose(IReadOnlyList<NodeId> nodes)
    {
        _killedSinceStart.UnionWith(nodes);
        foreach (NodeId node in nodes.Where(Down.Add))
            Died?.Invoke(node);
    }

    /// <summary>Something is wrong with the disks of nodes from now on.</summary>
    public async Task BeginDiskTroublesAsync(IReadOnlyList<NodeId> nodes, DiskOrder troubles)
    {
        foreach (NodeId node in nodes)
        {
            _disks.Begin(node, troubles);
            await SendAsync(node, _disks.Of(node)).ConfigureAwait(false);
        }
    }

    /// <summary>Ends what <see cref="BeginDiskTroublesAsync"/> began, and starts the nodes that stopped because of it.</summary>
    public async Task EndDiskTroublesAsync(IReadOnlyList<NodeId> nodes, DiskOrder troubles)
    {
        foreach (NodeId node in nodes)
        {
            _disks.End(node, troubles);
            await SendAsync(node, _disks.Of(node)).ConfigureAwait(false);
        }
        Start([.. nodes.Where(_disks.CanStartAgain)]);
    }

    /// <summary>A node has ended, and no fault has killed it. If its disk had errors, they are the reason: the node counts as down, and
    /// starts again when its disk works.</summary>
    /// <returns>Whether that explains it.</returns>
    public bool Explain(NodeId node)
    {
        if (!_disks.MayStop(node))
            return false;
        Down.Add(node);
        _underWay.Add(Task.Run(async () =>
        {
            Func<Task> end = await EndAsync(node).ConfigureAwait(false);
            return (Func<Task>)(async () =>
            {
                await end().ConfigureAwait(false);
                _disks.OnStopped(node);
                if (_disks.CanStartAgain(node))
                    Start([node]);
            });
        }));
        return true;
    }

    private Task RefusedAsync(NodeId node, LiveRunException refusal)
    {
        _refusals[node] = new Warning("faults.refused-start",
            $"A fault damaged the log of {node}. The node noticed that and stayed down: {refusal.Message}");
        return Task.CompletedTask;
    }
}
