using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of <c>deployment.hosts</c> and <c>deployment.infrastructure</c>.</summary>
internal static class HostKeys
{
    /// <summary>Most hosts in a deployment.</summary>
    public const int MaxHosts = 1_000;

    /// <summary>Most reservations in a deployment.</summary>
    public const int MaxReservations = 1_000;

    public static readonly Key<Bandwidth> DiskBandwidth = new("bandwidth", Quantities.DiskBandwidth,
        "Disk throughput, shared by reads and writes.") { DefaultNote = "from `costs`" };
    public static readonly Key<Duration> SyncLatency = new("syncLatency", Quantities.Time.AtMost(Duration.FromMilliseconds(10_000)),
        "Time of one durable write.") { DefaultNote = "from `costs`" };
    public static readonly Key<ByteCount> DiskSize = new("size", Quantities.DiskSize,
        "Room for the data of all nodes on the host. A node that needs more stops.") { DefaultNote = "none: it never fills" };
    public static readonly Key<Rate> ReadIops = new("readIops", Quantities.DiskRate,
        "Random reads that the disk completes.") { DefaultNote = "from `costs`" };
    public static readonly Key<Duration> ReadLatency = new("readLatency", Quantities.Time.AtMost(Duration.FromMilliseconds(10_000)),
        "Time of one random read.") { DefaultNote = "from `costs`" };
    public static readonly Key<double> QueueDepth = new("queueDepth", Quantities.DiskDepth,
        "Reads that the disk serves at once.") { DefaultNote = "from `costs`" };
    public static readonly GroupShape DiskGroup =
        new("the disk of a host", DiskBandwidth, SyncLatency, DiskSize, ReadIops, ReadLatency, QueueDepth) { Flow = true };

    public static readonly Key<string> Id = new("id", TextShape.Name,
        "Name of the host. Containers and `infrastructure` refer to it.") { IsRequired = true };
    public static readonly Key<int> Cores = new("cores", Quantities.Integer.Between(1, 1_024),
        "Hardware threads of the host.") { IsRequired = true };
    public static readonly Key<ByteCount> Memory = new("memory", Quantities.Size.Positive(), "Memory of the host.") { IsRequired = true };
    public static readonly Key<Bandwidth> Nic = new("nic", Quantities.NetworkBandwidth,
        "Bandwidth of the host's NIC, in each direction.") { DefaultNote = "from `network`" };
    public static readonly Key<KeyValues> Disk = new("disk", DiskGroup, "Disk of the host.") { DefaultNote = "from `costs`" };
    public static readonly Key<double> SmtYield = new("smtYield", Quantities.Number.Positive().AtMost(1),
        "Speed of a hardware thread while the other thread of its core is busy, relative to running alone: 1 without hyper-threading, " +
        "about 0.6 with it.") { Default = "1.0" };
    public static readonly Key<string> Address = new("address", TextShape.Machine,
        "IPv4 address or DNS name by which the other hosts reach it. With it, `rollout` writes files for each host, and the nodes " +
        "of a run with `--cluster` listen there. All hosts have one, or none does.") { DefaultNote = "none" };
    public static readonly Key<string> Machine = new("machine", TextShape.Words,
        "The name under which its type is sold. It sets no figure.") { DefaultNote = "none" };
    public static readonly Key<string> Organisation = new("organisation", TextShape.Name,
        "Who runs the host and pays for it.") { DefaultNote = "none" };
    public static readonly Key<string> Zone = new("zone", TextShape.Name, "Availability zone of the host.") { DefaultNote = "none" };
    public static readonly Key<string> Region = new("region", TextShape.Region,
        "Region of the host, and of the containers and gateways on it.") { DefaultNote = "none" };
    public static readonly Key<string> DataPath = new("dataPath", TextShape.Folder,
        "The folder in which `rollout` keeps the data of the host's nodes. It sets no figure.") { DefaultNote = "none" };
    public static readonly GroupShape Host =
        new("a host", Id, Cores, Memory, Nic, Disk, SmtYield, Address, Machine, Organisation, Zone, Region, DataPath) { Flow = true };

    public static readonly Key<string> ReservationName = new("name", TextShape.Name, "Name of the software.") { IsRequired = true };
    public static readonly Key<string> ReservationHost = new("host", TextShape.Name,
        "`id` of the host that it runs on.") { IsRequired = true };
    public static readonly Key<double> ReservedCores = new("cores", Quantities.Number.AtMost(1_024),
        "Cores that it keeps busy. Fractions are allowed.") { Default = "0" };
    public static readonly Key<ByteCount> ReservedMemory = new("memory", Quantities.Size, "Memory that it uses.") { Default = "0B" };
    public static readonly GroupShape Reservation = new("a reservation", ReservationName, ReservationHost, ReservedCores,
        ReservedMemory) { Flow = true };
}
