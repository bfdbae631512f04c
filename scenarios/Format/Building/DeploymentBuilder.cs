using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Builds the deployment from its keys.</summary>
internal static class DeploymentBuilder
{
    /// <summary>Builds the deployment. Returns null if its containers have errors. Values from other groups that have errors are
    /// zero.</summary>
    public static Deployment? Build(KeyValues root)
    {
        if (!root.TryGet(ScenarioKeys.Deployment, out KeyValues? values)
            || !values.TryGet(DeploymentKeys.Containers, out IReadOnlyList<ListItem<KeyValues>>? groups))
            return null;
        KeyValues? storage = root.GetOr(ScenarioKeys.Storage, null);
        KeyValues? workload = root.GetOr(ScenarioKeys.Workload, null);
        KeyValues? runtime = root.GetOr(ScenarioKeys.Runtime, null);
        KeyValues? node = root.GetOr(ScenarioKeys.Node, null);
        bool processPerNode = values.GetOr(DeploymentKeys.ProcessPerNode, false);
        bool cachesOnlyRecords = StorageBuilder.IsInMemory(storage) && ApplicationBuilder.HasRecords(root);
        Dictionary<NodeRole, (int Containers, int Nodes)> made = [];
        List<Container> containers = [];
        Host[] hosts = [.. values.Readable(DeploymentKeys.Hosts).Select(h => Host(h.Value))];
        foreach (KeyValues group in groups.Select(g => g.Value))
        {
            NodeRole role = group.Get(DeploymentKeys.Role);
            int nodes = group.Get(DeploymentKeys.Nodes);
            KeyValues? ownStorage = group.GetOr(DeploymentKeys.Storage, null);
            KeyValues? ownNode = group.GetOr(DeploymentKeys.Node, null);
            Host? host = group.TryGet(DeploymentKeys.Host, out string? id) ? Array.Find(hosts, h => h.Id == id) : null;
            ByteCount cache = Own(ownStorage, DeploymentKeys.Cache, storage, NodeKeys.Cache);
            ByteCount recordCache = cachesOnlyRecords && role != NodeRole.Slim ? cache : ByteCount.Zero;
            for (int i = 0; i < group.Get(DeploymentKeys.Count); i++)
            {
                (int containersBefore, int nodesBefore) = made.GetValueOrDefault(role);
                made[role] = (containersBefore + 1, nodesBefore + nodes);
                containers.Add(new Container
                {
                    Id = $"{RoleName(role)}-container-{containersBefore + 1}",
                    Role = role,
                    Nodes = [.. Enumerable.Range(nodesBefore + 1, nodes).Select(k => new NodeId(role, k))],
                    Cores = group.Get(DeploymentKeys.Cores),
                    Memory = group.Get(DeploymentKeys.Memory),
                    DiskSize = Stated(group.GetOr(DeploymentKeys.Disk, null), DeploymentKeys.DiskSize),
                    Volume = group.TryGet(DeploymentKeys.Volume, out KeyValues? volume) ? Disk(volume, DeploymentKeys.VolumeSize) : null,
                    DataPath = group.GetOr(DeploymentKeys.DataPath, null),
                    Region = group.GetOr(DeploymentKeys.Region, host?.Region),
                    Zone = group.GetOr(DeploymentKeys.Zone, host?.Zone),
                    Organisation = group.GetOr(DeploymentKeys.Organisation, host?.Organisation),
                    Host = group.GetOr(DeploymentKeys.Host, null),
                    NetworkHost = group.GetOr(DeploymentKeys.NetworkHost, null),
                    CpuLimit = group.GetOr(DeploymentKeys.CpuLimit, CpuLimit.Pinned),
                    Follow = group.GetOr(DeploymentKeys.Follow, StreamContent.Full),
                    Processes = processPerNode ? nodes : 1,
                    RuntimeBase = Size(group.GetOr(DeploymentKeys.Runtime, null), DeploymentKeys.RuntimeBase, runtime, NodeKeys.RuntimeBase)
                        ?? ProcessBudget.Reserve(role, processPerNode ? 1 : nodes),
                    Threads = Own(ownNode, DeploymentKeys.Threads, node, NodeKeys.Threads),
                    ThreadStack = Size(ownNode, DeploymentKeys.ThreadStack, node, NodeKeys.ThreadStack) ?? ByteCount.Zero,
                    StateCache = recordCache
                        + StorageBuilder.MemoryOf(cache, storage, workload, role == NodeRole.Slim ? 0 : processPerNode ? 1 : nodes),
                    RecordCache = recordCache,
                    WriteBuffer = Own(ownStorage, DeploymentKeys.WriteBuffer, storage, NodeKeys.WriteBuffer),
                    WriteBuffers = Own(ownStorage, DeploymentKeys.WriteBuffers, storage, NodeKeys.WriteBuffers),
                });
            }
        }
        return new Deployment(values.GetOr(DeploymentKeys.Name, "inline")!, containers,
            values.GetOr(DeploymentKeys.OnMemoryLimit, MemoryLimitAction.Kill))
        {
            Hosts = hosts,
            Infrastructure = [.. values.Readable(DeploymentKeys.Infrastructure).Select(r => Reservation(r.Value))],
            IsProcessPerNode = processPerNode,
            QuotaPeriod = values.GetOr(DeploymentKeys.QuotaPeriod, Duration.FromMilliseconds(100)),
        };
    }

