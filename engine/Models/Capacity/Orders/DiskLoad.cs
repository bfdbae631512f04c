using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>What a disk must have at least. Only the ceilings can tell whether such a disk is fast enough. Not thread-safe.</summary>
/// <param name="bytes">Its size.</param>
/// <param name="bandwidth">Bytes per second of the load.</param>
/// <param name="reads">Random reads per second of the load.</param>
/// <param name="maySpin">Whether it may be a hard disk.</param>
internal sealed class DiskLoad(double bytes, double bandwidth, double reads, bool maySpin)
{
    /// <summary>No volume is sold with less, in bytes per second.</summary>
    private const double SlowestBandwidth = 4 << 20;

    /// <summary>The volumes for each limit of a machine. A long list has few different limits.</summary>
    private readonly Dictionary<(Rated, Rated), DiskOffer[]> _volumes = [];

    public double Bytes => bytes;

    public double Bandwidth => bandwidth;

    public double Reads => reads;

    /// <summary>The need in words.</summary>
    public string Words => $"{(maySpin ? "a disk" : "an SSD")} of {NumberFormat.DiskSize(bytes)} with {NumberFormat.ByteRate(bandwidth)} "
        + $"and {NumberFormat.Count(reads)} IOPS";

    /// <summary>The share of a disk that the load needs.</summary>
    public double UseOf(DiskOffer disk) => disk.IsSpinning && !maySpin ? double.PositiveInfinity
        : Math.Max(bytes / disk.Bytes, Math.Max(bandwidth / disk.Speed.Bandwidth.Value, reads / disk.Speed.Reads.Value));

    /// <summary>The volumes that have what it needs, cheapest first. Their speeds come from one series for all loads.</summary>
    /// <param name="list">The kinds of volumes.</param>
    /// <param name="bandwidthMax">Bytes per second that the machine has for this disk.</param>
    /// <param name="readsMax">Operations per second that the machine has for it.</param>
    public DiskOffer[] Volumes(MachineList list, Rated bandwidthMax, Rated readsMax)
    {
        if (_volumes.TryGetValue((bandwidthMax, readsMax), out DiskOffer[]? known))
            return known;
        int steps = (int)Math.Ceiling(Math.Log(SearchConstants.VolumeSpeedMax, SearchConstants.VolumeStep));
        IEnumerable<(double Bandwidth, double Reads)> speeds = Enumerable.Range(1, steps).Select(step =>
            (Math.Min(Above(bandwidth, SlowestBandwidth, step), bandwidthMax.Value), Math.Min(Above(reads, 1, step), readsMax.Value)));
        IEnumerable<DiskOffer> offers =
            from speed in speeds.Distinct()
            from volume in list.Volumes
            let disk = maySpin || !volume.IsSpinning ? volume.Providing(bytes, speed.Bandwidth, speed.Reads) : null
            where disk is not null
            let own = disk.Speed
            select disk with { Speed = own with { Bandwidth = own.Bandwidth.AtMost(bandwidthMax), Reads = own.Reads.AtMost(readsMax) } };
        return _volumes[(bandwidthMax, readsMax)] = [.. offers.Distinct().Where(disk => UseOf(disk) <= 1.001).OrderBy(disk => disk.Price)];
    }

    /// <summary>The speed of the series that lies so many steps above a need.</summary>
    private static double Above(double need, double least, int steps) => least * Math.Pow(SearchConstants.VolumeStep,
        steps + Math.Floor(Math.Log(Math.Max(need, least) / least, SearchConstants.VolumeStep)));
}
