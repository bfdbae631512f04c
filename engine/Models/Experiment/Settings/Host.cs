using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>A machine whose cores, memory, NIC and disk its containers share.</summary>
public sealed record Host
{
    /// <summary>ID of the host.</summary>
    public required string Id { get; init; }

    /// <summary>IPv4 address or DNS name by which the other hosts of a rollout or a cluster reach it; null if not stated.</summary>
    public string? Address { get; init; }

    /// <summary>The name under which its type is sold; null if not stated.</summary>
    public string? Machine { get; init; }

    /// <summary>Who runs it and pays for it; null if not stated.</summary>
    public string? Organisation { get; init; }

    /// <summary>Its availability zone; null if not stated.</summary>
    public string? Zone { get; init; }

    /// <summary>Its region; null if not stated.</summary>
    public string? Region { get; init; }

    /// <summary>The absolute folder in which a rollout keeps the data of its nodes; null if not stated. It sets no figure.</summary>
    public string? DataPath { get; init; }

    /// <summary>Hardware threads; at least 1.</summary>
    public required int Cores { get; init; }

    /// <summary>Memory of the machine.</summary>
    public required ByteCount Memory { get; init; }

    /// <summary>Bandwidth of its NIC in each direction; null for that of the network.</summary>
    public Bandwidth? Nic { get; init; }

    /// <summary>Its disk; null for the disk of the cost table.</summary>
    public HostDisk? Disk { get; init; }

    /// <summary>Speed of a hardware thread while its sibling is busy, relative to running alone: 1 for cores with one thread, some 0.6 to
    /// 0.65 for cores with two. In (0, 1].</summary>
    public double SmtYield { get; init; } = 1;

    /// <summary>The host with a disk of the same speed and another size; null for one that never fills.</summary>
    public Host WithDiskSize(ByteCount? size) =>
        this with { Disk = size is null && Disk is not { StatesSpeed: true } ? null : (Disk ?? new(null, null)) with { Size = size } };
}

/// <summary>The disk of a host, or the volume of a container.</summary>
/// <param name="Bandwidth">Bandwidth of reads and writes together; null for that of the cost table.</param>
/// <param name="SyncLatency">Latency of a durable write; null for that of the cost table.</param>
public sealed record HostDisk(Bandwidth? Bandwidth, Duration? SyncLatency)
{
    /// <summary>Room for the data of all nodes that use it; null if not stated: it then never fills.</summary>
    public ByteCount? Size { get; init; }

    /// <summary>Random reads that it completes per second; null for those of the cost table.</summary>
    public double? ReadIops { get; init; }

    /// <summary>Latency of a random read; null for that of the cost table.</summary>
    public Duration? ReadLatency { get; init; }

    /// <summary>Reads that it serves at once; null for those of the cost table.</summary>
    public double? QueueDepth { get; init; }

    /// <summary>Whether any figure of its speed is its own.</summary>
    public bool StatesSpeed => this is not { Bandwidth: null, SyncLatency: null, ReadIops: null, ReadLatency: null, QueueDepth: null };
}

/// <summary>Resources of a host that are reserved for something other than the network's nodes.</summary>
/// <param name="Name">What it is.</param>
/// <param name="Host">ID of the host.</param>
/// <param name="Cores">Cores it keeps busy; not negative.</param>
/// <param name="Memory">Memory that it uses.</param>
public sealed record Reservation(string Name, string Host, double Cores, ByteCount Memory);
