using Aurigraph.Experiment.Faults;
using Aurigraph.NetworkModels;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Load;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Faults;

/// <summary>How the simulation injects each kind of fault. Each method returns an action that runs whenever the fault fires.</summary>
internal sealed class FaultAppliers(FaultDriver driver, SimulatedWorld world) : IFaultAppliers<Action>
{
    private static readonly Duration ForeignTime = Duration.FromSeconds(2);

    /// <inheritdoc/>
    public Action For(CrashFault fault) => () => driver.OnTarget(fault, fault.Target, nodes =>
    {
        driver.Note(fault, nodes);
        Crash(fault, [.. nodes.Where(driver.HasProcess)], 1);
    });

    /// <inheritdoc/>
    public Action For(RestartFault fault) => () => driver.OnTarget(fault, fault.Target, nodes =>
    {
        driver.Start(nodes);
        foreach (SimulatedGateway gateway in driver.GatewaysOf(fault))
            gateway.Start();
        driver.Note(fault, nodes);
    });

    /// <inheritdoc/>
    public Action For(PartitionFault fault) => () => driver.OnTargets(fault, [.. fault.Groups.SelectMany(g => g)], aim =>
    {
        var groups = aim.GroupsOf(fault).Select(g => g.ToList()).ToList();
        int rest = fault.Groups.ToList().FindIndex(g => g.Contains("rest"));
        if (rest >= 0)
            groups[rest].AddRange(world.Nodes.Select(n => n.Id).Except(groups.SelectMany(g => g)).ToArray());
        driver.Note(aim.Shown, []);
        // A group with only a gateway keeps its position, because a cut in one direction begins at the first group.
        bool HasGateway(int group) => fault.Groups[group].Any(target => world.Experiment.Deployment.GatewayHostsAt(target).Count > 0);
        NetworkFault cut = world.Network.Partition(
            [.. groups.Where((g, i) => g.Count > 0 || HasGateway(i)).Select(g => (IReadOnlyList<NodeId>)g)], fault.OneWay);
        driver.After(fault.For, cut.Heal);
        CutOff(GatewayCuts.Of(fault, groups, world.Experiment), fault.For);
    });

    /// <inheritdoc/>
    public Action For(IsolateFault fault) => () => driver.OnTarget(fault, fault.Target, nodes =>
    {
        driver.Note(fault, nodes);
        driver.After(fault.For, world.Network.Isolate([.. nodes.Select(n => n.Id)], fault.Direction).Heal);
        CutOff(GatewayCuts.Of(fault, world.Experiment), fault.For);
    });

    /// <inheritdoc/>
    public Action For(SlowFault fault) => () => driver.OnTarget(fault, fault.Target, nodes =>
    {
        driver.Note(fault, nodes);
        driver.Slowdowns.Begin(nodes, fault.Cpu, fault.Disk);
        driver.After(fault.For, () => driver.Slowdowns.End(nodes, fault.Cpu, fault.Disk));
    });

    /// <inheritdoc/>
    public Action For(PauseFault fault) => () => driver.OnTarget(fault, fault.Target, nodes =>
    {
        driver.Note(fault, nodes);
        driver.Pause(nodes, fault.For);
    });

    /// <inheritdoc/>
    public Action For(LinkFault fault) => () => driver.OnTargets(fault, [fault.From, fault.To], aim =>
    {
        LatencyModel? latency = fault.Latency is { } value ? new ConstantLatency(value) : null;
        driver.Note(aim.Shown, []);
        var degradation = new LinkDegradation(latency, fault.Loss, fault.Bandwidth, world.Kernel.Now + fault.For);
        NetworkFault[] degraded = [.. aim.Paths!.All.Select(path => world.Network.Degrade(path.From, path.To, degradation))];
        driver.After(fault.For, () => Heal(degraded));
    });

    /// <inheritdoc/>
    public Action For(StallFault fault) => () => driver.OnTarget(fault, fault.Target, nodes =>
    {
        driver.Note(fault, nodes);
        driver.Slowdowns.Begin(nodes, 1, Slowdowns.Stalled);
        driver.After(fault.For, () => driver.Slowdowns.End(nodes, 1, Slowdowns.Stalled));
    });

    /// <inheritdoc/>
    public Action For(DiskErrorFault fault) => () => driver.OnTarget(fault, fault.Target, nodes =>
    {
        driver.Note(fault, nodes);
        foreach (SimulatedNode node in nodes)
            node.BeginDiskErrors(fault.Requests);
        driver.After(fault.For, () => driver.Start([.. nodes.Where(n => n.EndDiskErrors(fault.Requests))]));
    });

    /// <inheritdoc/>
    public Action For(ClockFault fault) => () => driver.OnTarget(fault, fault.Target, nodes =>
    {
        driver.Note(fault, nodes);
        foreach (SimulatedNode node in nodes)
        {
            node.Clock.Begin(fault.Jump, fault.Rate);
            node.Clock.DateError += fault.DateError;
        }
        driver.After(fault.For, () =>
        {
            foreach (SimulatedNode node in nodes)
            {
                node.Clock.End(fault.Rate);
                node.Clock.DateError -= fault.DateError;
            }
        });
    });

