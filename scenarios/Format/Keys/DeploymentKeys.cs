using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of <c>deployment</c>.</summary>
internal static class DeploymentKeys
{
    /// <summary>The highest number of a node. Memory sets the limit long before.</summary>
    public const int MaxNodes = 0xFF_FFFF;

    public static readonly ChoiceShape<NodeRole> Roles = new(("validator", NodeRole.Validator), ("business", NodeRole.Business),
        ("slim", NodeRole.Slim));

    public static readonly Key<ByteCount> Cache = new("cache", Quantities.Size,
        "Replaces `storage.cache` for these containers.") { DefaultNote = "from `storage`" };
    public static readonly Key<ByteCount> WriteBuffer = new("writeBuffer", Quantities.Size,
        "Replaces `storage.writeBuffer` for these containers.") { DefaultNote = "from `storage`" };
    public static readonly Key<int> WriteBuffers = new("writeBuffers", Quantities.Integer.Between(1, 64),
        "Replaces `storage.writeBuffers` for these containers.") { DefaultNote = "from `storage`" };
    public static readonly Key<ByteCount> RuntimeBase = new("base", Quantities.Size,
        "Replaces `runtime.base` for these containers.") { DefaultNote = "from `runtime`" };
    public static readonly Key<int> Threads = new("threads", Quantities.Count.Between(1, 65_536),
        "Replaces `node.threads` for these containers.") { DefaultNote = "from `node`" };
    public static readonly Key<ByteCount> ThreadStack = new("threadStack", Quantities.Size.AtMost(new ByteCount(1_000_000_000)),
        "Replaces `node.threadStack` for these containers.") { DefaultNote = "from `node`" };

    public static readonly Key<NodeRole> Role = new("role", Roles, "Role of all nodes in the containers.") { IsRequired = true };
    public static readonly Key<int> Count = new("count", Quantities.Integer.Between(1, int.MaxValue),
        "Number of identical containers.") { Default = "1" };
    public static readonly Key<int> Nodes = new("nodes", Quantities.Integer.Between(1, int.MaxValue),
        "Nodes per container.") { Default = "1" };
    public static readonly Key<double> Cores = new("cores", Quantities.Number.Between(0.01, 1_024).DrawnWhole(),
        "Cores per container, shared by its nodes. A fraction is a quota: with 0.5 the container runs on one core for half of each " +
        "`quotaPeriod`, with 2.5 on three cores for 2.5 core seconds per second.") { IsRequired = true };
    public static readonly Key<ByteCount> Memory = new("memory", Quantities.Size.Positive(),
        "Memory limit per container.") { IsRequired = true };
    public static readonly Key<string> Region = new("region", TextShape.Region,
        "Region of the containers. The links of `network` refer to it.") { DefaultNote = "from `host`" };
    public static readonly Key<string> Zone = new("zone", TextShape.Name,
        "Availability zone of the containers. Traffic between zones has a price, but no latency of its own.")
    {
        DefaultNote = "from `host`",
    };
    public static readonly Key<string> Organisation = new("organisation", TextShape.Name,
        "Who runs the containers and pays for them.") { DefaultNote = "from `host`" };
    public static readonly Key<string> Host = new("host", TextShape.Name,
        "`id` of the host that the containers run on.") { DefaultNote = "none: it shares nothing" };
    public static readonly Key<string> NetworkHost = new("networkHost", TextShape.Name,
        "`id` of the host that the containers are on for the network and for faults, or `none` for a NIC of their own. Cores, memory " +
        "and disk stay those of `host`. Ceilings and rollouts use only `host`.") { DefaultNote = "from `host`" };
    public static readonly Key<CpuLimit> CpuLimit = new("cpuLimit",
        new ChoiceShape<CpuLimit>(("pinned", Experiment.CpuLimit.Pinned), ("quota", Experiment.CpuLimit.Quota)),
        "`pinned`: a container has its cores to itself and uses no others. `quota`: it may use every core of its host, " +
        "up to `cores` core seconds per second. The quota applies to each `quotaPeriod`.") { Default = "pinned" };
    public static readonly Key<StreamContent> Follow = new("follow",
        new ChoiceShape<StreamContent>(("full", StreamContent.Full), ("headers", StreamContent.Headers), ("none", StreamContent.None)),
        "What slim nodes receive of the committed stream: references and bodies, references only, or nothing.") { DefaultNote = "`full`" };
    public static readonly Key<ByteCount> DiskSize = new("size", Quantities.DiskSize,
        "Room for the data of all nodes in one container; on a host, its part of the host's disk. A node that needs more stops.")
    {
        DefaultNote = "none: it never fills",
    };
    public static readonly Key<KeyValues> Disk = new("disk",
        new GroupShape("the disk of a container", DiskSize) { Flow = true }, "Disk of each of these containers.");
    public static readonly Key<ByteCount> VolumeSize = new("size", Quantities.DiskSize,
        "Room for the data of all nodes in one container. A node that needs more stops.") { DefaultNote = "none: it never fills" };
    public static readonly Key<KeyValues> Volume = new("volume",
        new GroupShape("the volume of a container", VolumeSize, HostKeys.DiskBandwidth, HostKeys.SyncLatency, HostKeys.ReadIops,
            HostKeys.ReadLatency, HostKeys.QueueDepth) { Flow = true },
        "A volume of its own for each of these containers, instead of `disk`. The container neither uses nor fills the disk of its host.")
    { DefaultNote = "none: it shares the disk of its host" };
    public static readonly Key<string> DataPath = new("dataPath", TextShape.Folder,
        "The folder of the host at which `rollout` expects `volume` to be mounted. It sets no figure.") { DefaultNote = "none" };
    public static readonly Key<KeyValues> Storage = new("storage",
        new GroupShape("the storage of a container", Cache, WriteBuffer, WriteBuffers) { Flow = true },
        "Memory settings of the state store in these containers.");
    public static readonly Key<KeyValues> Runtime = new("runtime",
        new GroupShape("the runtime of a container", RuntimeBase) { Flow = true }, "Runtime settings of these containers.");
    public static readonly Key<KeyValues> Node = new("node",
        new GroupShape("the node settings of a container", Threads, ThreadStack) { Flow = true }, "Thread settings of these containers.");
    public static readonly GroupShape Container = new("a container", Role, Count, Nodes, Cores, Memory, Region, Host, NetworkHost,
        CpuLimit, Follow, Disk, Storage, Runtime, Node, Organisation, Zone, Volume, DataPath) { Flow = true };

