using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>A container: its nodes, and the cores, memory, NIC and disk that they share.</summary>
public sealed record Container
{
    /// <summary>The <see cref="NetworkHost"/> of a container that has a NIC of its own.</summary>
    public const string NoHost = "none";

    /// <summary><c>&lt;role&gt;-container-&lt;k&gt;</c>, k from 1 within the role.</summary>
    public required string Id { get; init; }

    /// <summary>The role of all its nodes.</summary>
    public required NodeRole Role { get; init; }

    /// <summary>Its nodes, by number.</summary>
    public required IReadOnlyList<NodeId> Nodes { get; init; }

    /// <summary>The host it runs on; null if it shares nothing with other containers.</summary>
    public string? Host { get; init; }

    /// <summary>The host that it is on for the network and for faults, or <see cref="NoHost"/>; null for <see cref="Host"/>.</summary>
    public string? NetworkHost { get; init; }

    /// <summary>The host whose NIC it shares; null if it has its own.</summary>
    public string? HostOnNetwork => NetworkHost == NoHost ? null : NetworkHost ?? Host;

    /// <summary>How its CPU use is limited.</summary>
    public CpuLimit CpuLimit { get; init; } = CpuLimit.Pinned;

    /// <summary>Number of pinned cores, or the quota in core seconds per second; above 0.</summary>
    public required double Cores { get; init; }

    /// <summary>The whole cores that hold <see cref="Cores"/>: 1 for half a core, 3 for 2.5.</summary>
    public int WholeCores => (int)Math.Ceiling(Cores);

    /// <summary>Whether a quota limits its core time: stated, or because part of a core cannot be pinned.</summary>
    public bool HasQuota => CpuLimit == CpuLimit.Quota || Cores < WholeCores;

    /// <summary>Memory limit.</summary>
    public required ByteCount Memory { get; init; }

    /// <summary>Size of its disk, or of its part of the host's disk; null if not stated: it then never fills.</summary>
    public ByteCount? DiskSize { get; init; }

    /// <summary>A volume of its own, with its own speed and size; null if it has none. With a volume, the container neither uses nor
    /// fills the disk of its host, and <see cref="DiskSize"/> is null.</summary>
    public HostDisk? Volume { get; init; }

    /// <summary>Whether no other container uses its disk: it has a volume, or no host.</summary>
    public bool HasOwnDisk => Host is null || Volume is not null;

    /// <summary>The absolute folder at which a rollout expects <see cref="Volume"/> to be mounted; null if not stated.</summary>
    public string? DataPath { get; init; }

    /// <summary>Its region, or that of its host; null if neither is stated.</summary>
    public string? Region { get; init; }

    /// <summary>Its availability zone, or that of its host; null if neither is stated.</summary>
    public string? Zone { get; init; }

    /// <summary>Its organisation, or that of its host; null if neither is stated.</summary>
    public string? Organisation { get; init; }

    /// <summary>The names by which a fault can hit it together with others.</summary>
    public IEnumerable<string> Places() => new[] { HostOnNetwork, Region, Zone, Organisation }.OfType<string>().Distinct();

    /// <summary>What its traffic to another container crosses; null within a zone.</summary>
    public Border? BorderTo(Container other) => (Region == other.Region, Zone == other.Zone) switch
    {
        (false, _) => Border.Region,
        (_, false) => Border.Zone,
        _ => null,
    };

    /// <summary>What its slim nodes archive of the committed stream.</summary>
    public StreamContent Follow { get; init; } = StreamContent.Full;

    /// <summary>Number of processes: 1 if its nodes share one, else one per node.</summary>
    public required int Processes { get; init; }

    /// <summary>Memory of a process before it does any work: as stated, or <see cref="ProcessBudget.Reserve"/>.</summary>
    public required ByteCount RuntimeBase { get; init; }

    /// <summary>Largest number of concurrent CPU jobs of a process.</summary>
    public required int Threads { get; init; }

    /// <summary>Memory per thread; 0 unless the scenario states a budget.</summary>
    public required ByteCount ThreadStack { get; init; }

    /// <summary>Memory for the state, per process: the cache of the state store. If accounts are held in memory, it is all balances and
    /// the <see cref="RecordCache"/>.</summary>
    public required ByteCount StateCache { get; init; }

    /// <summary>The part of <see cref="StateCache"/> that caches records while accounts are held in memory; otherwise zero.</summary>
    public ByteCount RecordCache { get; init; }

    /// <summary>The cache of the state store, per process; zero if nothing is looked up.</summary>
    public ByteCount CacheIn(StorageSettings storage) => storage.IsOnDisk ? StateCache : RecordCache;

    /// <summary>The container with another <see cref="CacheIn"/>.</summary>
    public Container WithCache(StorageSettings storage, ByteCount cache) => storage.IsOnDisk ? this with { StateCache = cache }
        : this with { StateCache = StateCache - RecordCache + cache, RecordCache = cache };

    /// <summary>Size of one write buffer of the state store.</summary>
    public required ByteCount WriteBuffer { get; init; }

    /// <summary>Number of write buffers, per process.</summary>
    public required int WriteBuffers { get; init; }

    /// <summary>Memory set aside before the first transaction: runtime, stacks, caches and write buffers of all processes. The rest is
    /// for the load, in both worlds.</summary>
    public ByteCount FixedMemory => (RuntimeBase + ThreadStack * Threads + StateCache + WriteBuffer * WriteBuffers) * Processes;
}
