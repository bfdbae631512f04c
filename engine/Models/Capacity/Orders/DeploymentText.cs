using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;
using static Aurigraph.Capacity.Hardware.KeyText;

namespace Aurigraph.Capacity.Orders;

/// <summary>States the machines and gateways that a design adds. With bought machines, each container has a host of its own choice, so
/// their list is replaced whole.</summary>
internal static class DeploymentText
{
    public static IEnumerable<PlanChange> Changes(ExperimentDefinition now, Design design)
    {
        (Deployment before, Deployment after) = (now.Deployment, design.Experiment.Deployment);
        // All hosts have an address, or none has.
        if (after.Hosts.Any(host => host.Address is null) && before.Hosts.Any(host => host.Address is not null))
        {
            yield return List("hosts", before.Hosts.Count, after.Hosts.Select(host => Of(host with { Address = null })));
        }
        else if (!design.Bought.IsEmpty || after.Hosts.Count > before.Hosts.Count)
        {
            // A server that stays keeps its text, and so the ranges of its figures.
            foreach ((int index, Host host) in after.Hosts.Index().Where(host => !before.Hosts.Contains(host.Item)))
                yield return new PlanChange($"deployment.hosts[{index}]", index < before.Hosts.Count ? host.Id : "none", Of(host));
        }
        if (!design.Bought.IsEmpty)
            yield return List("containers", before.Containers.Count, after.Containers.Select(c => Of(c, design.Experiment)));
        if (after.Infrastructure.Count > before.Infrastructure.Count)
            yield return List("infrastructure", before.Infrastructure.Count, after.Infrastructure.Select(Of));
    }

    private static PlanChange List(string key, int before, IEnumerable<string> items) =>
        new($"deployment.{key}", Counted.Of(before, "item"), $"[{string.Join(", ", items)}]");

    private static string Of(Host host) => Group(
        ("id", Name(host.Id)), ("machine", Name(host.Machine)), ("organisation", Name(host.Organisation)), ("region", Name(host.Region)),
        ("zone", Name(host.Zone)), ("address", Name(host.Address)), ("dataPath", Name(host.DataPath)), ("cores", host.Cores),
        ("smtYield", host.SmtYield < 1 ? host.SmtYield : null),
        ("memory", host.Memory), ("nic", host.Nic is { } nic ? Network(nic) : null), ("disk", host.Disk is { } disk ? Of(disk) : null));

    private static string Of(HostDisk disk) => Group(
        ("size", disk.Size), ("bandwidth", disk.Bandwidth is { } speed ? Disk(speed) : null), ("syncLatency", disk.SyncLatency),
        ("readIops", disk.ReadIops is { } reads ? PerSecond(reads) : null), ("readLatency", disk.ReadLatency),
        ("queueDepth", disk.QueueDepth is { } depth ? Depth(depth) : null));

    private static string Of(Reservation service) =>
        Group(("name", Name(service.Name)), ("host", Name(service.Host)), ("cores", service.Cores), ("memory", service.Memory));

    private static string Of(Container c, ExperimentDefinition design)
    {
        Host host = design.Deployment.HostOf(c)!;
        // A stated budget would switch the model of a process's memory off.
        bool statesBudget = !design.ModelsProcessMemory;
        ByteCount? cache = design.Storage.IsOnDisk || design.Storage.Engine == StateEngine.Memory ? c.StateCache
            : c.RecordCache > ByteCount.Zero ? c.RecordCache : null;
        return Group(
            ("role", Lower(c.Role)), ("host", Name(c.Host)), ("nodes", c.Nodes.Count), ("cores", c.Cores), ("memory", c.Memory),
            ("region", c.Region == host.Region ? null : Name(c.Region)), ("zone", c.Zone == host.Zone ? null : Name(c.Zone)),
            ("organisation", c.Organisation == host.Organisation ? null : Name(c.Organisation)), ("networkHost", Name(c.NetworkHost)),
            ("cpuLimit", c.CpuLimit == CpuLimit.Quota ? "quota" : null), ("follow", c.Role == NodeRole.Slim ? Lower(c.Follow) : null),
            ("disk", c.DiskSize is null ? null : Group(("size", c.DiskSize))),
            ("volume", c.Volume is { } volume ? Of(volume) : null), ("dataPath", Name(c.DataPath)),
            ("storage", Group(("cache", cache), ("writeBuffer", c.WriteBuffer), ("writeBuffers", c.WriteBuffers))),
            ("runtime", statesBudget ? Group(("base", c.RuntimeBase)) : null),
            ("node", Group(("threads", c.Threads), ("threadStack", statesBudget ? c.ThreadStack : null))));
    }

    private static string? Name(string? text) => text is null ? null : $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";

    private static string Group(params (string Key, object? Value)[] entries) =>
        $"{{{string.Join(", ", entries.Where(entry => entry.Value is not null).Select(entry => $"{entry.Key}: {Plain(entry.Value)}"))}}}";
}