    /// <summary>The number of containers per entry of <c>deployment.containers</c>.</summary>
    public static IReadOnlyList<int> GroupSizes(KeyValues root) =>
        [.. root.Get(ScenarioKeys.Deployment).Get(DeploymentKeys.Containers).Select(g => g.Value.Get(DeploymentKeys.Count))];

    /// <summary>The name of a role in scenario files.</summary>
    public static string RoleName(NodeRole role) => role switch
    {
        NodeRole.Validator => "validator",
        NodeRole.Business => "business",
        _ => "slim",
    };

    private static Host Host(KeyValues host)
    {
        KeyValues? disk = host.GetOr(HostKeys.Disk, null);
        return new Host
        {
            Id = host.Get(HostKeys.Id),
            Address = host.GetOr(HostKeys.Address, null),
            Machine = host.GetOr(HostKeys.Machine, null),
            Organisation = host.GetOr(HostKeys.Organisation, null),
            Zone = host.GetOr(HostKeys.Zone, null),
            Region = host.GetOr(HostKeys.Region, null),
            DataPath = host.GetOr(HostKeys.DataPath, null),
            Cores = host.Get(HostKeys.Cores),
            Memory = host.Get(HostKeys.Memory),
            Nic = host.TryGet(HostKeys.Nic, out Bandwidth nic) ? nic : null,
            Disk = disk is null ? null : Disk(disk, HostKeys.DiskSize),
            SmtYield = host.Get(HostKeys.SmtYield),
        };
    }

    private static HostDisk Disk(KeyValues disk, Key<ByteCount> sizeKey) => new(
        disk.TryGet(HostKeys.DiskBandwidth, out Bandwidth bandwidth) ? bandwidth : null,
        disk.TryGet(HostKeys.SyncLatency, out Duration sync) ? sync : null)
    {
        Size = Stated(disk, sizeKey),
        ReadIops = disk.TryGet(HostKeys.ReadIops, out Rate reads) ? reads.PerSecond : null,
        ReadLatency = disk.TryGet(HostKeys.ReadLatency, out Duration read) ? read : null,
        QueueDepth = disk.TryGet(HostKeys.QueueDepth, out double depth) ? depth : null,
    };

    private static Reservation Reservation(KeyValues reservation) => new(
        reservation.Get(HostKeys.ReservationName), reservation.Get(HostKeys.ReservationHost), reservation.Get(HostKeys.ReservedCores),
        reservation.Get(HostKeys.ReservedMemory));

    private static ByteCount? Stated(KeyValues? group, Key<ByteCount> key) =>
        group is not null && group.TryGet(key, out ByteCount size) ? size : null;

    /// <summary>The size that a container or the scenario states; null for <c>auto</c>.</summary>
    private static ByteCount? Size(KeyValues? own, Key<ByteCount> ownKey, KeyValues? all, Key<ByteCount?> allKey) =>
        own is not null && own.TryGet(ownKey, out ByteCount value) ? value : all?.GetOr(allKey, null);

    private static T? Own<T>(KeyValues? own, Key<T> ownKey, KeyValues? all, Key<T> allKey) =>
        own is not null && own.TryGet(ownKey, out T? value) ? value : all is null ? default : all.GetOr(allKey, default);
}