    public static readonly Key<string> Name = new("name", TextShape.Name,
        "Name of the deployment, shown in reports.") { DefaultNote = "name in the catalog or of the file, or `inline`" };
    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> Hosts = new("hosts",
        new ListShape<KeyValues>(HostKeys.Host, 0, HostKeys.MaxHosts),
        "Hosts. Containers on the same host share its cores, memory, NIC and disk.") { DefaultNote = "none" };
    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> Containers = new("containers",
        new ListShape<KeyValues>(Container, 1, MaxNodes),
        "Containers. Nodes and containers are numbered per role, in the order of this list.") { IsRequired = true };
    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> Infrastructure = new("infrastructure",
        new ListShape<KeyValues>(HostKeys.Reservation, 0, HostKeys.MaxReservations),
        "Other software on the hosts. It reserves cores and memory. Each entry named `haproxy` is a gateway for the clients. " +
        "`rollout` also starts the servers named `postgres`, `redis` and `jaeger`.")
    { DefaultNote = "none" };
    public static readonly Key<bool> ProcessPerNode = new("process", new ChoiceShape<bool>(("container", false), ("node", true)),
        "`container`: the nodes of a container share one process with its runtime, threads, cache and write buffers. `node`: " +
        "each node has a process of its own.") { Default = "container" };
    public static readonly Key<Duration> QuotaPeriod = new("quotaPeriod",
        Quantities.Time.Between(Duration.FromMilliseconds(1), Duration.FromMilliseconds(1_000)),
        "Period of CPU quotas.") { Default = "100ms" };
    public static readonly Key<MemoryLimitAction> OnMemoryLimit = new("onMemoryLimit",
        new ChoiceShape<MemoryLimitAction>(("kill", MemoryLimitAction.Kill), ("reject", MemoryLimitAction.Reject)),
        "What happens at the memory limit. `kill`: the container dies with all its nodes. `reject`: " +
        "it refuses work that would exceed the limit.") { Default = "kill" };

    public static readonly GroupShape Group = new("a deployment", Name, Hosts, Containers, Infrastructure, ProcessPerNode, QuotaPeriod,
        OnMemoryLimit);
}
