using Aurigraph.Units;

namespace Aurigraph.Capacity.Hardware;

/// <summary>The machines and volumes of a seller. Prices are per month, in one currency.</summary>
/// <param name="Source">Where they come from, for readers.</param>
/// <param name="Currency">Its code, such as USD.</param>
/// <param name="Types">The machines; at least one.</param>
/// <param name="Volumes">The network disks that every machine can attach.</param>
public sealed record MachineList(string Source, string Currency, IReadOnlyList<MachineType> Types, IReadOnlyList<VolumeType> Volumes)
{
    /// <summary>Volumes are offered with these multiples of the speed that a load needs, because threads wait for them.</summary>
    private static readonly double[] SpeedSteps = [1.2, 1.7, 2.5, 4, 7, 12];

    /// <summary>The price of a gigabyte between zones; null if unknown.</summary>
    public double? BetweenZones { get; init; }

    /// <summary>The price of a gigabyte between regions; null if unknown.</summary>
    public double? BetweenRegions { get; init; }

    /// <summary>The most that one connection carries.</summary>
    public Bandwidth Connection { get; init; } = Bandwidth.Unlimited;

    /// <summary>The traits that the user asked for. Machines and disks with any other trait are not on the list.</summary>
    public IReadOnlyList<MachineTrait> Allowed { get; init; } = [];

    /// <summary>What was left out, assumed or borrowed when the list was read, one clause each.</summary>
    public IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>The ways to give a machine a disk with room for some bytes. Some may be too slow.</summary>
    /// <param name="type">The machine.</param>
    /// <param name="bytes">The size; above 0.</param>
    /// <param name="bandwidth">Bytes per second of the load.</param>
    /// <param name="reads">Its random reads per second.</param>
    internal IEnumerable<MachineOffer> OffersOf(MachineType type, double bytes, double bandwidth, double reads)
    {
        IEnumerable<DiskOffer> attached =
            from volume in Volumes
            from step in SpeedSteps
            let disk = volume.Providing(
                bytes, Math.Min(step * bandwidth, type.VolumeBandwidth.Value), Math.Min(step * reads, type.VolumeIops.Value))
            where disk is not null
            select disk with { Speed = Capped(disk.Speed, type) };
        IEnumerable<DiskOffer> all = type.Local is { } own && own.Bytes >= bytes ? attached.Append(own) : attached;
        return all.Distinct().Select(disk => new MachineOffer(type, disk));
    }

    private static DiskSpeed Capped(DiskSpeed speed, MachineType type) =>
        speed with { Bandwidth = speed.Bandwidth.AtMost(type.VolumeBandwidth), Reads = speed.Reads.AtMost(type.VolumeIops) };
}