    /// <inheritdoc/>
    public Action For(MemoryFault fault) => () => driver.OnTarget(fault, fault.Target, nodes =>
    {
        driver.Note(fault, nodes);
        SimulatedContainer[] taken =
            [.. nodes.Select(n => n.Container).Distinct().Where(c => c.Memory.TryTakeShared(0, MemoryAccount.Runtime, fault.Bytes.Bytes))];
        driver.After(fault.For, () =>
        {
            foreach (SimulatedContainer container in taken)
                container.Memory.ReturnShared(0, MemoryAccount.Runtime, fault.Bytes.Bytes);
        });
    });

    /// <inheritdoc/>
    public Action For(ResetFault fault) => () => driver.OnTargets(fault, [fault.From, fault.To], aim =>
    {
        driver.Note(aim.Shown, driver.Find(aim.Nodes.SelectMany(end => end)));
        // A reset breaks both directions, so each pair needs only one.
        HashSet<(NodeId, NodeId)> done = [];
        foreach ((NodeId from, NodeId to) in aim.Paths!.All)
        {
            if (done.Add((from, to)) && done.Add((to, from)))
                world.Network.Reset(from, to);
        }
    });

    /// <inheritdoc/>
    public Action For(DuplicateFault fault) => () => driver.OnTarget(fault, fault.Target, nodes =>
    {
        driver.Note(fault, nodes);
        NetworkFault[] repeats = [.. nodes.Select(n => world.Network.Duplicate(n.Id, fault.Share, fault.Delay))];
        driver.After(fault.For, () => Heal(repeats));
    });

    /// <inheritdoc/>
    public Action For(TransferFault fault) => () => driver.OnTargets(fault, [Fault.Leader, fault.To], aim =>
    {
        IReadOnlyList<SimulatedNode> leader = driver.Find(aim.Nodes[0]);
        driver.Note(aim.Shown, leader);
        leader[0].HandOver(aim.Nodes[1][0]);
    });

    /// <inheritdoc/>
    public Action For(JoinFault fault) => () => driver.Join(fault);

    /// <inheritdoc/>
    public Action For(LeaveFault fault) => () => driver.OnTarget(fault, fault.Target, nodes => driver.Leave(fault, nodes[0].Id));

    /// <summary>Crashes nodes and gateways, starts them again, and repeats that if the fault says so.</summary>
    private void Crash(CrashFault fault, IReadOnlyList<SimulatedNode> nodes, int count)
    {
        foreach (SimulatedNode node in nodes)
        {
            if (fault.TakesMachineOf(node.Container.Definition))
                node.MachineLostAt = world.Kernel.Now;
            driver.Crash(node, fault.Disk);
        }
        // As with nodes, a gateway that another fault has stopped is not started by this one.
        SimulatedGateway[] gateways = [.. driver.GatewaysOf(fault).Where(gateway => !gateway.IsCrashed)];
        foreach (SimulatedGateway gateway in gateways)
            gateway.Crash();
        if (fault.RestartAfter is not { } pause)
            return;
        driver.After(pause * (1L << (count - 1)), () =>
        {
            foreach (SimulatedNode node in nodes)
            {
                node.IsUpgraded |= fault.Upgrades;
                if (fault.Disk == DiskAfterCrash.Wiped)
                    node.Wipe();
                else if (fault.Disk == DiskAfterCrash.Unsynced)
                    node.LoseUnsynced();
                else if (fault.Disk == DiskAfterCrash.Damaged)
                    node.DamageLog();
                else if (fault.Disk == DiskAfterCrash.Restored)
                    node.RestoreBackup();
                if (fault.Repair is { } part && !node.IsUp && count == 1)
                    Damage(node, part);
            }
            driver.Start(nodes);
            foreach (SimulatedGateway gateway in gateways)
                gateway.Start();
            if (count < fault.Crashes)
                driver.After(pause, () => Crash(fault, [.. nodes.Where(driver.HasProcess)], count + 1));
        });
    }

    private void Damage(SimulatedNode node, FolderPart part)
    {
        node.Stores.Damage(part);
        if (part is FolderPart.Foreign or FolderPart.Results)
            ReplaceLater(node);
    }

    /// <summary>An operator notices after a while that a node with another history serves nothing, and gives it an empty folder. A node
    /// that can find out by itself gets the time for that.</summary>
    private void ReplaceLater(SimulatedNode node) => driver.After(ForeignTime * world.Experiment.Live.Slowdown, () =>
    {
        if (node is { IsForeign: true, IsUp: true } && node.Foreign!.HasYetToStop())
        {
            ReplaceLater(node);
        }
        else if (node.IsForeign)
        {
            driver.Crash(node, DiskAfterCrash.Wiped);
            node.Wipe();
            driver.Start([node]);
        }
    });

    private void CutOff(IReadOnlyList<string> gatewayHosts, Duration length)
    {
        foreach (SimulatedGateway gateway in world.Gateways.On(gatewayHosts))
        {
            gateway.BeginCut();
            driver.After(length, gateway.EndCut);
        }
    }

    private static void Heal(IEnumerable<NetworkFault> faults)
    {
        foreach (NetworkFault fault in faults)
            fault.Heal();
    }
}
